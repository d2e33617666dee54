package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.CreatedTopic;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class LeaderWaitsTest {
    private static final Uuid ID = new Uuid(0, 9);
    private static final CreatedTopic TWO_PARTITIONS = new CreatedTopic("orders", Outcome.DONE, ID, 2, 1, Map.of());

    private final FakeLeaders leaders = new FakeLeaders(new BrokerId(1), new ReplicaDirectory());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private Duration waited = Duration.ZERO;
    private final LeaderWaits leaderWaits = new LeaderWaits(
            leaders,
            (after, step) -> {
                waited = waited.plus(after);
                steps.add(step);
            },
            () -> waited.toNanos());

    @Test
    void theResponseWaitsUntilAllPartitionsHaveALeader() {
        CompletableFuture<List<CreatedTopic>> answer = await(TWO_PARTITIONS, Duration.ofSeconds(30));
        leads(0);
        step();
        assertThat(answer).isNotDone();
        leads(1);
        step();
        assertThat(answer).isCompletedWithValue(List.of(TWO_PARTITIONS));
    }

    @Test
    void theResponseIsSentAtOnceIfAllPartitionsHaveALeader() {
        leads(0);
        leads(1);
        assertThat(await(TWO_PARTITIONS, Duration.ofSeconds(30))).isCompleted();
    }

    @Test
    void theResponseWaitsForLeadersForOneSecondAtMost() {
        CompletableFuture<List<CreatedTopic>> answer = await(TWO_PARTITIONS, Duration.ofSeconds(30));
        while (!steps.isEmpty()) {
            step();
        }
        assertThat(answer).isCompletedWithValue(List.of(TWO_PARTITIONS));
        assertThat(waited).isEqualTo(LeaderWaits.WAIT_MAX);
    }

    @Test
    void theSecondIncludesTheTimeByWhichChecksAreLate() {
        CompletableFuture<List<CreatedTopic>> answer = await(TWO_PARTITIONS, Duration.ofSeconds(30));
        waited = LeaderWaits.WAIT_MAX;
        step();
        assertThat(answer).isCompleted();
    }

    @Test
    void aRequestWithATimeoutOfZeroIsAnsweredAtOnce() {
        assertThat(await(TWO_PARTITIONS, Duration.ZERO)).isCompleted();
    }

    @Test
    void theResponseDoesNotWaitForARefusedTopic() {
        Outcome refusal = Outcome.refused(Errors.TOPIC_ALREADY_EXISTS, "Topic 'orders' already exists.");
        assertThat(await(CreatedTopic.refused("orders", refusal), Duration.ofSeconds(30)))
                .isCompleted();
    }

    private CompletableFuture<List<CreatedTopic>> await(CreatedTopic topic, Duration atMost) {
        return leaderWaits.await(List.of(topic), atMost).toCompletableFuture();
    }

    private void leads(int partition) {
        leaders.leads(new PartitionId("orders", partition, ID), 1, 1, 1);
    }

    private void step() {
        steps.remove().run();
    }
}
