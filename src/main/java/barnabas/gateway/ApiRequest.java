package barnabas.gateway;

import barnabas.access.Login;
import barnabas.access.Permissions;
import barnabas.access.Session;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.events.Requester;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A decoded request, well-formed and in a version that is served.
 *
 * @param version of the API; response fields that this version does not have must keep their defaults
 * @param clientId the client id from the request header, empty if there is none
 * @param software the name of the client's library (KIP-511), {@code apache-kafka-java} for Kafka's own; empty if
 *     unknown
 * @param peer the address of the client
 * @param listener the name of the listener that received the request; responses name brokers by their addresses on this
 *     listener
 * @param session who the client is
 * @param usage what clients have used of their quotas
 * @param codecs the compression codecs that were already checked on this connection
 * @param body its byte buffers are slices of the received bytes and belong to the handler until it has replied
 */
public record ApiRequest<Q extends ApiMessage>(
        short version,
        String clientId,
        String software,
        InetAddress peer,
        String listener,
        Session session,
        Usage usage,
        CheckedCodecs codecs,
        Q body) {
    /** The {@link #software} of Kafka's own clients. */
    public static final String JAVA_CLIENTS = "apache-kafka-java";

    /** The {@link #software} of {@code barnabas.client}. */
    public static final String STREAMS_CLIENT = "barnabas-client";

    /** The {@link #software} of librdkafka in the programs that are tested with the signals of rules C7 and C9. */
    static final Set<String> LIBRDKAFKA = Set.of("librdkafka", "confluent-kafka-python");

    public boolean isFromJavaClient() {
        return software.equals(JAVA_CLIENTS);
    }

    /** Unlike {@link #LIBRDKAFKA}, this includes all of Confluent's bindings, because their records depend on it (rule A5). */
    public boolean isFromLibrdkafka() {
        return software.equals("librdkafka") || software.startsWith("confluent-kafka-");
    }

    /** The authentication of the connection. */
    public Login login() {
        return session.login();
    }

    /** What the client may do. */
    public Permissions permissions() {
        return session.permissions();
    }

    /** The client, as the events of its changes name it. */
    public Requester requester() {
        return Requester.of(permissions().client());
    }

    /** Reports the changes that this request makes without the controller. */
    public ChangeEvents changes(Events auditLog) {
        return new ChangeEvents(auditLog, requester(), ApiKeys.forId(body.apiKey()).name);
    }
}
