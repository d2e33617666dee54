package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Set;

/** What a {@link PartitionReplica} receives. Other packages send the commands that are declared here. */
public sealed interface ReplicaCommand
        permits ReplicaCommand.Reconfigure,
                ReplicaCommand.Retarget,
                ReplicaCommand.LearnEra,
                ReplicaCommand.ApplyRetention,
                ReplicaCommand.Compact,
                ReplicaCommand.Stop,
                ReplicaCommand.Delete,
                ReplicaCommand.Leave,
                Produce,
                RaftCommand,
                PhaseCommand {
    /** The topic's settings, which may have changed. */
    record Reconfigure(TopicSettings settings) implements ReplicaCommand {}

    /** The replicas that the partition is to have by the committed metadata (rule M4). */
    record Retarget(List<ReplicaId> voters, Set<ReplicaId> learners, Set<BrokerId> draining) implements ReplicaCommand {
        public Retarget(List<ReplicaId> voters, Set<ReplicaId> learners) {
            this(voters, learners, Set.of());
        }
    }

    /** The metadata may have a newer era of this mirrored partition. A replica also looks whenever it opens (rule Y2). */
    record LearnEra() implements ReplicaCommand {}

    /**
     * Deletes segments that are too old or exceed the size limit, and forgets producers that have been silent for too
     * long.
     *
     * @param settingsAreCurrent false while the broker still reads the past of the metadata log (rule U17)
     */
    record ApplyRetention(boolean settingsAreCurrent) implements ReplicaCommand {}

    /** Compacts the log if the topic is to be compacted and a compaction is due. */
    record Compact() implements ReplicaCommand {}

    /** Writes and flushes what was accepted, answers the producers, marks the log as clean, and stops. */
    record Stop() implements ReplicaCommand {}

    /** A committed record has deleted the topic. Deletes the files and stops (rule M4). */
    record Delete() implements ReplicaCommand {}

    /** A committed record has replaced this replica by one on another broker. Deletes the files and stops (rule M4). */
    record Leave() implements ReplicaCommand {}
}
