package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.ConsumerMessage.CommittableOffsetBatch;
import barnabas.client.ConsumerMessage.GroupTopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CommitterTest {
    private static final TopicPartition ZERO = new TopicPartition("orders", 0);
    private static final TopicPartition ONE = new TopicPartition("orders", 1);

    private static ActorSystem system;

    private final Handle handle = new Handle();
    private final CommitterSettings settings = CommitterSettings.create(system).withMaxInterval(Duration.ofMinutes(10));

    /** Records the commits. */
    private static final class Handle implements CommitHandle {
        private final List<Map<TopicPartition, OffsetAndMetadata>> committed = new CopyOnWriteArrayList<>();
        private final List<Runnable> hurries = new CopyOnWriteArrayList<>();
        private volatile boolean hurrying;
        private volatile CompletableFuture<Done> answer = CompletableFuture.completedFuture(Done.getInstance());

        @Override
        public String groupId() {
            return "g";
        }

        @Override
        public CompletionStage<Boolean> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            committed.add(Map.copyOf(offsets));
            return answer.thenApply(done -> true);
        }

        @Override
        public CallbackQueue results() {
            return CallbackQueue.forResults();
        }

        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public TransactionHandle transactions() {
            throw new UnsupportedOperationException("a Committer begins no transactions");
        }

        @Override
        public boolean wantsCommitNow() {
            return hurrying;
        }

        @Override
        public void attach(Runnable hurry, TopicPartition partition) {
            hurries.add(hurry);
        }

        @Override
        public void detach(Runnable hurry, Set<TopicPartition> seen) {
            hurries.remove(hurry);
        }
    }

    @BeforeAll
    static void start() {
        system = ActorSystem.create("committer");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private CommittableOffset offset(TopicPartition partition, long offset) {
        return new CommittableOffset(handle, partition, new OffsetAndMetadata(offset + 1));
    }

    private static Map<TopicPartition, OffsetAndMetadata> next(TopicPartition partition, long offset) {
        return Map.of(partition, new OffsetAndMetadata(offset));
    }

    @Test
    void fullBatchesAndTheRestAreCommitted() throws Exception {
        Source.range(0, 24)
                .map(i -> offset(ZERO, i))
                .runWith(Committer.sink(settings.withMaxBatch(10)), system)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        assertThat(handle.committed).hasSizeBetween(3, 25).last().isEqualTo(next(ZERO, 25));
    }

    @Test
    void aFailingStreamFirstCommitsTheGatheredOffsets() {
        var acked = new CompletableFuture<Done>();
        handle.answer = acked;
        var ended = Source.range(0, 9)
                .map(i -> {
                    if (i == 7) {
                        throw new IllegalStateException("cannot handle 7");
                    }
                    return offset(ZERO, i);
                })
                .runWith(Committer.sink(settings), system)
                .toCompletableFuture();
        Awaitility.await().until(() -> handle.committed.equals(List.of(next(ZERO, 7))));
        assertThat(ended).as("fails only after the response to the commit").isNotDone();
        acked.completeExceptionally(new IllegalArgumentException("refused"));
        assertThat(ended)
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("cannot handle 7");
    }

    @Test
    void gatheredOffsetsAreCommittedWhenTheStreamFailsDownstream() {
        Source.range(0, 9)
                .map(i -> offset(ZERO, i))
                .concat(Source.maybe())
                .via(Committer.flow(settings.withMaxBatch(6)))
                .map(done -> {
                    throw new IllegalStateException("behind the committer");
                })
                .runWith(Sink.ignore(), system);
        Awaitility.await().until(() -> handle.committed.size() == 2);
        assertThat(handle.committed.get(1).get(ZERO).offset()).isGreaterThan(6);
    }

    @Test
    void anOffsetWaitsNoLongerThanTheInterval() {
        var source = Source.<Committable>maybe()
                .prepend(Source.single((Committable) offset(ZERO, 4)))
                .toMat(Committer.sink(settings.withMaxInterval(Duration.ofMillis(20))), Keep.left())
                .run(system);
        Awaitility.await().until(() -> handle.committed.equals(List.of(next(ZERO, 5))));
        source.complete(Optional.empty());
    }

    @Test
    void gatheredOffsetsAreCommittedAtOnceWhenTheSourceWaitsForCommits() {
        var gathered = new CompletableFuture<Done>();
        Source.from(List.<Committable>of(offset(ZERO, 4), offset(ZERO, 5)))
                .concatLazy(Source.lazySource(() -> {
                    gathered.complete(Done.getInstance());
                    return Source.<Committable>never();
                }))
                .runWith(Committer.sink(settings), system);
        assertThat(gathered).succeedsWithin(Duration.ofMinutes(1));

        handle.hurries.forEach(Runnable::run);

        assertThat(handle.committed).containsExactly(next(ZERO, 6));
    }

    @Test
    void newOffsetsAreCommittedAtOnceWhileTheSourceWaitsForCommits() {
        var late = new CompletableFuture<Committable>();
        var source = Source.<Committable>maybe()
                .prepend(Source.completionStage(late))
                .prepend(Source.single((Committable) offset(ZERO, 4)))
                .toMat(Committer.sink(settings), Keep.left())
                .run(system);
        Awaitility.await().until(() -> !handle.hurries.isEmpty());
        handle.hurrying = true;
        handle.hurries.forEach(Runnable::run);
        Awaitility.await().until(() -> handle.committed.contains(next(ZERO, 5)));
        late.complete(offset(ZERO, 5));
        Awaitility.await().until(() -> handle.committed.contains(next(ZERO, 6)));
        source.complete(Optional.empty());
        Awaitility.await("the ended committer has removed its callback").until(handle.hurries::isEmpty);
    }

    @Test
    void aBatchHoldsTheLastOffsetOfEachPartition() {
        CommittableOffsetBatch batch = ConsumerMessage.createCommittableOffsetBatch(
                        List.of(offset(ZERO, 1), offset(ONE, 7), offset(ZERO, 2)))
                .updated(offset(ONE, 8));
        assertThat(batch.batchSize()).isEqualTo(4);
        assertThat(batch.getOffsets())
                .containsEntry(new GroupTopicPartition("g", "orders", 0), 2L)
                .containsEntry(new GroupTopicPartition("g", "orders", 1), 8L);
        batch.commitJavadsl();
        assertThat(handle.committed)
                .containsExactly(Map.of(ZERO, new OffsetAndMetadata(3), ONE, new OffsetAndMetadata(9)));
    }

    @Test
    void theFlowEmitsCommittedBatches() throws Exception {
        var batches = Source.single(offset(ZERO, 1))
                .via(Committer.batchFlow(settings))
                .runWith(Sink.seq(), system)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        assertThat(batches)
                .singleElement()
                .satisfies(batch -> assertThat(batch.batchSize()).isOne());
    }

    @Test
    void anOffsetCanWaitUntilTheNextOneOfItsPartitionIsSeen() throws Exception {
        var batches = Source.from(List.of(
                        offset(ZERO, 1),
                        offset(ZERO, 1),
                        offset(ONE, 7),
                        offset(ZERO, 2),
                        offset(ZERO, 2),
                        offset(ZERO, 3)))
                .via(Committer.<CommittableOffset>batchFlow(
                        settings.withMaxBatch(1).withCommitWhen(CommitWhen.nextOffsetObserved())))
                .runWith(Sink.seq(), system)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        assertThat(batches).hasSize(2);
        assertThat(handle.committed).containsExactly(next(ZERO, 2), next(ZERO, 3));
    }
}
