package barnabas.gateway;

import barnabas.metadata.BrokerImage;

/**
 * The address and the limits of a Kafka listener.
 *
 * @param listener its name, see {@link BrokerImage#address}
 * @param host the address to bind
 * @param port the port to bind; 0 takes a free one
 * @param security what its clients have to do first
 * @param dispatcher the configuration path of the thread pool for connections. {@code akka.io.tcp.worker-dispatcher}
 *     should name the same one. Otherwise, load from clients delays the cluster's heartbeats
 * @param rebootstrapsProducers whether Java's producers are told of a silent broker too (rule C9)
 */
public record GatewayConfig(
        String listener,
        String host,
        int port,
        ListenerSecurity security,
        String dispatcher,
        Limits limits,
        boolean rebootstrapsProducers) {
    /** The main listener, which every broker has. */
    public GatewayConfig(
            String host,
            int port,
            ListenerSecurity security,
            String dispatcher,
            Limits limits,
            boolean rebootstrapsProducers) {
        this(BrokerImage.MAIN_LISTENER, host, port, security, dispatcher, limits, rebootstrapsProducers);
    }
}
