package barnabas.it.cluster;

import static barnabas.it.Jobs.got;
import static barnabas.it.Jobs.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import barnabas.client.ClientException;
import barnabas.client.Consumer;
import barnabas.client.ShareMessage;
import barnabas.it.Jobs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two share sources on three brokers, while the coordinator and a leader are killed as the sources hold locks. */
@Tag("shared-cluster")
class ShareSourceFailoverIT {
    @RegisterExtension
    private static final SharedCluster shared = new SharedCluster();

    private static final List<Integer> PARTITIONS = List.of(0, 1, 2, 3, 4, 5);
    private static final int ROUND = 120;

    private final ActorSystem system = Jobs.newSystem();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();
    private final Queue<String> afterConfirmation = new ConcurrentLinkedQueue<>();
    private final Set<Integer> heldPartitions = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Done> gate = CompletableFuture.completedFuture(Done.getInstance());
    private Cluster cluster;
    private Jobs jobs;
    private int sent;

    @AfterEach
    void close() throws Exception {
        system.terminate();
        got(system.getWhenTerminated());
    }

    @Test
    @Tag("cluster")
    void noRecordIsLostOrComesAfterItsConfirmation() throws Exception {
        cluster = shared.take();
        run();
    }

    @Test
    @Tag("kafka")
    void theSameHoldsWithApacheKafka() throws Exception {
        KafkaNode.assumeInstalled();
        Map<String, String> settings = new HashMap<>(Jobs.KAFKA);
        settings.put("share.coordinator.state.topic.replication.factor", "3");
        try (Cluster kafka = Cluster.kafka(3, settings)) {
            cluster = kafka.start();
            run();
        }
    }

    private void run() throws Exception {
        jobs = new Jobs(cluster.clients(), system, "jobs")
                .create(PARTITIONS.size(), 3, Map.of(Jobs.DELIVERY_LIMIT, "10", Jobs.BACKOFF_MS, "0"));
        cluster.awaitInSync("jobs", Duration.ofMinutes(1));
        var workers = List.of(worker(), worker());
        send();
        awaitAll();

        int coordinator = cluster.admin()
                .describeShareGroups(List.of("jobs"))
                .all()
                .get()
                .get("jobs")
                .coordinator()
                .id();
        killWithLocksHeld(cluster.node(coordinator));
        cluster.node(coordinator).start();
        cluster.awaitInSync("jobs", Duration.ofMinutes(1));
        killWithLocksHeld(cluster.leader("jobs", 0));

        for (var worker : workers) {
            got(worker.drainAndShutdown(system.dispatcher()));
        }
        assertThat(afterConfirmation).isEmpty();
    }

    private Consumer.DrainingControl<Done> worker() {
        return jobs.source()
                .mapAsyncUnordered(ROUND, this::work)
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .run(system);
    }

    private CompletionStage<Done> work(ShareMessage<String, String> message) {
        String value = message.record().value();
        if (confirmed.contains(value)) {
            afterConfirmation.add(value);
        }
        heldPartitions.add(message.record().partition());
        return gate.thenCompose(open -> message.accept()).handle((done, failure) -> {
            if (failure == null) {
                confirmed.add(value);
            } else if (((ClientException) failure.getCause()).advice() == ClientException.Advice.OUTCOME_UNKNOWN) {
                unknown.add(value);
            }
            return Done.getInstance();
        });
    }

    private void killWithLocksHeld(Node node) throws Exception {
        gate = new CompletableFuture<>();
        heldPartitions.clear();
        send();
        await("the sources hold locks of all partitions").until(() -> heldPartitions.containsAll(PARTITIONS));
        node.kill();
        long killedNs = System.nanoTime();
        gate.complete(Done.getInstance());
        awaitAll();
        System.out.println("share source: all records were done " + Duration.ofNanos(System.nanoTime() - killedNs)
                + " after the kill, with an unknown outcome for " + unknown.size() + " so far");

        // The sources read on at the new leaders.
        send();
        awaitAll();
    }

    private void send() throws Exception {
        jobs.send(numbers(sent, sent + ROUND), PARTITIONS, Map.of());
        sent += ROUND;
    }

    private void awaitAll() {
        await().untilAsserted(() -> assertThat(numbers(0, sent))
                .filteredOn(value -> !confirmed.contains(value) && !unknown.contains(value))
                .as("records that are not done")
                .isEmpty());
    }
}
