package barnabas.queue;

import org.jspecify.annotations.Nullable;

/** Has one scan of the log under way at a time, and pauses after one that got nowhere. */
final class Scanner {
    private static final long PAUSE_MS = 50;

    private final GroupContext context;
    private @Nullable Scan inFlight;
    private long pausedUntilMs = Long.MIN_VALUE;
    private boolean failed;

    Scanner(GroupContext context) {
        this.context = context;
    }

    boolean isBusy() {
        return inFlight != null;
    }

    boolean mayBegin() {
        return inFlight == null && context.isDueElseSetTimer(pausedUntilMs);
    }

    /** Whether the log could not be read at the last attempt. */
    boolean hasFailed() {
        return failed;
    }

    void begin(Scan scan) {
        inFlight = scan;
        context.step().scans().add(scan);
    }

    /** The result of the scan that is under way will be ignored. */
    void cancel() {
        inFlight = null;
        failed = false;
    }

    /** Returns whether this scanner has waited for the result. */
    @SuppressWarnings("ReferenceEquality") // a cancelled scan may equal the present one
    boolean end(Scan scan, Scan.Result result) {
        if (scan != inFlight) {
            return false;
        }
        inFlight = null;
        boolean stuck = result.end() <= scan.from();
        failed = stuck && result.failed();
        if (stuck) {
            pausedUntilMs = context.nowMs() + PAUSE_MS;
        }
        return true;
    }
}
