package barnabas.gateway;

import java.time.Duration;

/** What the timeout in a request means. Clients send 0 if they do not want to wait for other brokers. */
public final class RequestTimeouts {
    /** The time that a broker takes for its own part of a request before it gives up, whatever the client allows. */
    static final int OWN_WORK_MS = 10_000;

    private RequestTimeouts() {}

    /** For a change of a partition. As in Kafka, the client's timeout only limits the wait for followers. */
    public static int ofPartitionMs(int askedMs, boolean waitsForFollowers) {
        return waitsForFollowers ? Math.max(0, askedMs) : Math.max(OWN_WORK_MS, askedMs);
    }

    /** For a change of the metadata. Without any time, the controller would not even begin it. */
    public static Duration ofMetadata(int askedMs) {
        return Duration.ofMillis(askedMs > 0 ? askedMs : OWN_WORK_MS);
    }
}
