package barnabas.server;

import barnabas.log.directory.DataDirectory;
import barnabas.log.file.StorageException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the cluster's feature level in the data directory, BEFORE the broker writes or sends anything that this level
 * introduces. So an older version refuses the directory before it can change anything.
 */
final class FeatureLevelRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureLevelRecorder.class);

    private final DataDirectory directory;
    private final Executor blocking;
    private final AtomicInteger inForce = new AtomicInteger();
    private final AtomicBoolean writing = new AtomicBoolean();

    FeatureLevelRecorder(DataDirectory directory, Executor blocking) {
        this.directory = directory;
        this.blocking = blocking;
    }

    /** Must be called with the level of each new metadata image. Returns at once. */
    void onLevel(int level) {
        inForce.set(level);
        if (level > directory.meta().formatVersion() && writing.compareAndSet(false, true)) {
            blocking.execute(this::record);
        }
    }

    private void record() {
        int level = inForce.get();
        boolean recorded = false;
        try {
            directory.raiseFormat(level);
            recorded = true;
            LOG.info("feature level={} is in force", level);
        } catch (StorageException failed) {
            // The broker continues with the lower level, which the others can read. It tries again at the next change
            // of the metadata.
            LOG.error("feature level={} cannot be stored, so this broker keeps the former one for now", level, failed);
        } finally {
            writing.set(false);
        }
        if (recorded) {
            onLevel(inForce.get()); // the level may have risen again meanwhile
        }
    }
}
