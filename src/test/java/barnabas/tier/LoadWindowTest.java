package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Rule U35. */
class LoadWindowTest {
    private static final int BLOCK_BYTES = 4 << 20;

    private final LoadWindow window = new LoadWindow();
    private long nowNanos;

    /** Begins as many loads as may begin, ends them together, and returns their number. */
    private int round(int wanted, IntFunction<Duration> lengthOfSoMany) {
        List<LoadWindow.Load> loads = new ArrayList<>();
        while (loads.size() < wanted && window.admits(BLOCK_BYTES, nowNanos)) {
            loads.add(window.begin(BLOCK_BYTES, nowNanos));
        }
        nowNanos += lengthOfSoMany.apply(loads.size()).toNanos();
        loads.forEach(load -> window.end(load, true, nowNanos));
        return loads.size();
    }

    private static Duration far(int loads) {
        return Duration.ofMillis(200);
    }

    private static Duration atFiveMegabytesPerSecond(int loads) {
        return Duration.ofMillis(840L * loads);
    }

    @Test
    void aFarStoreSoonGetsManyLoadsAtOnceAndANarrowLinkFewAgain() {
        List<Integer> rounds = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            rounds.add(round(32, LoadWindowTest::far));
        }
        assertThat(rounds).containsExactly(2, 4, 8, 16, 16);

        round(32, LoadWindowTest::atFiveMegabytesPerSecond);
        for (int round = 0; round < 10; round++) {
            assertThat(round(32, LoadWindowTest::atFiveMegabytesPerSecond)).isBetween(1, 4);
        }
    }

    @Test
    void loadsThatDoNotFillTheWindowDoNotWidenIt() {
        for (int round = 0; round < 10; round++) {
            round(1, LoadWindowTest::atFiveMegabytesPerSecond);
        }
        assertThat(round(32, LoadWindowTest::atFiveMegabytesPerSecond)).isEqualTo(2);
    }

    @Test
    void loadsThatHangHoldUpOthersForTenSecondsOnly() {
        window.begin(BLOCK_BYTES, 0);
        window.begin(BLOCK_BYTES, 0);

        assertThat(window.admits(BLOCK_BYTES, Duration.ofSeconds(9).toNanos())).isFalse();
        assertThat(window.admits(BLOCK_BYTES, Duration.ofSeconds(10).toNanos())).isTrue();
    }
}
