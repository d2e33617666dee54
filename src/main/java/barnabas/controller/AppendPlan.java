package barnabas.controller;

import akka.actor.typed.ActorRef;
import barnabas.events.Event;
import barnabas.metadata.ImageRecords;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Decisions that the controller is about to append to the metadata log. A plan contains the image that results from
 * them, the batches to append one after the other, and the answers to send once everything is committed and applied.
 * Used by one actor.
 */
final class AppendPlan {
    /** The largest batch. A record that is larger is alone in its batch. */
    static final int BATCH_BYTES = 512 * 1024;

    /** The largest record. Alone in a batch, it stays below Kafka's default limit of 1 MiB. */
    static final int RECORD_BYTES_MAX = 900 * 1024;

    /** The key that marks the records of a snapshot (rule M8). Other records have no key. */
    private static final byte[] SNAPSHOT_KEY = {'s'};

    private record PendingAnswer(ActorRef<Controller.Answer> replyTo, ControllerAnswer answer) {}

    /** A batch to append, and the number of offsets that it takes. */
    record Batch(ByteBuffer records, int count) {}

    private final Deque<byte[]> values = new ArrayDeque<>();
    /** The records of a snapshot are encoded batch by batch, because all at once would hold the thread for too long. */
    private final Deque<MetadataRecord> unencoded = new ArrayDeque<>();

    private final List<PendingAnswer> pendingAnswers = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final boolean snapshot;
    private MetadataImage image;
    private int bytes;
    private int batchesBegun;
    private long firstOffset = -1;

    AppendPlan(MetadataImage image) {
        this(image, false);
    }

    private AppendPlan(MetadataImage image, boolean snapshot) {
        this.image = image;
        this.snapshot = snapshot;
    }

    /** A plan that writes the whole image. Nobody waits for its answer. */
    static AppendPlan snapshot(MetadataImage image) {
        AppendPlan plan = new AppendPlan(image, true);
        plan.unencoded.addAll(ImageRecords.snapshot(image));
        plan.encodeNext();
        return plan;
    }

    private void encodeNext() {
        if (!unencoded.isEmpty()) {
            values.add(MetadataCodec.encode(unencoded.remove()));
        }
    }

    boolean isSnapshot() {
        return snapshot;
    }

    /** The image that results when everything planned so far is applied. */
    MetadataImage image() {
        return image;
    }

    /** Whether the decisions so far have produced no records. */
    boolean isEmpty() {
        return values.isEmpty();
    }

    /** Whether further decisions must wait for the next plan. */
    boolean isFull() {
        return bytes >= BATCH_BYTES;
    }

    /** Adds all of {@code records}. If one of them is too large for a batch, adds none and returns false. */
    boolean add(List<MetadataRecord> records, ActorRef<Controller.Answer> replyTo, ControllerAnswer answer) {
        List<byte[]> encoded = records.stream().map(MetadataCodec::encode).toList();
        if (encoded.stream().anyMatch(value -> value.length > RECORD_BYTES_MAX)) {
            return false;
        }
        for (MetadataRecord record : records) {
            image = image.replay(record);
        }
        values.addAll(encoded);
        bytes += encoded.stream().mapToInt(value -> value.length).sum();
        pendingAnswers.add(new PendingAnswer(replyTo, answer));
        return true;
    }

    /** Adds events to report once everything is committed. */
    void addEvents(List<Event> newEvents) {
        events.addAll(newEvents);
    }

    List<Event> events() {
        return events;
    }

    boolean hasMoreBatches() {
        return !values.isEmpty();
    }

    /** How many batches have been handed out for appending. */
    int batchesBegun() {
        return batchesBegun;
    }

    /**
     * The next batch to append. Call it only when the previous batch is committed, and add nothing more after the first
     * call.
     */
    Batch nextBatch(long timestamp) {
        List<LogRecord> records = new ArrayList<>();
        int size = 0;
        while (!values.isEmpty() && (records.isEmpty() || size + values.element().length <= BATCH_BYTES)) {
            byte[] value = values.remove();
            encodeNext();
            size += value.length;
            records.add(
                    LogRecord.of(timestamp, snapshot ? ByteBuffer.wrap(SNAPSHOT_KEY) : null, ByteBuffer.wrap(value)));
        }
        batchesBegun++;
        return new Batch(RecordBatches.build(BatchFields.at(0, -1), records), records.size());
    }

    /** Notes that a batch is in the log. The plan begins at the offset of the first one. */
    void onAppended(long baseOffset) {
        if (firstOffset < 0) {
            firstOffset = baseOffset;
        }
    }

    long firstOffset() {
        return firstOffset;
    }

    /** Sends the planned answers. Call it when everything is committed and applied. */
    void sendAnswers(long appliedOffset) {
        pendingAnswers.forEach(
                promise -> promise.replyTo().tell(new Controller.Answer(promise.answer(), appliedOffset)));
    }

    /**
     * Sends {@code failure} to all who wait. Call it when the plan has failed, or when it is unknown whether it was
     * committed.
     */
    void failAnswers(ControllerAnswer failure, long appliedOffset) {
        pendingAnswers.forEach(promise -> promise.replyTo().tell(new Controller.Answer(failure, appliedOffset)));
    }
}
