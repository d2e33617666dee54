package barnabas.server;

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

/** Creates the tiered storage of a broker. It does not touch a store that may hang, so the broker starts without it (rule U23). */
final class NodeTiering {
    private NodeTiering() {}

    static TieredStorage create(NodeConfig config, NodeStorage storage, WallClock clock) {
        return new TieredStorage(store(config), new TieredStorage.Broker(storage::clusterId, storage.events(), clock));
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
