package barnabas.log.flush;

import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.StateLog;
import barnabas.model.TopicIdPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.Uuid;

/**
 * Records in {@code state.log} which replicas are not sound after the flush log was found damaged (rules B8, M5). A log
 * has lost nothing if it was flushed at a clean stop, or if the page cache still has its bytes: it has not failed,
 * there is no write cache (rule V7), and the machine has not restarted.
 */
record RecordedDoubts(StateLog stateLog, Uuid bootId) implements FlushLog.Doubts {
    @Override
    public void record(Map<Path, Boolean> logs) throws IOException {
        List<CompletableFuture<?>> updates = new ArrayList<>();
        logs.forEach((folder, mayLackEnd) -> {
            TopicIdPartition partition = PartitionFolder.parse(String.valueOf(folder.getFileName()))
                    .orElseThrow()
                    .key();
            ReplicaRecord state = stateLog.state(partition);
            if (!state.clean() && (mayLackEnd || !state.bootId().equals(bootId))) {
                updates.add(stateLog.update(partition, ReplicaRecord::inDoubt).toCompletableFuture());
            }
        });
        try {
            updates.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw new IOException("the damage of the flush log cannot be recorded: " + e.getCause(), e);
        }
    }
}
