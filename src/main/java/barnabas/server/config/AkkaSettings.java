package barnabas.server.config;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import barnabas.cluster.BrokerRoles;
import barnabas.journal.PartitionJournals;
import barnabas.server.config.NodeConfig.Endpoint;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Akka's configuration for a broker. It consists of the settings below {@code barnabas.akka}, moved to the root, and of
 * those that follow from the broker's own settings.
 */
public final class AkkaSettings {
    /** The name of the actor system. All brokers of a cluster must use the same. */
    public static final String SYSTEM = "barnabas";

    /** The thread pool of the broker's actors, sockets and journal. */
    public static final String DISPATCHER = "akka.actor.default-dispatcher";

    static final String BLOCKING_DISPATCHER = "barnabas.blocking-dispatcher";

    private AkkaSettings() {}

    /** The threads that may block. */
    public static Executor blocking(ActorSystem<?> system) {
        return system.dispatchers().lookup(DispatcherSelector.fromConfig(BLOCKING_DISPATCHER));
    }

    /**
     * Each call describes a new incarnation of the broker.
     *
     * @param dataDir the real path of the data directory. The configured one may be relative, or contain links
     */
    public static Config of(NodeConfig node, Path dataDir) {
        Config all = node.config();
        return ConfigFactory.parseMap(derived(node))
                .withFallback(all.getConfig("barnabas").withOnlyPath("akka"))
                .withFallback(PartitionJournals.config(dataDir))
                .withFallback(all)
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
    }

    private static Map<String, Object> derived(NodeConfig node) {
        Map<String, Object> derived = new HashMap<>();
        derived.put(
                "akka.cluster.roles",
                BrokerRoles.of(
                        node.brokerId(),
                        node.replication().port(),
                        System.currentTimeMillis(),
                        node.limits().replicas()));
        derived.put("akka.remote.artery.canonical.hostname", node.cluster().host());
        derived.put("akka.remote.artery.canonical.port", node.cluster().port());
        // ClusterPort binds the address for other brokers, and passes their connections on to this one.
        derived.put(
                "akka.remote.artery.bind.hostname",
                InetAddress.getLoopbackAddress().getHostAddress());
        derived.put("akka.remote.artery.bind.port", 0);
        derived.put("akka.actor.default-dispatcher.thread-pool-executor.fixed-pool-size", node.threads());
        derived.put("akka.management.http.hostname", node.management().host());
        derived.put("akka.management.http.port", node.management().port());
        if (node.access().asksForPassword()) {
            derived.put("akka.http.client.user-agent-header", node.access().brokersUserAgent());
        }
        if (node.brokerCertificates() != null) {
            derived.put("akka.remote.artery.transport", "tls-tcp");
        }
        if (!node.isAlone()) {
            derived.putAll(bootstrap(node));
        }
        return derived;
    }

    /** Rule F1: the seeds are the contact points of Cluster Bootstrap. */
    private static Map<String, Object> bootstrap(NodeConfig node) {
        String points = "akka.management.cluster.bootstrap.contact-point-discovery.";
        return Map.of(
                points + "service-name",
                SYSTEM,
                points + "required-contact-point-nr",
                node.quorum(),
                "akka.discovery.config.services." + SYSTEM + ".endpoints",
                node.seeds().stream().map(AkkaSettings::contactPoint).toList());
    }

    private static Map<String, Object> contactPoint(Endpoint seed) {
        return Map.of("host", seed.host(), "port", seed.port());
    }
}
