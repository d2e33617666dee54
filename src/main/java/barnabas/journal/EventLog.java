package barnabas.journal;

import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import barnabas.log.LogOptions;
import barnabas.log.LogStart;
import barnabas.log.PartitionLog;
import barnabas.log.ReadResult;
import barnabas.log.SegmentFiles;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The events that one persistent actor of an application has persisted. They are in a log of their own, with one batch
 * for each atomic write: see {@link EventCodec}. The first use opens it. All methods block, and only one may be called
 * at a time.
 */
final class EventLog {
    private static final int READ_BYTES = 256 * 1024;

    /** A larger gap between two sequence numbers cannot come from rejected events, so the numbers must be wrong. */
    private static final int MISSING_MAX = 10_000;

    private final String persistenceId;
    private final EventFolder events;
    private final LogOptions options;
    private final boolean flushAcked;
    private final SegmentFiles files;
    private final EventCodec codec;
    private final LongAdder bytesWritten;
    private @Nullable PartitionLog opened;

    /** If not, the open log is empty, and its path is only for reading. */
    private boolean hasFolder;

    EventLog(
            String persistenceId,
            EventFolder events,
            JournalSettings settings,
            SegmentFiles files,
            EventCodec codec,
            LongAdder bytesWritten) {
        this.persistenceId = persistenceId;
        this.events = events;
        this.options = settings.logOptions().withRetention(-1, -1);
        this.flushAcked = settings.flushAcked();
        this.files = files;
        this.codec = codec;
        this.bytesWritten = bytesWritten;
    }

    /**
     * Appends all writes at once.
     *
     * @return for each write why it was rejected, or empty if it was not
     */
    Iterable<Optional<Exception>> write(List<AtomicWrite> writes) throws IOException {
        PartitionLog log = openForWriting();
        long expectedEnd = log.endOffset();
        long highest = expectedEnd;
        List<ByteBuffer> batches = new ArrayList<>(writes.size());
        List<Optional<Exception>> rejections = new ArrayList<>(writes.size());
        for (AtomicWrite write : writes) {
            if (write.lowestSequenceNr() <= highest) {
                throw new IllegalStateException("persistenceId=" + persistenceId + " sequenceNr="
                        + write.lowestSequenceNr() + " already exists, highest=" + highest
                        + ": another actor writes under this id");
            }
            Optional<Exception> rejection = encode(write, highest, batches);
            highest = rejection.isPresent() ? highest : write.highestSequenceNr();
            rejections.add(rejection);
        }
        if (!batches.isEmpty()) {
            bytesWritten.add(
                    log.append(batches.toArray(ByteBuffer[]::new), expectedEnd).bytes());
            if (flushAcked) {
                log.flush();
            }
        }
        return rejections;
    }

    private Optional<Exception> encode(AtomicWrite write, long highest, List<ByteBuffer> batches) {
        try {
            ByteBuffer batch = codec.encode(write);
            if (write.lowestSequenceNr() > highest + 1) {
                batches.add(fillerBatch(highest, write.lowestSequenceNr() - 1));
            }
            batches.add(batch);
            return Optional.empty();
        } catch (Exception notSerializable) {
            return Optional.of(notSerializable);
        }
    }

    /**
     * Fills the gap that rejected events have left in the sequence numbers. A log must not have gaps, so the gap gets
     * records without a value.
     */
    private ByteBuffer fillerBatch(long highest, long last) {
        if (last - highest > MISSING_MAX) {
            throw new IllegalStateException("persistenceId=" + persistenceId + " sequenceNr=" + (last + 1)
                    + " is too far from highest=" + highest);
        }
        LogRecord none = LogRecord.of(BatchHeader.NO_TIMESTAMP, null, null);
        return RecordBatches.build(BatchFields.at(highest, 0), Collections.nCopies((int) (last - highest), none));
    }

    /**
     * The highest sequence number that was ever written, even if it is deleted; 0 for none. Every recovery begins with
     * this call. So a log that has failed is opened again here, and not by a write, which could follow one that was
     * lost.
     */
    long highestSequenceNr() throws IOException {
        PartitionLog log = opened;
        if (log != null && log.hasFailed()) {
            opened = null;
            log.close();
        }
        return open().endOffset();
    }

    /** Reads the events in pieces. */
    void replay(EventRange range, Consumer<PersistentRepr> replayed) throws IOException {
        PartitionLog log = open();
        long offset = Math.max(range.from() - 1, log.startOffset());
        long end = Math.min(range.to(), log.endOffset());
        long left = range.max();
        while (offset < end && left > 0) {
            for (LogRecord record : read(log, offset)) {
                if (record.offset() >= offset && record.offset() < end && left > 0) {
                    if (record.value() != null) {
                        replayed.accept(codec.decode(persistenceId, record));
                        left--;
                    }
                    offset = record.offset() + 1;
                } else if (record.offset() >= end) {
                    return;
                }
            }
        }
    }

    /**
     * Reads some whole batches, beginning with the one that has the offset or the next one. Throws if there is none,
     * because the replay would end too early.
     */
    private List<LogRecord> read(PartitionLog log, long offset) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        if (log.view().read(offset, READ_BYTES, log.endOffset(), true) instanceof ReadResult.Batches batches) {
            ByteBuffer bytes = batches.bytes();
            RecordBatches.forEachHeader(
                    bytes,
                    (header, position) ->
                            records.addAll(RecordBatches.records(bytes.slice(position, header.sizeInBytes()))));
        }
        if (records.isEmpty() || records.getLast().offset() < offset) {
            throw new StorageException(
                    "persistenceId=" + persistenceId + " cannot be read at sequenceNr=" + (offset + 1)
                            + " though it ends at sequenceNr=" + log.endOffset(),
                    null);
        }
        return records;
    }

    /** Deletes events for good, even the last one. The highest sequence number remains. */
    void deleteTo(long sequenceNr) throws IOException {
        PartitionLog log = open();
        if (!hasFolder) {
            return;
        }
        // The log start must not be beyond what a power failure leaves of the log.
        log.flush();
        log.advanceStart(Math.min(sequenceNr, log.endOffset()));
    }

    void close() throws IOException {
        PartitionLog log = opened;
        opened = null;
        if (log != null) {
            try (log) {
                log.flush();
            }
        }
    }

    /** The first write creates the folder, so an actor that only recovers leaves none. */
    private PartitionLog openForWriting() throws IOException {
        PartitionLog log = open();
        if (hasFolder) {
            return log;
        }
        close();
        events.lockSubfolders().forWriting(persistenceId);
        return open();
    }

    private PartitionLog open() throws IOException {
        if (opened == null) {
            Path folder = events.lockSubfolders().forReading(persistenceId);
            hasFolder = DurableFiles.exists(folder);
            // Nothing records how far this log was flushed, so all of it is checked.
            opened = PartitionLog.open(folder, options, LogStart.NEW, files, InstantSource.system());
        }
        return opened;
    }
}
