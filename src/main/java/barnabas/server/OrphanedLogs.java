package barnabas.server;

import barnabas.broker.BrokerEntity;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.StateLog;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partition data that was on the disk when the broker started. If a topic was deleted and the broker stopped before
 * it had removed the files, they are removed when it replays the deletion. Only the broker's entity uses this class.
 */
final class OrphanedLogs implements BrokerEntity.Leftovers {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedLogs.class);

    private final DataDirectory directory;
    private final StateLog stateLog;
    private final Executor blocking;
    private final Map<Uuid, List<PartitionFolder>> atStart = new HashMap<>();
    private final Map<Uuid, Set<Integer>> withState = new HashMap<>();

    /** Blocks, because it lists the data directory. */
    OrphanedLogs(DataDirectory directory, StateLog stateLog, Executor blocking) {
        this.directory = directory;
        this.stateLog = stateLog;
        this.blocking = blocking;
        directory
                .partitions()
                .forEach(folder -> atStart.computeIfAbsent(folder.topicId(), id -> new ArrayList<>())
                        .add(folder));
        stateLog.partitions().forEach(this::markMoved);
    }

    @Override
    public List<TopicIdPartition> partitions() {
        return atStart.values().stream()
                .flatMap(List::stream)
                .map(PartitionFolder::key)
                .toList();
    }

    /**
     * Deletes what is left of a topic, after a committed record has deleted the topic. The replicas in {@code running}
     * remove their own files.
     */
    @Override
    public void remove(Uuid topicId, Set<Integer> running) {
        forget(topicId, running);
        List<PartitionFolder> folders = atStart.remove(topicId);
        if (folders == null) {
            return;
        }
        for (PartitionFolder folder : folders) {
            if (!running.contains(folder.partition())) {
                directory.delete(folder, blocking).exceptionally(failed -> {
                    LOG.error("folder={} of a deleted topic cannot be removed: {}", folder.name(), failed.toString());
                    return null;
                });
            }
        }
    }

    /** The epoch and vote of a replica that has moved to another broker are kept until the topic is deleted. */
    @Override
    public void markMoved(TopicIdPartition partition) {
        withState.computeIfAbsent(partition.topicId(), id -> new HashSet<>()).add(partition.partition());
    }

    private void forget(Uuid topicId, Set<Integer> running) {
        Set<Integer> partitions = withState.remove(topicId);
        if (partitions == null) {
            return;
        }
        partitions.removeAll(running);
        for (int partition : partitions) {
            TopicIdPartition key = new TopicIdPartition(topicId, partition);
            stateLog.remove(key).exceptionally(failed -> {
                LOG.error(
                        "partition={} of a deleted topic cannot be removed from state.log: {}", key, failed.toString());
                return ReplicaRecord.NEW;
            });
        }
    }
}
