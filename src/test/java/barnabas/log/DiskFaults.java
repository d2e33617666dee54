package barnabas.log;

import barnabas.log.PageCacheDisk.Call;
import barnabas.log.PageCacheDisk.Kind;
import java.io.IOException;
import java.util.Random;
import java.util.function.Consumer;

/** Decides which calls of the disk go wrong in a {@link FlushLogSimulation}. Reads never do. */
final class DiskFaults {
    enum Fault {
        POWER_CUT,
        /** The process ends, and the page cache survives. */
        KILL,
        FAILED_CALL
    }

    /** Ends the process. Nothing in the main code catches it. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;

        Crash() {
            super(null, null, false, false);
        }
    }

    private final Random random;
    private final Fault single;
    private final int singleAt;
    private final int oneIn;

    private int calls;
    private int failedCalls;
    private boolean nextFlushFails;
    private boolean over;
    /** Null while the process lives. */
    private Fault crash;

    private DiskFaults(long seed, Fault single, int singleAt, int oneIn) {
        this.random = new Random(seed);
        this.single = single;
        this.singleAt = singleAt;
        this.oneIn = oneIn;
    }

    static DiskFaults none() {
        return new DiskFaults(0, null, -1, 0);
    }

    /** One fault, at the call with this number. The first call has the number 1. */
    static DiskFaults at(int call, Fault fault) {
        return new DiskFaults(call, fault, call, 0);
    }

    /** Faults of all kinds, also in the middle of the recovery from others. */
    static DiskFaults random(long seed) {
        return new DiskFaults(~seed, null, -1, 80 << (seed & 3));
    }

    int calls() {
        return calls;
    }

    int failedCalls() {
        return failedCalls;
    }

    /** Whether the only fault is still to come. Until then, the history is the one without faults. */
    boolean isWaiting() {
        return calls < singleAt;
    }

    boolean isSingle() {
        return single != null;
    }

    Fault crash() {
        return crash;
    }

    void crashNow(Fault fault) {
        crash = fault;
        throw new Crash();
    }

    void restarted() {
        crash = null;
    }

    void failNextFlush() {
        nextFlushFails = true;
    }

    void end() {
        over = true;
    }

    void before(Call call, Consumer<String> story) throws IOException {
        if (crash != null) {
            throw new Crash(); // a finally block of a process that has ended
        }
        if (call.kind() == Kind.READ || over) {
            return;
        }
        Fault fault = choose(call);
        if (fault == null) {
            return;
        }
        story.accept("  " + fault + " at call=" + calls + " " + call);
        if (fault != Fault.FAILED_CALL) {
            crashNow(fault);
        }
        failedCalls++;
        throw new IOException(random.nextInt(4) == 0 ? "No space left on device" : "Input/output error");
    }

    private Fault choose(Call call) {
        if (++calls == singleAt) {
            return single;
        }
        if (nextFlushFails && call.kind() == Kind.FLUSH) {
            nextFlushFails = false;
            return Fault.FAILED_CALL;
        }
        if (oneIn == 0 || random.nextInt(oneIn) > 0) {
            return null;
        }
        return switch (random.nextInt(10)) {
            case 0 -> Fault.POWER_CUT;
            case 1 -> Fault.KILL;
            default -> Fault.FAILED_CALL;
        };
    }
}
