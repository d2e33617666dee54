package barnabas.server.config;

import barnabas.server.config.NodeConfig.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells what a host name in the configuration means on this machine: all addresses, the loopback address, or a certain
 * server. Unknown names are not reported here, but where they are used.
 */
public final class Hosts {
    /** Debian's /etc/hosts gives the machine's own name this address. */
    private static final String DEBIAN_LOOPBACK = "127.0.1.1";

    private Hosts() {}

    /** A sentence for each port that listens on loopback, although its host is the name of this machine. */
    static List<String> warnings(NodeConfig config) {
        return Stream.of(
                        warning("kafka.host", config.kafka(), "kafka.host = \"0.0.0.0\" and kafka.advertised-host"),
                        warning("management.host", config.management(), "management.host = \"0.0.0.0\""),
                        warning("cluster.host", config.clusterBind(), "cluster.bind-host = \"0.0.0.0\""),
                        warning("cluster.host", config.replicationBind(), "replication.bind-host = \"0.0.0.0\""))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> warning(String setting, Endpoint bound, String remedy) {
        try {
            if (bound.host().equals(DEBIAN_LOOPBACK)
                    || !InetAddress.getByName(bound.host()).getHostAddress().equals(DEBIAN_LOOPBACK)) {
                return Optional.empty();
            }
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
        return Optional.of("barnabas." + setting + " is '" + bound.host() + "', which /etc/hosts maps to "
                + DEBIAN_LOOPBACK + ", so no other machine reaches port " + bound.port()
                + ": correct /etc/hosts, or set " + remedy);
    }

    /** Whether this is 0.0.0.0 or ::, where a server can listen but no client can connect. Does not resolve names. */
    public static boolean isWildcard(String host) {
        return host.matches("[0:.]+");
    }

    static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    /**
     * Whether a connection to {@code named} reaches a server on this machine that listens on {@code bound}. False for a
     * name that stands for several machines.
     */
    static boolean reaches(Endpoint named, Endpoint bound) {
        if (named.port() != bound.port()) {
            return false;
        }
        try {
            InetAddress listens = InetAddress.getByName(bound.host());
            for (InetAddress address : InetAddress.getAllByName(named.host())) {
                if (listens.isAnyLocalAddress() ? !isOfThisMachine(address) : !listens.equals(address)) {
                    return false;
                }
            }
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    static boolean isOfThisMachine(InetAddress address) throws IOException {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    }
}
