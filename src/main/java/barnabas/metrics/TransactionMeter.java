package barnabas.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Counts the transactions that a broker coordinates, and its questions to the coordinators of others. */
public final class TransactionMeter {
    private final LongAdder begun = new LongAdder();
    private final LongAdder committed = new LongAdder();
    private final LongAdder aborted = new LongAdder();
    private final LongAdder timedOut = new LongAdder();
    private final LongAdder fenced = new LongAdder();
    private final Latencies ends = new Latencies();
    private final Latencies waits = new Latencies();
    private final Latencies verifications = new Latencies();
    private final LongAdder verificationsFailed = new LongAdder();
    private final RecentMax loads;

    /** @param nanos a monotonic clock */
    TransactionMeter(LongSupplier nanos) {
        this.loads = new RecentMax(nanos);
    }

    public void begun() {
        begun.increment();
    }

    public void committed() {
        committed.increment();
    }

    /** The producer has aborted its transaction. */
    public void aborted() {
        aborted.increment();
    }

    /** The producer did not end its transaction in time. */
    public void timedOut() {
        timedOut.increment();
    }

    /** Another producer, or an operator, has aborted the transaction. */
    public void fenced() {
        fenced.increment();
    }

    /** All markers of a transaction are committed. */
    public void ended(long millisSinceDecision) {
        ends.record(TimeUnit.MILLISECONDS.toNanos(millisSinceDecision));
    }

    /** A request has waited for the end of a transition (rule X4). */
    public void waited(long millis) {
        waits.record(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** A partition's leader has asked a coordinator whether it may append to a transaction. */
    public void verified(long tookNanos, boolean failed) {
        verifications.record(tookNanos);
        if (failed) {
            verificationsFailed.increment();
        }
    }

    /** A coordinator has read the transactional ids of a partition. */
    public void loaded(long tookNanos) {
        loads.add(TimeUnit.NANOSECONDS.toMillis(tookNanos));
    }

    public long begunCount() {
        return begun.sum();
    }

    public long committedCount() {
        return committed.sum();
    }

    public long abortedCount() {
        return aborted.sum();
    }

    public long timedOutCount() {
        return timedOut.sum();
    }

    public long fencedCount() {
        return fenced.sum();
    }

    /** The times from the decision on a transaction to its last marker. */
    public Latencies ends() {
        return ends;
    }

    public Latencies waits() {
        return waits;
    }

    public Latencies verifications() {
        return verifications;
    }

    public long verificationsFailed() {
        return verificationsFailed.sum();
    }

    /** The longest time in milliseconds that reading a partition has recently taken, 0 if none was read. */
    public long loadMaxMs() {
        return loads.max();
    }
}
