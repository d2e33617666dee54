package barnabas.log;

import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.Producers;
import barnabas.model.Position;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Logs with transactions, without a journal. */
final class Transactional {
    private Transactional() {}

    /** A batch of a producer's transaction. Each record has another key. */
    static ByteBuffer batch(long baseOffset, long producer, int sequence, int records) {
        List<LogRecord> made = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            made.add(Compaction.record(1_000, "k" + (baseOffset + i), "v"));
        }
        return batch(baseOffset, 0, producer, sequence, made);
    }

    /** @param sequence -1 for a batch that a coordinator writes */
    static ByteBuffer batch(long baseOffset, int epoch, long producer, int sequence, List<LogRecord> records) {
        ByteBuffer batch = RecordBatches.build(
                new BatchFields(baseOffset, epoch, producer, (short) 0, Math.max(0, sequence), true, false), records);
        BatchHeader.stampProducer(batch, 0, producer, (short) 0, sequence);
        return batch;
    }

    static ByteBuffer marker(long offset, long producer, boolean commit) {
        return marker(offset, 0, producer, commit, 1_000);
    }

    static ByteBuffer marker(long offset, int epoch, long producer, boolean commit, long timestamp) {
        ByteBuffer marker = ControlBatches.endMarker(timestamp, producer, (short) 0, new EndMarker(commit, 0));
        BatchHeader.stampOffset(marker, 0, offset);
        BatchHeader.stampEpoch(marker, 0, epoch);
        return marker;
    }

    static @Nullable EndMarker markerIn(BatchHeader header, LogView.Content batch) throws IOException {
        return header.isEndMarker() ? ControlBatches.readEndMarker(batch.read()) : null;
    }

    /** Does what the journal does after it has opened or truncated a log. Returns the producers. */
    static ProducerStates recover(PartitionLog log, Path folder) throws IOException {
        Checkpoint checkpoint = CheckpointFile.read(folder).orElse(Checkpoint.NONE);
        ProducerStates producers = Producers.remembered(1_000, Duration.ofDays(1_000));
        producers.restore(checkpoint.producers());
        log.restoreTransactions(checkpoint);
        log.view().forEachBatch(checkpoint.endOffset(), (header, batch) -> {
            EndMarker marker = markerIn(header, batch);
            log.replay(header, marker);
            producers.replay(header, marker);
            return true;
        });
        return producers;
    }

    /** Stores a checkpoint of the whole log. */
    static void checkpoint(PartitionLog log, Path folder, ProducerStates producers) throws IOException {
        log.flush();
        log.flushTransactions(log.endOffset());
        Position end = log.position();
        CheckpointFile.write(folder, new Checkpoint(end, 1 + end.endOffset(), producers.snapshot()));
    }
}
