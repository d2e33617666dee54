package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import barnabas.log.DiskFaults.Fault;
import barnabas.log.FlushLogSimulation.Result;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No fault takes a safe batch from a log, or brings back one that was cut (rules B1 to B10, V1 to V7). A failure
 * prints the command that repeats it.
 *
 * <p>It runs 20 logs on {@code PageCacheDisk}, a file system in memory. Its power cut keeps any subset of the unflushed
 * blocks and names, with two exceptions that rule L8 needs: a log keeps a prefix of what is not safe yet, and the names
 * of its segments change in order. The simulation cuts the power, kills the process or fails a call of the disk, at
 * random and at each call of one history. After each step it checks that every safe byte is on disk, and that every
 * entry that counts equals its segment. Three of four seeds have a write cache with chunks of 256 bytes. Reads begin
 * and end at any byte, also during a write, and must return what was appended. A history ends with a kill and the loss
 * of the flush log, after which each shorter log must be in doubt.
 *
 * <p>{@code FlushLogMutationTest} compiles a copy of one class with a rule broken, and expects the simulation to
 * notice. If you rename a method or statement that a {@code Flaw} names, change the {@code Flaw} too.
 */
class FlushLogSimulationTest {
    /** {@link FlushLogMutationTest} uses the seeds up to this one, so they must pass without a mutation. */
    static final int SEEDS_OF_MUTATIONS = 30;

    private static final int SEEDS = 10;
    private static final Long ONLY_SEED = Long.getLong("simulation.seed");
    private static final Integer ONLY_CALL = Integer.getInteger("simulation.call");

    @Test
    void twentyLogsKeepWhatIsSafeThroughRandomFaults() {
        playRandomFaults(1, SEEDS);
    }

    @Test
    @Tag("mutation")
    void theSeedsOfTheMutationsPassWithoutThem() {
        playRandomFaults(SEEDS + 1, SEEDS_OF_MUTATIONS);
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void aFaultAtAnyCallOfAShortHistoryLosesNothing(Fault fault) {
        playFaultAtEachCall(3, 90, fault);
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    @Tag("soak")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aFaultAtAnyCallOfALongHistoryLosesNothing(Fault fault) {
        playFaultAtEachCall(20, 600, fault);
    }

    @Test
    @Tag("soak")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void thousandsOfSeedsPass() {
        playRandomFaults(SEEDS_OF_MUTATIONS + 1, 5_000);
    }

    @Test
    void theSameSeedGivesTheSameHistory() {
        assertThat(FlushLogSimulation.withRandomFaults(3)).isEqualTo(FlushLogSimulation.withRandomFaults(3));
    }

    private static void playRandomFaults(long firstSeed, long lastSeed) {
        if (ONLY_SEED != null) {
            FlushLogSimulation.withRandomFaults(ONLY_SEED);
            return;
        }
        long frames = 0;
        long restoredBytes = 0;
        long killedBytes = 0;
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            try {
                Result result = FlushLogSimulation.withRandomFaults(seed);
                frames += result.frames();
                restoredBytes += result.restoredBytes();
                killedBytes += result.killedBytes();
            } catch (AssertionError failure) {
                throw repeatable(seed, "twentyLogs*", "-Dsimulation.seed=" + seed, failure);
            }
        }
        assertThat(frames).as("frames").isGreaterThan(30 * (lastSeed - firstSeed));
        assertThat(restoredBytes).as("bytes that only the flush log had").isPositive();
        assertThat(killedBytes).as("bytes that kills took from the write cache").isPositive();
    }

    /** Takes the first history with a write cache that fills a file, and has a replay that restores bytes. */
    private static void playFaultAtEachCall(int logs, int steps, Fault fault) {
        for (long seed = 1; seed <= 500; seed++) {
            Result whole = play(seed, logs, steps, 0, fault);
            if (FlushLogSimulation.hasWriteCache(seed) && whole.lateFlushes() > 0 && whole.restoredBytes() > 0) {
                for (int call = 1; call <= whole.calls(); call++) {
                    if (ONLY_CALL == null || ONLY_CALL == call) {
                        play(seed, logs, steps, call, fault);
                    }
                }
                return;
            }
        }
        fail("no history has both a late flush and a replay");
    }

    private static Result play(long seed, int logs, int steps, int call, Fault fault) {
        try {
            return new FlushLogSimulation(seed, logs, call == 0 ? DiskFaults.none() : DiskFaults.at(call, fault))
                    .run(steps);
        } catch (AssertionError failure) {
            String test = logs == 20 ? "aFaultAtAnyCallOfALong*" : "aFaultAtAnyCallOfAShort*";
            throw repeatable(seed, test, "-Dsimulation.call=" + call, failure);
        }
    }

    private static AssertionError repeatable(long seed, String tests, String properties, AssertionError failure) {
        String command =
                "mvn -o test -Dgroups='any() | none()' -Dtest='FlushLogSimulationTest#" + tests + "' " + properties;
        return new AssertionError(
                "seed=" + seed + " fails. Repeat it with: " + command + "\n" + failure.getMessage(),
                failure.getCause());
    }
}
