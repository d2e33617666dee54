package barnabas.server.config;

import barnabas.config.AccessRows;
import barnabas.config.ManagementRows;
import barnabas.config.SchemaRows;
import barnabas.config.Setting;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.server.config.NodeConfig.Protection;
import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;

/** Finds the ports that other machines can reach, and that serve everyone who does. */
final class ExposedPorts {
    private final Config node;
    private final List<String> found = new ArrayList<>();

    private ExposedPorts(Config node) {
        this.node = node;
    }

    /** One sentence for each exposed port. It says what to do. */
    static List<String> of(NodeConfig config) {
        ExposedPorts ports = new ExposedPorts(config.config().getConfig("barnabas"));
        ports.checkListener("kafka", config.kafka(), config.protection());
        config.listeners()
                .forEach((name, listener) ->
                        ports.checkListener("kafka.listeners." + name, listener.bind(), listener.protection()));
        if (config.brokerCertificates() == null) {
            ports.check("cluster", config.clusterBind(), AccessRows.CLUSTER_INSECURE);
            ports.check("replication", config.replicationBind(), AccessRows.CLUSTER_INSECURE);
        }
        if (!config.access().identifiesClients()) {
            ports.check("management", config.management(), ManagementRows.INSECURE);
            Endpoint schemas = config.schemas().address();
            if (schemas != null) {
                ports.check("schemas", schemas, SchemaRows.INSECURE);
            }
        }
        return ports.found;
    }

    private void checkListener(String section, Endpoint bound, Protection protection) {
        if (!protection.identifiesClients()) {
            check(section, bound, AccessRows.KAFKA_INSECURE.withName(section + ".insecure"));
        }
    }

    private void check(String section, Endpoint bound, Setting<Boolean> insecure) {
        boolean declaredInsecure = node.hasPath(insecure.name()) && insecure.read(node);
        if (!declaredInsecure && !Hosts.isLoopback(bound.host())) {
            found.add("everyone who can reach the " + section + " port at " + bound
                    + " can use it: create certificates with `barnabas certs`, or set " + insecure.name()
                    + " = true if only trusted machines can reach it");
        }
    }
}
