package barnabas.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import barnabas.broker.CoordinatorStarts;
import barnabas.coordinator.Counters.Count;
import barnabas.coordinator.Counters.Increment;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.MemoryReplica;
import com.typesafe.config.ConfigFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A kind of coordinator that brings only {@link Counters} and a row gets everything else from the runtime. */
class CoordinatorRuntimeTest {
    private static final PartitionId PARTITION = new PartitionId(Counters.TOPIC, 0, new Uuid(1, 2));
    private static final MetadataImage IMAGE = Clusters.EMPTY.replay(new MetadataRecord.TopicCreated(
            PARTITION.topicId(),
            PARTITION.topic(),
            List.of(new PartitionImage(0, List.of(new BrokerId(1), new BrokerId(2)))),
            Map.of()));
    private static final Origin CLIENT = new Origin((short) 0, "client", "/127.0.0.1");

    private final ActorTestKit kit = ActorTestKit.create();
    private final MemoryReplica log = new MemoryReplica(PARTITION.topicPartition(), PARTITION.topicId());
    private final Broker first = new Broker(1);

    /** Starts its coordinators from the metadata, as a real broker does. Its replica is {@link #log}, or none. */
    private final class Broker {
        private final RunningCoordinators running = new RunningCoordinators();
        private final CoordinatorRequests<Counters> requests = new CoordinatorRequests<>(running, Counters.TOPIC);
        private volatile boolean hasReplica = true;

        Broker(int id) {
            CoordinatorKinds kinds = kinds(running);
            Consumer<PartitionId> start =
                    partition -> kit.spawn(kinds.coordinator(partition, () -> hasReplica ? log : null));
            kit.spawn(CoordinatorStarts.create(new BrokerId(id), kinds, start))
                    .tell(new CoordinatorStarts.ImageChanged(IMAGE));
            awaitServing();
        }

        void awaitServing() {
            Awaitility.await("the coordinator serves").until(() -> refusal() == Errors.NONE);
        }

        Errors refusal() {
            return result(requests.<Errors>ask(
                    PARTITION,
                    (counters, reply) -> reply.complete(counters.runtime().refusal()),
                    error -> error));
        }

        CompletionStage<Count> send(String name) {
            Increment request = new Increment(name);
            return requests.ask(
                    CoordinatorRequests.partitionOf(IMAGE, Counters.TOPIC, name),
                    (counters, reply) -> counters.runtime().ask(request, CLIENT, reply),
                    request::refused);
        }

        Count increment(String name) {
            return result(send(name));
        }
    }

    private static CoordinatorKinds kinds(RunningCoordinators running) {
        return new CoordinatorKinds(Map.of(Counters.TOPIC, Counters::new), running, Instant::now, System::nanoTime);
    }

    private static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
    }

    private void awaitAppends(int count) {
        Awaitility.await("the appends have begun").until(() -> log.appends() == count);
    }

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    @Test
    void aCounterSurvivesAFailover() {
        assertThat(first.increment("visits").value()).isEqualTo(1);
        assertThat(first.increment("visits").value()).isEqualTo(2);
        assertThat(first.increment("orders").value()).isEqualTo(1);

        first.hasReplica = false;
        log.lead(2);
        Broker second = new Broker(2);

        assertThat(first.increment("visits").error()).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(second.increment("visits").value()).isEqualTo(3);
        assertThat(second.increment("orders").value()).isEqualTo(2);
    }

    @Test
    void otherTasksGetTheThreadAfterEachChunkThatIsLoaded() {
        for (String letter : List.of("a", "b", "c", "d", "e")) {
            assertThat(first.increment(letter.repeat(Loading.CHUNK_BYTES)).value())
                    .isEqualTo(1);
        }
        ActorTestKit oneThread = ActorTestKit.create(ConfigFactory.parseString("""
                akka.actor.default-dispatcher {
                  executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 1, throughput = 32
                }"""));
        int fetchesBefore = log.fetches();
        Set<Integer> loadedChunks = ConcurrentHashMap.newKeySet();
        Runnable otherTask = () -> {
            if (loadedChunks.add(log.fetches() - fetchesBefore)) {
                log.commitHeld(); // wakes the coordinator, which must not load a further chunk for that
            }
        };
        try {
            oneThread.spawn(kinds(new RunningCoordinators()).coordinator(PARTITION, () -> {
                oneThread.system().executionContext().execute(otherTask);
                return log;
            }));
            Awaitility.await("all chunks are loaded").until(() -> loadedChunks.contains(5));
            assertThat(loadedChunks).contains(1, 2, 3, 4);
        } finally {
            oneThread.shutdownTestKit();
        }
    }

    @Test
    void aResponseWaitsUntilItsWriteIsCommitted() {
        log.mode(MemoryReplica.Mode.HOLD);
        CompletionStage<Count> held = first.send("visits");
        awaitAppends(1);
        assertThat(held).isNotDone();
        log.commitHeld();
        assertThat(result(held).value()).isEqualTo(1);
    }

    @Test
    void waitingRequestsAreRefusedWhenTheEpochEnds() {
        log.mode(MemoryReplica.Mode.HOLD);
        CompletionStage<Count> held = first.send("visits");
        awaitAppends(1);
        log.lead(2);
        assertThat(result(held).error()).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void aLeaderThatStepsDownWhileItLoadsAnswersNotCoordinator() {
        log.mode(MemoryReplica.Mode.HOLD);
        first.send("visits");
        awaitAppends(1);
        log.lead(2);
        Awaitility.await("it loads").until(() -> first.refusal() == Errors.COORDINATOR_LOAD_IN_PROGRESS);

        log.follow();

        assertThat(first.increment("visits").error()).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void waitingRequestsOutlastALostLease() {
        log.mode(MemoryReplica.Mode.HOLD);
        CompletionStage<Count> held = first.send("visits");
        awaitAppends(1);
        log.loseLease();
        log.wakeAll();
        assertThat(first.refusal()).isEqualTo(Errors.NOT_COORDINATOR);

        log.lead(1).commitHeld();

        assertThat(result(held).value()).isEqualTo(1);
    }

    @Test
    void aRefusedWriteChangesNothing() {
        log.refuseWith(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(first.increment("visits").error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        log.mode(MemoryReplica.Mode.COMMIT);
        assertThat(first.increment("visits").value()).isEqualTo(1);
    }

    @Test
    void aWriteThatCannotBeEncodedFailsAlone() {
        assertThat(first.increment("").error()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(first.increment("visits").value()).isEqualTo(1);
    }

    /** Rule X7. */
    @Test
    void afterAnUnknownWriteTheLogIsReadAgainOnceTheOtherAppendsHaveEnded() {
        log.mode(MemoryReplica.Mode.HOLD);
        CompletionStage<Count> held = first.send("orders");
        awaitAppends(1);
        log.mode(MemoryReplica.Mode.TIME_OUT);
        CompletionStage<Count> unknown = first.send("visits");
        Awaitility.await("the state is unknown").until(() -> first.refusal() == Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(held).isNotDone();

        log.commitHeld();
        assertThat(result(held).value()).isEqualTo(1);
        assertThat(result(unknown).error()).isEqualTo(Errors.NOT_COORDINATOR);
        first.awaitServing();
        assertThat(first.increment("visits").value())
                .as("the unknown write was committed")
                .isEqualTo(2);
    }

    @Test
    void requestsAreRefusedWhileTooManyWritesWait() {
        log.mode(MemoryReplica.Mode.HOLD);
        String large = "x".repeat(200_000);
        for (int i = 0; i < 2 * WriteQueue.BYTES_MAX / large.length(); i++) {
            first.send(i + large);
        }

        assertThat(first.increment("visits").error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }
}
