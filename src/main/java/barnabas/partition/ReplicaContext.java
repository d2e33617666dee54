package barnabas.partition;

import akka.actor.typed.ActorSystem;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.events.Events;
import barnabas.log.Flusher;
import barnabas.log.LogCleaner;
import barnabas.log.SegmentFiles;
import barnabas.log.WallClock;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.StateLog;
import barnabas.log.flush.FlushLog;
import barnabas.log.producer.ProducerLimits;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.replication.ReplicationLinks;
import barnabas.tier.TieredStorage;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * What the replicas of a broker share. All parts are thread-safe.
 *
 * @param diskAnswers counts the flushes and stores that have ended, to tell a busy disk from one that hangs (rule T1)
 * @param blocking runs everything that may block
 * @param founders the first voters of a partition; {@link Membership#NONE} if this data directory was not among them
 * @param eras the newest era of a partition; empty unless a mirror has created the partition
 * @param throttle limits the traffic to replicas that do not vote yet
 * @param feeds limits the memory for batches that followers do not have yet
 * @param producers limits how many idempotent producers are remembered
 * @param transactions reaches the coordinators of transactions
 * @param tiering the store of tiered topics
 */
public record ReplicaContext(
        ActorSystem<?> system,
        BrokerId brokerId,
        DataDirectory directory,
        StateLog stateLog,
        SegmentFiles files,
        Flusher flusher,
        FlushLog flushLog,
        AtomicLong diskAnswers,
        LogCleaner cleaner,
        Executor blocking,
        ReplicaRegistry registry,
        ReplicationLinks links,
        Function<PartitionId, Membership> founders,
        Function<PartitionId, Optional<MirrorEra>> eras,
        FeedThrottle throttle,
        FeedMemory feeds,
        Events events,
        WallClock clock,
        ProducerLimits producers,
        TransactionCoordination transactions,
        TieredStorage tiering) {
    /** The id of this broker's replicas, which contains that of the data directory with their votes (rule M1). */
    ReplicaId self() {
        return ReplicaId.of(brokerId, directory.meta().directoryId());
    }
}
