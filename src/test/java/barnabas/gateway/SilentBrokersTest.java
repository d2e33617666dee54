package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule C9: when the silence of broker 3 is a loss. */
class SilentBrokersTest {
    private static final Uuid ID = new Uuid(0, 9);
    private static final PartitionId FIRST = new PartitionId("orders", 0, ID);
    private static final PartitionId SECOND = new PartitionId("orders", 1, ID);
    private static final PartitionId WITHOUT_COPIES = new PartitionId("orders", 2, ID);
    private static final MetadataImage IMAGE = Clusters.of(1, 2, 3)
            .replay(new MetadataRecord.TopicCreated(
                    ID, "orders", List.of(on(0, 3, 1, 2), on(1, 3, 1, 2), on(2, 3)), Map.of()));

    private final FakeLeaders leaders = new FakeLeaders(new BrokerId(1), new ReplicaDirectory());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private Duration now = Duration.ZERO;
    private final Losses losses = new Losses(() -> now.toNanos());
    private final SilentBrokers silent = new SilentBrokers(
            () -> IMAGE,
            leaders,
            new LeaderWaits(leaders, (after, step) -> steps.add(step), () -> now.toNanos()),
            losses);

    private static PartitionImage on(int partition, Integer... brokers) {
        return new PartitionImage(
                partition, Stream.of(brokers).map(BrokerId::new).toList());
    }

    @BeforeEach
    void loseTheLeader() {
        leaders.lost(3);
        Stream.of(FIRST, SECOND, WITHOUT_COPIES).forEach(leaders::leaderless);
    }

    private void fallSilent(PartitionId... led) {
        silent.onSilent(
                new BrokerId(3),
                Stream.of(led).map(PartitionId::topicIdPartition).toList());
    }

    private void pass(Duration time) {
        now = now.plus(time);
        for (int left = steps.size(); left > 0; left--) {
            steps.remove().run();
        }
    }

    @Test
    void clientsAreToldWhenAllPartitionsWithAMajorityHaveNewLeaders() {
        fallSilent(FIRST, SECOND, WITHOUT_COPIES);
        leaders.leads(FIRST, 1, 2, 1, 2);
        pass(Duration.ofMillis(10));
        assertThat(losses.count()).isZero();

        leaders.leads(SECOND, 2, 2, 1, 2);
        pass(Duration.ofMillis(10));

        assertThat(losses.count()).isOne();
        assertThat(losses.movedAfter(0, ID, ""))
                .extracting(Losses.Moved::partition)
                .containsExactly(FIRST, SECOND);
        assertThat(losses.movedAfter(0, Uuid.ZERO_UUID, "orders")).hasSize(2);
        assertThat(losses.movedAfter(1, ID, "")).isEmpty();
    }

    @Test
    void anElectionThatDoesNotEndDelaysTheSignalOnlyForAWhile() {
        fallSilent(FIRST, SECOND);
        leaders.leads(SECOND, 2, 2, 1, 2);
        pass(SilentBrokers.ELECTIONS_MAX);

        assertThat(losses.movedAfter(0, ID, ""))
                .extracting(Losses.Moved::partition)
                .containsExactly(SECOND);
        pass(Losses.SIGNALLED_FOR);
        assertThat(losses.hasRecentAfter(0)).isFalse();
    }

    @Test
    void aBrokerWhoseLinksFlapIsLostOnlyOnce() {
        leaders.leads(FIRST, 1, 2, 1, 2);
        fallSilent(FIRST, WITHOUT_COPIES);
        for (int flap = 0; flap < 5; flap++) {
            fallSilent(WITHOUT_COPIES);
            pass(SilentBrokers.ELECTIONS_MAX);
        }

        assertThat(losses.count()).isOne();
    }

    @Test
    void aBrokerThatAnotherOneStillReachesIsNotLost() {
        leaders.online(3);
        leaders.leads(FIRST, 3, 1, 2, 3);
        fallSilent(FIRST);
        pass(SilentBrokers.ELECTIONS_MAX);

        assertThat(losses.count()).isZero();
    }
}
