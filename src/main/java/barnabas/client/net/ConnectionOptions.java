package barnabas.client.net;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.utils.Utils;

/**
 * Settings of the connections to brokers.
 *
 * @param bootstrap addresses for the first connection
 * @param requestTimeout the client closes a connection if a response takes longer
 * @param connectTimeout time limit for establishing a connection
 * @param reconnectBackoff delay after the first failed connection; doubles with each further failure
 * @param reconnectBackoffMax limit of this delay
 * @param retryBackoff delay after the first retriable error; doubles with each further one
 * @param retryBackoffMax limit of this delay
 * @param metadataMaxAge the client requests the metadata again after this time
 * @param bootstrapTimeout the client gives up if no broker has ever responded for this long
 * @param stallAfter if a response takes longer, the client asks other brokers whether this one is gone
 * @param frameMax size limit of a response in bytes
 * @param security TLS and SASL
 * @param createTopics whether a request for the metadata of an unknown topic may create it
 * @param addresses by broker id, addresses to use instead of the advertised ones
 */
public record ConnectionOptions(
        List<Address> bootstrap,
        String clientId,
        Duration requestTimeout,
        Duration connectTimeout,
        Duration reconnectBackoff,
        Duration reconnectBackoffMax,
        Duration retryBackoff,
        Duration retryBackoffMax,
        Duration metadataMaxAge,
        Duration bootstrapTimeout,
        Duration stallAfter,
        int frameMax,
        Security security,
        boolean createTopics,
        Map<Integer, Address> addresses) {
    public ConnectionOptions {
        bootstrap = List.copyOf(bootstrap);
        addresses = Map.copyOf(addresses);
    }

    /** Host name and port of a broker. */
    public record Address(String host, int port) {
        /**
         * Reads one address with its port.
         *
         * @throws IllegalArgumentException if the text is not {@code host:port}. The message names the setting
         */
        public static Address parse(String setting, String address) {
            String host = Utils.getHost(address);
            Integer port = Utils.getPort(address);
            if (host == null || port == null) {
                throw new IllegalArgumentException(setting + " has address=" + address + ", which is not host:port");
            }
            return new Address(host, port);
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /** The address to use for a broker that the metadata names. */
    Address addressOf(Node broker) {
        Address other = addresses.get(broker.id());
        return other == null ? new Address(broker.host(), broker.port()) : other;
    }

    public Backoff newReconnectBackoff() {
        return new Backoff(reconnectBackoff.toMillis(), reconnectBackoffMax.toMillis());
    }

    public Backoff newRetryBackoff() {
        return new Backoff(retryBackoff.toMillis(), retryBackoffMax.toMillis());
    }
}
