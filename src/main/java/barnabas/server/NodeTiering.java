package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.broker.ClusterView;
import barnabas.log.WallClock;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import barnabas.server.config.NodeConfig;
import barnabas.store.DirectoryStore;
import barnabas.store.NoStore;
import barnabas.store.ObjectStore;
import barnabas.tier.TieredStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Creates the tiered storage of a broker. It does not touch a store that may hang, so the broker starts without it
 * (rule U23).
 */
final class NodeTiering {
    private NodeTiering() {}

    static TieredStorage create(NodeConfig config, NodeStorage storage, ClusterView cluster, WallClock clock) {
        return new TieredStorage(
                store(config),
                new TieredStorage.Broker(
                        config.brokerId(), storage::clusterId, cluster::online, storage.events(), clock),
                config.tiering().cacheBytes());
    }

    /**
     * Rule U24. It is repeated with each check of the retention, because the store may be mounted late, or replaced.
     */
    static void markPresence(NodeConfig config, TieredStorage tiering, ActorSystem<?> system) {
        if (config.tiering().store() != null) {
            system.scheduler()
                    .scheduleWithFixedDelay(
                            Duration.ZERO,
                            config.log().retentionCheckInterval(),
                            tiering::markPresence,
                            system.executionContext());
        }
    }

    private static ObjectStore store(NodeConfig config) {
        Path directory = config.tiering().store();
        if (directory == null) {
            return new NoStore();
        }
        if (directory.equals(config.developmentStore())) {
            try {
                DurableFiles.createFolders(directory);
            } catch (IOException e) {
                throw new StorageException("store=" + directory + " cannot be created: " + e, e);
            }
        }
        return new DirectoryStore(directory);
    }
}
