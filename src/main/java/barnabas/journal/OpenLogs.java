package barnabas.journal;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import barnabas.log.LogOptions;
import barnabas.log.LogStart;
import barnabas.log.SegmentFiles;
import barnabas.log.flush.FlushLog;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Where replicas find the logs that the journal has opened for them. A replica first calls {@link #prepare}, which says
 * how its log is to be opened. Then it starts its persistent child actor. When this actor has recovered, {@link #find}
 * returns the log. Thread-safe.
 */
public final class OpenLogs implements Extension {
    private static final Id ID = new Id();

    private static final class Id extends AbstractExtensionId<OpenLogs> {
        @Override
        public OpenLogs createExtension(ExtendedActorSystem system) {
            return new OpenLogs();
        }
    }

    /**
     * How a log is to be opened.
     *
     * @param recorded what {@code state.log} has recorded. Below the flushed offset, a wrong CRC means damage (rule L8)
     * @param files shared by all logs of the broker, as is the flush log
     */
    public record Opening(LogOptions options, LogStart recorded, SegmentFiles files, FlushLog flushLog) {}

    private final Map<PartitionPersistenceId, Opening> openings = new ConcurrentHashMap<>();
    private final Map<PartitionPersistenceId, OpenLog> logs = new ConcurrentHashMap<>();
    private final LongAdder bytesWritten = new LongAdder();

    private OpenLogs() {}

    public static OpenLogs get(ClassicActorSystemProvider system) {
        ActorSystem classic = system.classicSystem();
        return ID.get(classic);
    }

    /**
     * Determines how a log is opened. Call this before the child actor starts, and after the release of the former log
     * has completed. Without this call, the recovery fails.
     */
    public void prepare(PartitionPersistenceId id, Opening opening) {
        openings.put(id, opening);
    }

    /** The log of a replica whose child actor has recovered. Empty before the recovery and after the release. */
    public Optional<OpenLog> find(PartitionPersistenceId id) {
        return Optional.ofNullable(logs.get(id));
    }

    /** How many bytes the journals of this actor system have appended to logs since it started. */
    public long bytesWritten() {
        return bytesWritten.sum();
    }

    LongAdder writtenCounter() {
        return bytesWritten;
    }

    Optional<Opening> opening(PartitionPersistenceId id) {
        return Optional.ofNullable(openings.get(id));
    }

    void recovered(OpenLog log) {
        logs.put(log.id(), log);
    }

    void gone(PartitionPersistenceId id) {
        logs.remove(id);
    }

    void forget(PartitionPersistenceId id) {
        openings.remove(id); // BEFORE the log: a replica that finds no log prepares the next one
        logs.remove(id);
    }
}
