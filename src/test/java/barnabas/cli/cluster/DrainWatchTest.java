package barnabas.cli.cluster;

import static barnabas.cli.cluster.DrainWatch.BLOCKED_MS;
import static barnabas.cli.cluster.DrainWatch.IDLE_MS;
import static barnabas.cli.cluster.DrainWatch.UNLISTED_MS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.cluster.DrainState.Item;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrainWatchTest {
    private static final Item BLOCKED = new Item("orders-0", "it has no leader");
    private static final Item FREE = new Item("orders-1", null);
    private static final long HOUR_MS = 3_600_000;

    private final DrainWatch watch = new DrainWatch();

    @Test
    void whatCannotMoveIsNamedOnlyAfterEverythingElseHasMoved() {
        assertThat(watch.stuck(List.of(BLOCKED, FREE), true, 0)).isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED, FREE), true, HOUR_MS)).isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED), true, HOUR_MS + BLOCKED_MS - 1))
                .isEmpty();
        assertThat(watch.stuck(List.of(BLOCKED), true, HOUR_MS + 2 * BLOCKED_MS))
                .containsExactly("orders-0: it has no leader");
    }

    @Test
    void aDrainThatNeverBeginsIsGivenUpAndNamesTenPartitions() {
        List<Item> left = Collections.nCopies(25, FREE);
        assertThat(watch.stuck(left, false, HOUR_MS)).isEmpty();
        assertThat(watch.stuck(left, false, HOUR_MS + IDLE_MS - 1)).isEmpty();
        assertThat(watch.stuck(left, false, HOUR_MS + IDLE_MS))
                .hasSize(11)
                .startsWith("orders-1: its move has not begun; `barnabas cluster balance` says why")
                .endsWith("and 15 more");
    }

    @Test
    void oneAnswerWithOlderSettingsIsNoCancellation() {
        assertThat(watch.isCancelled(false, 0)).isFalse();
        assertThat(watch.isCancelled(true, 1)).isFalse();
        assertThat(watch.isCancelled(false, HOUR_MS)).isFalse();
        assertThat(watch.isCancelled(false, HOUR_MS + UNLISTED_MS)).isTrue();
    }
}
