package barnabas.gateway;

import java.time.Duration;
import java.util.Set;

/**
 * Why a client should ask another broker, and whose connection is closed for that (rule C7). Java's clients ask for
 * metadata only where they have a connection, and librdkafka where it has sent its last request. All clients get the
 * addresses of the other brokers.
 */
public enum Referral {
    NO_MAJORITY("this broker sees no majority, and another one may know the leaders"),

    /** The broker has a majority, so the client may need it for other partitions. */
    REPLICAS_OUT_OF_REACH("this broker cannot reach most replicas of a partition, and another one may know its leader");

    /** So that a partition that has lost its majority everywhere costs its clients few connections. */
    static final Duration CONNECTION_AGE_MIN = Duration.ofSeconds(5);

    /** The clients besides librdkafka that are tested with a broker that is cut off. */
    private static final Set<String> LEAVE_AFTER_A_CLOSE = Set.of(ApiRequest.JAVA_CLIENTS, ApiRequest.STREAMS_CLIENT);

    private final String reason;

    Referral(String reason) {
        this.reason = reason;
    }

    String reason() {
        return reason;
    }

    /** @param holdsShareSession whether the end of the connection would take locked records from a member */
    boolean closes(String software, Duration connectionAge, boolean holdsShareSession) {
        return switch (this) {
            case NO_MAJORITY -> LEAVE_AFTER_A_CLOSE.contains(software) || ApiRequest.LIBRDKAFKA.contains(software);
            case REPLICAS_OUT_OF_REACH ->
                software.equals(ApiRequest.JAVA_CLIENTS)
                        && !holdsShareSession
                        && connectionAge.compareTo(CONNECTION_AGE_MIN) > 0;
        };
    }
}
