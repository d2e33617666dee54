package barnabas.it.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Older copies are put back, and brokers are recovered, wiped and killed, while topics are tiered, switched off,
 * compacted, mirrored and promoted. {@code -Drecoveries.seed} chooses another order, and {@code -Drecoveries.steps} a longer run.
 */
@Tag("cluster")
@Tag("essential")
@Timeout(1800)
class RecoveriesIT {
    private static final long SEED = Long.getLong("recoveries.seed", 1);

    @TempDir
    private Path store;

    @TempDir
    private Path copies;

    @Test
    void aSingleBrokerServesItsCurrentHistoryAndNothingElse() throws Exception {
        run(1, Integer.getInteger("recoveries.steps", 11));
    }

    @Test
    void aClusterServesItsCurrentHistoryAndNothingElse() throws Exception {
        run(3, Integer.getInteger("recoveries.steps", 6));
    }

    private void run(int brokers, int steps) throws Exception {
        String[] settings = {
            "tiering.store = \"" + store + "\"",
            "log.retention-check-interval = 200ms",
            "log.cleaner.check-interval = 200ms"
        };
        try (Cluster cluster = Cluster.barnabas(brokers, settings).start();
                RecoveryRun run = new RecoveryRun(cluster, copies, SEED)) {
            run.run(steps);
        }
    }
}
