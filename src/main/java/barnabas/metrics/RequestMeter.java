package barnabas.metrics;

import java.util.concurrent.atomic.LongAdder;

/** Counts the requests of one Kafka API, such as Fetch: their bytes, durations and failures. */
public final class RequestMeter {
    private final LongAdder requestBytes = new LongAdder();
    private final LongAdder responseBytes = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final Latencies latencies = new Latencies();

    RequestMeter() {}

    /**
     * A request was answered, or needed no response.
     *
     * @param tookNanos from the complete arrival of the request until its response was ready to be sent, including the
     *     time that a fetch waits for records
     */
    public void answered(long received, long sent, long tookNanos) {
        requestBytes.add(received);
        responseBytes.add(sent);
        latencies.record(tookNanos);
    }

    /** A request could not be handled, and the client was not to blame. */
    public void failed() {
        failed.increment();
    }

    public long requestBytes() {
        return requestBytes.sum();
    }

    public long responseBytes() {
        return responseBytes.sum();
    }

    public long failures() {
        return failed.sum();
    }

    public Latencies latencies() {
        return latencies;
    }
}
