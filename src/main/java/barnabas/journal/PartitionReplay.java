package barnabas.journal;

import akka.actor.ActorRef;
import akka.persistence.PersistentRepr;
import barnabas.journal.PartitionEvent.BatchesReplayed;
import barnabas.journal.PartitionEvent.Restored;
import barnabas.log.PartitionLog;
import barnabas.log.producer.Checkpoint;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays a partition's log to the persistent actor that will write to it: the checkpoint, and then the headers of the
 * batches after it.
 */
final class PartitionReplay {
    /** Limit for the headers in one event. */
    private static final int HEADERS_MAX = 1000;

    private final String persistenceId;
    private final EventRange range;
    private final Consumer<PersistentRepr> replayed;
    private final List<BatchHeader> headers = new ArrayList<>();
    private final Map<Long, EndMarker> markers = new HashMap<>();
    /** The sequence number of the last event within the requested range. */
    private long sequenceNr;

    private long left;

    PartitionReplay(String persistenceId, EventRange range, Consumer<PersistentRepr> replayed) {
        this.persistenceId = persistenceId;
        this.range = range;
        this.replayed = replayed;
        this.left = range.max();
    }

    /** Returns the highest sequence number of the log, which may be beyond the requested range. */
    long run(Checkpoint checkpoint, PartitionLog log) throws IOException {
        long[] highest = {checkpoint.sequenceNr()};
        if (highest[0] > 0 && advanceIfWanted(highest[0])) {
            emit(new Restored(checkpoint));
        }
        log.view().forEachBatch(checkpoint.endOffset(), (header, batch) -> {
            EndMarker marker = header.isEndMarker() ? ControlBatches.readEndMarker(batch.read()) : null;
            log.replay(header, marker);
            if (advanceIfWanted(++highest[0])) {
                gather(header, marker);
            }
            return true;
        });
        emitGathered();
        return highest[0];
    }

    private boolean advanceIfWanted(long next) {
        if (next < range.from() || next > range.to() || left == 0) {
            return false;
        }
        sequenceNr = next;
        left--;
        return true;
    }

    private void gather(BatchHeader header, @Nullable EndMarker marker) {
        headers.add(header);
        if (marker != null) {
            markers.put(header.baseOffset(), marker);
        }
        if (headers.size() == HEADERS_MAX) {
            emitGathered();
        }
    }

    private void emitGathered() {
        if (!headers.isEmpty()) {
            emit(new BatchesReplayed(headers, markers));
            headers.clear();
            markers.clear();
        }
    }

    private void emit(PartitionEvent event) {
        replayed.accept(PersistentRepr.apply(event, sequenceNr, persistenceId, "", false, ActorRef.noSender(), ""));
    }
}
