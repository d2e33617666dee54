package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.broker.ClusterView;
import barnabas.broker.SwitchOffCheck;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import barnabas.management.http.Subject;
import barnabas.management.tiering.TieringApi;
import barnabas.server.config.NodeConfig;
import barnabas.store.NoStore;
import barnabas.store.ObjectStore;
import barnabas.store.StoreLocation;
import barnabas.tier.StoreUpkeep;
import barnabas.tier.TieredStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Creates the tiered storage of a broker. It does not touch a store that may hang, so the broker starts without it
 * (rule U23).
 */
final class NodeTiering implements Capability {
    private static final Duration TICK = Duration.ofSeconds(5);

    private final BrokerCore core;
    private final ObjectStore store;
    private final TieredStorage storage;
    private final StoreUpkeep upkeep;

    NodeTiering(BrokerCore core) {
        this.core = core;
        NodeConfig config = core.config();
        NodeStorage disk = core.storage();
        ClusterView cluster = core.cluster();
        this.store = open(config);
        this.storage = new TieredStorage(
                store,
                new TieredStorage.Broker(
                        config.brokerId(),
                        disk::clusterId,
                        cluster::online,
                        new SwitchOffCheck(cluster::image, core.metadata()::controller)::confirmOff,
                        () -> disk.directory().meta().formatVersion(),
                        disk.events(),
                        core.clock()),
                config.tiering().cacheBytes());
        this.upkeep = new StoreUpkeep(
                storage,
                new StoreUpkeep.Cluster(
                        () -> cluster.self().equals(cluster.controller()),
                        topicId -> cluster.image().topic(topicId) != null),
                config.log().retentionCheckInterval(),
                config.tiering().keepDeleted());
    }

    TieredStorage storage() {
        return storage;
    }

    StoreUpkeep upkeep() {
        return upkeep;
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new TieringApi(core.cluster(), core.replicas(), upkeep::health, core.blocking()));
    }

    /** The broker can start again within its process, so the store is closed with its actor system. */
    @Override
    public void onServing() {
        ActorSystem<?> system = core.system();
        if (storage.hasStore()) {
            system.scheduler().scheduleWithFixedDelay(Duration.ZERO, TICK, upkeep::tick, system.executionContext());
            system.getWhenTerminated().thenRun(store::close);
        }
    }

    private static ObjectStore open(NodeConfig config) {
        StoreLocation location = config.tiering().store();
        if (location instanceof StoreLocation.Directory directory
                && directory.path().equals(config.developmentStore())) {
            try {
                DurableFiles.createFolders(directory.path());
            } catch (IOException e) {
                throw new StorageException("store=" + directory.path() + " cannot be created: " + e, e);
            }
        }
        return location == null ? new NoStore() : location.open();
    }
}
