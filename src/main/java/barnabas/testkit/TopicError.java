package barnabas.testkit;

import java.util.stream.Stream;

/** The errors of Kafka's protocol with which a broker can answer the {@link AdminRequests} for a topic. */
enum TopicError {
    UNKNOWN_SERVER_ERROR(-1),
    UNKNOWN_TOPIC_OR_PARTITION(3),
    REQUEST_TIMED_OUT(7),
    INVALID_TOPIC_EXCEPTION(17),
    TOPIC_AUTHORIZATION_FAILED(29),
    CLUSTER_AUTHORIZATION_FAILED(31),
    TOPIC_ALREADY_EXISTS(36),
    INVALID_PARTITIONS(37),
    INVALID_REPLICATION_FACTOR(38),
    INVALID_CONFIG(40),
    NOT_CONTROLLER(41),
    INVALID_REQUEST(42),
    POLICY_VIOLATION(44),
    THROTTLING_QUOTA_EXCEEDED(89);

    private static final String ALLOW_THE_KIT = "The test kit does not log in, and ACLs apply as soon as one listener"
            + " authenticates its clients. Add the setting security.super-users = [\"User:ANONYMOUS\"], or"
            + " security.authorization = off.";

    private final int code;

    TopicError(int code) {
        this.code = code;
    }

    boolean is(short error) {
        return error == code;
    }

    /**
     * The exception for the test. It is an {@link IllegalStateException} if the same request can succeed later.
     *
     * @param action what the broker did not do
     * @param brokersMessage may be empty
     */
    static RuntimeException refusal(String action, short error, String brokersMessage) {
        String name = Stream.of(values())
                .filter(known -> known.is(error))
                .map(Enum::name)
                .findFirst()
                .orElse("error code " + error);
        boolean isDenied = TOPIC_AUTHORIZATION_FAILED.is(error) || CLUSTER_AUTHORIZATION_FAILED.is(error);
        String message =
                "The broker did not " + action + " (" + name + "). " + (isDenied ? ALLOW_THE_KIT : brokersMessage);
        return REQUEST_TIMED_OUT.is(error) || NOT_CONTROLLER.is(error)
                ? new IllegalStateException(message.strip())
                : new IllegalArgumentException(message.strip());
    }
}
