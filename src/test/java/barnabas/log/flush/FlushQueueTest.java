package barnabas.log.flush;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/** Rule V8. */
class FlushQueueTest {
    private static final long MIB = 1 << 20;

    private final List<String> steps = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final FlushQueue queue = new FlushQueue(new FlushLog.Machine(
            Runnable::run,
            (delay, task) -> tasks.add(task),
            pause -> steps.add("pause"),
            round -> steps.add("round of " + round.size()),
            (delay, task) -> {},
            () -> 0,
            () -> 0,
            () -> {}));

    @Test
    void eachBackgroundFlushIsFollowedByAPause() {
        add("a", MIB);
        add("small", MIB - 1);
        add("b", MIB);
        runTasks();
        assertThat(steps).containsExactly("a", "pause", "b", "pause");
    }

    @Test
    void aPauseIsAsLongAsItsFlushUpToTwentyMilliseconds() {
        assertThat(FlushPace.pauseAfter(Duration.ofMillis(3))).hasMillis(3);
        assertThat(FlushPace.pauseAfter(Duration.ofSeconds(3))).hasMillis(20);
    }

    @Test
    void pausesEndWhenLogsGrowFasterThanTheyAreFlushed() {
        add("a", 2 * MIB);
        add("b", 2 * MIB);
        runTasks();
        assertThat(steps).containsExactly("a", "b");
    }

    @Test
    void aLogThatWasFlushedMeanwhileLosesItsPlace() {
        add("a", MIB).flush();
        runTasks();
        assertThat(steps).containsExactly("a");
    }

    @Test
    void aLateFlushWaitsForTheOtherFileToFillAndLetsBackgroundFlushesPass() {
        add("a", MIB);
        flushLate(2, () -> steps.size() < 5 ? 0 : 0.4);
        assertThat(steps).containsExactly("round of 1", "pause", "a", "pause", "pause", "round of 1", "pause");
    }

    @Test
    void aLateFlushEndsInSmallRoundsAlthoughTheBrokerIsIdle() {
        flushLate(1280, () -> 0);
        assertThat(steps).filteredOn(step -> !step.equals("pause")).hasSize(128).containsOnly("round of 10");
    }

    @Test
    void aLateFlushThatIsBehindCatchesUpWithoutPauses() {
        flushLate(100, () -> steps.isEmpty() ? 0.2 : 0.9);
        assertThat(steps).containsExactly("round of 25", "round of 75");
    }

    private void flushLate(int logs, DoubleSupplier othersFill) {
        queue.flushLate(Collections.nCopies(logs, () -> {}), othersFill);
    }

    private GrownLog add(String name, long bytes) {
        GrownLog log = new GrownLog(name, bytes);
        queue.addIfDue(log);
        return log;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private final class GrownLog implements CopiedLog {
        private final String name;
        private long bytes;

        GrownLog(String name, long bytes) {
            this.name = name;
            this.bytes = bytes;
        }

        @Override
        public long bytesSinceFlush() {
            return bytes;
        }

        @Override
        public void flush() {
            bytes = 0;
            steps.add(name);
        }

        @Override
        public Path folder() {
            return Path.of(name);
        }

        @Override
        public UnsafeEnd unsafeEnd() {
            return null;
        }

        @Override
        public void requestToken() {}

        @Override
        public boolean hasTokenFile() {
            return true;
        }

        @Override
        public long flushedOffset() {
            return 0;
        }
    }
}
