package barnabas.journal;

import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import barnabas.log.SegmentFiles;
import barnabas.log.file.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Does the work of {@link BarnabasJournal}: it finds the log of each persistent actor in {@code dir/events}, and limits
 * how many are open. All work is done on the blocking pool. Thread-safe, because Akka requests replays from any thread,
 * even after the plugin's actor has stopped.
 */
final class EventJournal {
    private interface Use<T> {
        @Nullable T of(EventLog log) throws IOException;
    }

    private final JournalSettings settings;
    private final EventFolder folder;
    private final SegmentFiles files;
    private final EventCodec codec;
    private final LongAdder bytesWritten;
    private final OrderedWork work;
    /** In the order of their last use. The first has been idle for the longest time. */
    private final LinkedHashMap<String, EventLog> logs = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The ids whose last write the disk has failed. An actor may have sent further writes before it learns of that. They
     * would leave a gap in its events, so they fail too until the actor recovers. A log cannot remember this, because it
     * may be closed meanwhile.
     */
    private final Set<String> awaitingRecovery = ConcurrentHashMap.newKeySet();

    private boolean closed;

    EventJournal(
            JournalSettings settings, SegmentFiles files, Executor blocking, EventCodec codec, LongAdder bytesWritten) {
        this.settings = settings;
        this.folder = new EventFolder(settings.dir());
        this.files = files;
        this.codec = codec;
        this.bytesWritten = bytesWritten;
        this.work = new OrderedWork(blocking);
    }

    /** Returns for each write why it was rejected, or empty if it was not. */
    CompletableFuture<Iterable<Optional<Exception>>> write(String persistenceId, List<AtomicWrite> writes) {
        return with(persistenceId, log -> {
            if (awaitingRecovery.contains(persistenceId)) {
                throw new StorageException("persistenceId=" + persistenceId + " has lost an earlier write", null);
            }
            try {
                return log.write(writes);
            } catch (IOException | UncheckedIOException | StorageException failure) {
                awaitingRecovery.add(persistenceId);
                throw failure;
            }
        });
    }

    /** Every recovery begins with this call. */
    CompletableFuture<Long> highestSequenceNr(String persistenceId) {
        return with(persistenceId, log -> {
            long highest = log.highestSequenceNr();
            awaitingRecovery.remove(persistenceId);
            return highest;
        });
    }

    CompletableFuture<@Nullable Void> replay(
            String persistenceId, EventRange range, Consumer<PersistentRepr> replayed) {
        return with(persistenceId, log -> {
            log.replay(range, replayed);
            return null;
        });
    }

    CompletableFuture<@Nullable Void> deleteTo(String persistenceId, long sequenceNr) {
        return with(persistenceId, log -> {
            log.deleteTo(sequenceNr);
            return null;
        });
    }

    /** Closes all logs after the work that was requested before, and then unlocks the folder. */
    synchronized CompletableFuture<?> close() {
        closed = true;
        logs.forEach(this::close);
        logs.clear();
        return work.idle().thenRun(folder::close);
    }

    /**
     * Finds the log and queues its use in one step. Otherwise the log could be closed in between, and be opened a
     * second time.
     */
    private synchronized <T> CompletableFuture<T> with(String persistenceId, Use<T> use) {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    "persistenceId=" + persistenceId + " cannot be used, because its journal has stopped"));
        }
        EventLog log = log(persistenceId);
        return work.submit(persistenceId, () -> use.of(log));
    }

    private EventLog log(String persistenceId) {
        EventLog log = logs.get(persistenceId);
        if (log == null) {
            closeIdle();
            log = new EventLog(persistenceId, folder, settings, files, codec, bytesWritten);
            logs.put(persistenceId, log);
        }
        return log;
    }

    private void closeIdle() {
        Iterator<Map.Entry<String, EventLog>> eldestFirst = logs.entrySet().iterator();
        while (logs.size() >= settings.openLogsMax() && eldestFirst.hasNext()) {
            Map.Entry<String, EventLog> eldest = eldestFirst.next();
            if (work.isIdle(eldest.getKey())) {
                eldestFirst.remove();
                close(eldest.getKey(), eldest.getValue());
            }
        }
    }

    /**
     * Closes a log. If it is opened again, that waits for the closing, as it waits for all work that was requested
     * before.
     */
    private void close(String persistenceId, EventLog log) {
        work.submit(persistenceId, () -> {
            log.close();
            return persistenceId;
        });
    }
}
