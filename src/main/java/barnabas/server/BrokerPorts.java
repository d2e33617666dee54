package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.cluster.BrokerRoles;
import barnabas.cluster.ClusterPort;
import barnabas.replication.LinkSettings;
import barnabas.replication.TcpReplicationLinks;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import barnabas.sockets.Unauthenticated;
import java.util.concurrent.CompletionStage;

/** Binds the two ports for other brokers: that of Akka's cluster, and that of the replication links. */
final class BrokerPorts {
    private BrokerPorts() {}

    /** Fails if one of them is not available. */
    static CompletionStage<TcpReplicationLinks> bind(ActorSystem<?> system, NodeConfig config, NodeStorage storage) {
        ClusterPort.Settings cluster = new ClusterPort.Settings(
                config.clusterBind().host(),
                config.clusterBind().port(),
                Unauthenticated.timeout(config.limits().authenticationTimeout()),
                config.brokerCertificates(),
                storage.events());
        LinkSettings links = LinkSettings.of(
                        config.brokerId(),
                        storage.self().directory(),
                        () -> storage.directory().meta().clusterId(),
                        () -> storage.directory().meta().formatVersion(),
                        BrokerRoles.incarnation(system.settings().config().getStringList("akka.cluster.roles"))
                                .orElseThrow(),
                        config.replicationBind().host(),
                        config.replicationBind().port(),
                        AkkaSettings.DISPATCHER)
                .with(config.brokerCertificates(), storage.events());
        return ClusterPort.start(system.classicSystem(), cluster)
                .thenCompose(bound -> TcpReplicationLinks.start(system, links));
    }
}
