package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.DiskFaults.Fault;
import barnabas.log.directory.DataDirectory;
import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A process is killed while it replaces segments, so the next one sees names that are not on disk yet. */
class InterruptedRecoveryTest {
    enum Change {
        COMPACTION,
        RESET
    }

    private PageCacheDisk disk;
    private Random random;
    private SimulatedLog log;

    @ParameterizedTest
    @EnumSource
    void aSecondCrashAtAnyCallOfTheRecoveryLosesNothing(Change change) throws IOException {
        crashTwice(change, Fault.KILL, 2);
        crashTwice(change, Fault.POWER_CUT, 2);
    }

    /** Only a few seeds lose a rename and keep the deletions that follow it. */
    @ParameterizedTest
    @EnumSource
    @Tag("mutation")
    void aPowerCutDuringTheRecoveryLosesNothingWhicheverChangesItTakes(Change change) throws IOException {
        crashTwice(change, Fault.POWER_CUT, 100);
    }

    private void crashTwice(Change change, Fault second, int seeds) throws IOException {
        int interruptedRecoveries = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            for (int kill = 1; killsDuring(change, seed, kill); kill++) {
                for (int call = 1; interruptsRecovery(second, call); call++) {
                    interruptedRecoveries++;
                    killsDuring(change, seed, kill);
                }
            }
        }
        assertThat(interruptedRecoveries).isPositive();
    }

    /** Begins with a new disk. Returns false if the change has ended before that call. */
    private boolean killsDuring(Change change, int seed, int call) throws IOException {
        disk = new PageCacheDisk();
        random = new Random(seed);
        log = new SimulatedLog(disk, 0, random);
        DurableFiles.createFolders(disk.root().resolve(DataDirectory.PARTITIONS));
        startProcess();
        log.open();
        for (int segment = 0; segment < 2; segment++) {
            log.append(10);
            log.append(10);
            log.roll();
        }
        log.flush();
        log.observe();
        return crashes(call, change == Change.COMPACTION ? log::compact : log::reset);
    }

    /** Checks the log afterwards. Returns false if the recovery has ended before that call. */
    private boolean interruptsRecovery(Fault fault, int call) throws IOException {
        startProcess();
        boolean isInterrupted = crashes(call, log::open);
        if (fault == Fault.POWER_CUT) {
            disk.powerCut(new PageCacheDisk.Luck(random, name -> name.endsWith(Segment.LOG), true));
        }
        startProcess();
        log.open();
        new FlushLogInvariants(disk).check(List.of(log.expected()));
        return isInterrupted;
    }

    private boolean crashes(int call, SegmentSwap.Step work) throws IOException {
        DiskFaults faults = DiskFaults.at(call, Fault.KILL);
        disk.before = next -> faults.before(next, story -> {});
        try {
            work.run();
            return false;
        } catch (DiskFaults.Crash crash) {
            return true;
        } finally {
            disk.before = next -> {};
        }
    }

    private void startProcess() throws IOException {
        log.belongTo(new SteppedFlushLog(disk.root(), SteppedFlushLog.LIMITS, random, doubts -> {}));
    }
}
