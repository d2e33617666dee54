package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.broker.ClockWatch;
import barnabas.broker.ClusterView;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.EventLog;
import barnabas.metrics.Meters;
import barnabas.replication.ReplicationLinks;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import java.util.concurrent.Executor;

/** The parts of a broker that each {@link Capability} builds on. All of them are thread-safe. */
record BrokerCore(
        ActorSystem<?> system,
        NodeConfig config,
        NodeStorage storage,
        ReplicationLinks links,
        ClusterView cluster,
        ReplicaDirectory replicas,
        RunningCoordinators coordinators,
        NodeMetadata metadata,
        ClockWatch clock,
        Meters meters) {
    MetadataCache cache() {
        return cluster.metadata();
    }

    EventLog events() {
        return storage.events();
    }

    /** The threads that may block. */
    Executor blocking() {
        return AkkaSettings.blocking(system);
    }
}
