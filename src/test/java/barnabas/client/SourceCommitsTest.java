package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException.Advice;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.consume.ConsumeOptions;
import barnabas.client.consume.Consumption;
import barnabas.client.consume.GroupOptions;
import barnabas.client.net.Failure;
import barnabas.client.net.FakeBrokers;
import barnabas.client.net.Loop;
import barnabas.client.net.ManualLoop;
import barnabas.client.net.TestMetadata;
import barnabas.client.net.TestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class SourceCommitsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<TopicPartition, OffsetAndMetadata> NEXT = Map.of(ORDERS, new OffsetAndMetadata(1));

    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop);
    private final Consumption consumption = new Consumption(
            loop,
            fake,
            TestOptions.bootstrap(9001),
            new ConsumeOptions(
                    1,
                    500,
                    1 << 20,
                    100_000,
                    1 << 20,
                    false,
                    ConsumeOptions.Reset.EARLIEST,
                    "",
                    true,
                    30_000,
                    true,
                    ConsumeOptions.Jumps.IGNORED),
            new GroupOptions("g", null, null, 300_000, Duration.ofSeconds(15)),
            Subscriptions.subscribed(Subscriptions.assignmentWithOffset(ORDERS, 0)),
            (partitions, then) -> then.accept(Map.of()),
            new Silent());

    private final class Silent implements Consumption.Listener, SourceCommits.Owner {
        @Override
        public Consumption consumption() {
            return consumption;
        }

        @Override
        public void onCommitEnded() {}

        @Override
        public void onCommitterSeen(TopicPartition partition) {}

        @Override
        public void onCommitterEnded(Set<TopicPartition> seen) {}

        @Override
        public void onTransactionCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void onTransactionsEnded() {}

        @Override
        public void onAssigned(Set<TopicPartition> partitions) {}

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {}

        @Override
        public void onLost(Set<TopicPartition> partitions) {}

        @Override
        public void onFetched(TopicPartition partition) {}

        @Override
        public void onLocated(TopicPartition partition) {}

        @Override
        public void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void onFailed(Failure failure) {}
    }

    /** Runs each task at once. */
    private static final class Direct implements Loop {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Cancellable after(Duration delay, Runnable task) {
            return Cancellable.alreadyCancelled();
        }

        @Override
        public long nowMs() {
            return 0;
        }
    }

    @Test
    void aRecordOfARevokedPartitionIsNotEmittedAtMostOnce() throws Exception {
        SourceCommits revoked = new SourceCommits(new Direct(), "g", new Silent());
        var message = new CommittableMessage<>(
                new ConsumerRecord<>("orders", 0, 0, "key", "value"),
                new CommittableOffset(revoked, ORDERS, new OffsetAndMetadata(1)));
        ActorSystem system = ActorSystem.create("source-commits");
        try {
            assertThat(Source.single(message).via(Consumer.committedFirst()).runWith(Sink.seq(), system))
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(List.of());
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void aCommitWithoutAResponseMayHaveTakenEffectWhenTheSourceEnds() throws Exception {
        fake.listen(9001)
                .script(ApiKeys.METADATA, (port, asked) -> TestMetadata.orders(new Uuid(1, 2), 1, 1, 5))
                .script(ApiKeys.FIND_COORDINATOR, (port, asked) -> {
                    FindCoordinatorResponseData response = new FindCoordinatorResponseData();
                    response.coordinators().add(new Coordinator().setKey("g").setNodeId(1));
                    return response;
                });
        SourceCommits commits = new SourceCommits(loop, "g", new Silent());
        consumption.start();
        loop.settle();
        var sent = commits.commit(NEXT);
        loop.settle();
        var waiting = commits.commit(NEXT);
        commits.end();
        assertThat(advice(sent)).isEqualTo(Advice.OUTCOME_UNKNOWN);
        assertThat(advice(waiting)).isEqualTo(Advice.GIVE_UP);
    }

    private static Advice advice(CompletionStage<?> refused) throws Exception {
        try {
            refused.toCompletableFuture().get(1, TimeUnit.MINUTES);
        } catch (ExecutionException failed) {
            return ((ClientException) failed.getCause()).advice();
        }
        throw new AssertionError("the commit should have failed");
    }
}
