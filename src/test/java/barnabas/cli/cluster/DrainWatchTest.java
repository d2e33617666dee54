package barnabas.cli.cluster;

import static barnabas.cli.cluster.DrainWatch.BLOCKED_MS;
import static barnabas.cli.cluster.DrainWatch.IDLE_MS;
import static barnabas.cli.cluster.DrainWatch.UNLISTED_MS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.cluster.DrainState.Item;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.Test;

class DrainWatchTest {
    private static final Item BLOCKED = new Item("orders-0", "it has no leader");
    private static final Item FREE = new Item("orders-1", null);
    private static final long HOUR_MS = 3_600_000;

    private final DrainWatch watch = new DrainWatch();

    private static Map<TopicPartitionReplica, Long> copied(long bytes) {
        return Map.of(new TopicPartitionReplica("orders", 1, 4), bytes);
    }

    @Test
    void whatCannotMoveIsNamedOnlyAfterEverythingElseHasMoved() {
        assertThat(watch.stuck(List.of(BLOCKED, FREE), copied(1), 0)).isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED, FREE), copied(2), HOUR_MS)).isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED), copied(3), HOUR_MS + BLOCKED_MS - 1))
                .isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED), copied(4), HOUR_MS + 2 * BLOCKED_MS))
                .containsExactly("orders-0: it has no leader");
    }

    @Test
    void aDrainThatNeverBeginsIsGivenUpAndNamesTenPartitions() {
        List<Item> left = Collections.nCopies(25, FREE);
        assertThat(watch.stuck(left, Map.of(), HOUR_MS)).isEmpty();
        assertThat(watch.stuck(left, Map.of(), HOUR_MS + IDLE_MS - 1)).isEmpty();
        assertThat(watch.stuck(left, Map.of(), HOUR_MS + IDLE_MS))
                .hasSize(11)
                .startsWith("orders-1: its move gets no further; `barnabas cluster balance` says why")
                .endsWith("and 15 more");
    }

    @Test
    void oneAnswerWithOlderSettingsIsNoCancellation() {
        assertThat(watch.isCancelled(false, 0)).isFalse();
        assertThat(watch.isCancelled(true, 1)).isFalse();
        assertThat(watch.isCancelled(false, HOUR_MS)).isFalse();
        assertThat(watch.isCancelled(false, HOUR_MS + UNLISTED_MS)).isTrue();
    }

    @Test
    void aCopyThatIsBegunAgainAndGetsNoFurtherIsNoProgress() {
        assertThat(watch.stuck(List.of(FREE), copied(500), 0)).isEmpty();
        assertThat(watch.stuck(List.of(FREE), copied(0), IDLE_MS - 1)).isEmpty();
        assertThat(watch.stuck(List.of(FREE), copied(500), IDLE_MS)).hasSize(1);
    }
}
