package barnabas.coordinator;

import java.util.function.Predicate;

/**
 * The client that has sent a request to a coordinator.
 *
 * @param version the version of the API in which the request was sent
 * @param clientHost in Kafka's format: {@code /127.0.0.1}
 * @param mayKnow whether the client may know of a topic
 * @param connection the number of the client's connection. Later connections have higher numbers (rule X16)
 */
public record Origin(short version, String clientId, String clientHost, Predicate<String> mayKnow, long connection) {
    /** A client that may know of all topics. */
    public Origin(short version, String clientId, String clientHost, long connection) {
        this(version, clientId, clientHost, topic -> true, connection);
    }

    /** The same for requests whose connection does not matter. */
    public Origin(short version, String clientId, String clientHost) {
        this(version, clientId, clientHost, 0);
    }
}
