package barnabas.server.config;

import barnabas.config.ConfigException;
import barnabas.server.config.NodeConfig.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks whether the broker's addresses can be bound, before anything is created or changed. */
public final class Ports {
    /** An address to bind, and the setting that it comes from. */
    public record BindAddress(String setting, Endpoint endpoint) {}

    private Ports() {}

    /**
     * Chooses ports for Kafka clients and for other brokers if the configuration leaves this to the operating system.
     * The ports must be known BEFORE they are bound, because the broker announces them when it registers, and in its
     * cluster address and roles.
     */
    public static NodeConfig assignPorts(NodeConfig config) {
        Set<Integer> chosen = new HashSet<>();
        NodeConfig known = config;
        if (config.kafka().port() == 0) {
            known = known.with("barnabas.kafka.port", pickFreePort("barnabas.kafka", config.kafka(), chosen));
        }
        if (config.replication().port() == 0) {
            known = known.with(
                    "barnabas.replication.port",
                    pickFreePort("barnabas.replication", config.replicationBind(), chosen));
        }
        if (config.cluster().port() == 0) {
            Endpoint bind = config.clusterBind();
            known = known.with(
                    "barnabas.cluster.port",
                    bind.port() != 0 ? bind.port() : pickFreePort("barnabas.cluster", bind, chosen));
        }
        return known;
    }

    /** The system can offer a port again that was chosen, but is not bound yet. Then it stays bound for the next try. */
    private static int pickFreePort(String setting, Endpoint endpoint, Set<Integer> chosen) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(endpoint.host()))) {
            return chosen.add(socket.getLocalPort()) ? socket.getLocalPort() : pickFreePort(setting, endpoint, chosen);
        } catch (IOException refused) {
            throw refusal(setting, endpoint, refused);
        }
    }

    /**
     * Throws a {@link ConfigException} for the first address that is taken or does not belong to this machine. Port 0
     * is always free.
     */
    public static void requireFree(List<BindAddress> wanted) {
        wanted.forEach(Ports::requireFree);
    }

    private static void requireFree(BindAddress wanted) {
        Endpoint endpoint = wanted.endpoint();
        if (endpoint.port() == 0) {
            return;
        }
        try (ServerSocket socket = new ServerSocket()) {
            // Servers on this system bind in the same way. A port that only lingers from an earlier process is free.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port()));
        } catch (IOException refused) {
            throw refusal(wanted.setting(), endpoint, refused);
        }
    }

    /** After a power cut, a broker can start before the name server answers, or before its address is assigned. */
    private static ConfigException refusal(String setting, Endpoint endpoint, IOException cause) {
        String where = "'" + setting + "': ";
        try {
            InetAddress address = InetAddress.getByName(endpoint.host());
            if (!address.isAnyLocalAddress() && !Hosts.isOfThisMachine(address)) {
                return ConfigException.temporary(
                        where + "cannot listen on " + endpoint + ", because this machine does not have the address "
                                + address.getHostAddress() + ", or not yet",
                        cause);
            }
        } catch (IOException unknown) {
            return ConfigException.temporary(
                    where + "there is no host '" + endpoint.host() + "', or no name server knows it yet", cause);
        }
        return new ConfigException(
                where + "cannot listen on " + endpoint + " (" + cause.getMessage()
                        + "); stop what uses it, or set another port",
                cause);
    }
}
