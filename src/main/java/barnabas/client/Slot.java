package barnabas.client;

import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Message;
import barnabas.client.ProducerMessage.MultiMessage;
import barnabas.client.ProducerMessage.MultiResult;
import barnabas.client.ProducerMessage.MultiResultPart;
import barnabas.client.ProducerMessage.PassThroughResult;
import barnabas.client.ProducerMessage.Result;
import barnabas.client.ProducerMessage.Results;
import barnabas.client.net.Failure;
import barnabas.client.produce.Delivery;
import barnabas.client.produce.OutgoingRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * An envelope whose records are being written, and their results. Whoever has serialized the records hands the slot to
 * an {@link EnvelopeWriter}, and may read the results when it {@link #isDone}.
 */
final class Slot<K, V, P> {
    private final Envelope<K, V, P> envelope;
    private final List<Part> parts = new ArrayList<>(1);
    private @Nullable Consumer<Slot<K, V, P>> answered;
    private int unanswered;
    private long bytes;
    private @Nullable ClientException failure;
    private Runnable afterResult = () -> {};
    private volatile boolean skipped;
    private volatile boolean done;

    /** One serialized record of the envelope, and its result. */
    final class Part implements Delivery {
        private final ProducerRecord<K, V> record;
        private final int keyBytes;
        private final int valueBytes;
        private @Nullable OutgoingRecord outgoing;
        private @Nullable RecordMetadata metadata;

        private Part(ProducerRecord<K, V> record, byte @Nullable [] key, byte @Nullable [] value) {
            this.record = record;
            this.keyBytes = key == null ? -1 : key.length;
            this.valueBytes = value == null ? -1 : value.length;
        }

        /** The record as the interceptors have left it. */
        ProducerRecord<K, V> record() {
            return record;
        }

        OutgoingRecord outgoing() {
            return Objects.requireNonNull(outgoing, "the record is already in a batch");
        }

        void outgoing(OutgoingRecord serialized) {
            outgoing = serialized;
        }

        /** Null unless the record is written. */
        @Nullable RecordMetadata metadata() {
            return metadata;
        }

        @Override
        public void delivered(TopicPartition partition, long offset, long timestamp) {
            metadata = new RecordMetadata(partition, offset, 0, timestamp, keyBytes, valueBytes);
            onAnswer();
        }

        @Override
        public void failed(Failure reason) {
            refuse(ClientException.of(reason));
            onAnswer();
        }
    }

    Slot(Envelope<K, V, P> envelope) {
        this.envelope = envelope;
    }

    List<ProducerRecord<K, V>> records() {
        if (envelope instanceof Message<K, V, P> message) {
            return List.of(message.record());
        }
        return envelope instanceof MultiMessage<K, V, P> multi ? multi.records() : List.of();
    }

    P passThrough() {
        return envelope.passThrough();
    }

    Part add(ProducerRecord<K, V> record, byte @Nullable [] key, byte @Nullable [] value, int size) {
        Part part = new Part(record, key, value);
        parts.add(part);
        bytes += size;
        return part;
    }

    List<Part> parts() {
        return parts;
    }

    /** The approximate size of the serialized records. */
    long bytes() {
        return bytes;
    }

    /**
     * Sends all records, or none if the envelope is already refused.
     *
     * @param then called once, when each record has its result
     */
    void send(Consumer<OutgoingRecord> sender, Consumer<Slot<K, V, P>> then) {
        if (parts.isEmpty() || failure != null) {
            then.accept(this);
            return;
        }
        answered = then;
        unanswered = parts.size();
        for (Part part : parts) {
            sender.accept(part.outgoing());
            part.outgoing = null; // the batch has a copy
        }
    }

    private void onAnswer() {
        if (--unanswered == 0 && answered != null) {
            answered.accept(this);
        }
    }

    /** The envelope cannot be written whole. The first reason counts. */
    void refuse(ClientException reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    @Nullable ClientException failure() {
        return failure;
    }

    /** The stream continues without this envelope. */
    void skip() {
        skipped = true;
    }

    boolean isSkipped() {
        return skipped;
    }

    /** The results are final: acknowledged, committed if there is a transaction, or failed. */
    void finish() {
        done = true;
    }

    /** What the owner wants to do with the result. Set this before the slot goes to its writer. */
    void afterResult(Runnable step) {
        afterResult = step;
    }

    Runnable afterResult() {
        return afterResult;
    }

    boolean isDone() {
        return done;
    }

    /** The result of an envelope that is done without a failure. */
    Results<K, V, P> results() {
        if (envelope instanceof Message<K, V, P> message) {
            return new Result<>(metadata(0), message);
        }
        if (envelope instanceof MultiMessage<K, V, P> multi) {
            List<MultiResultPart<K, V>> results = new ArrayList<>();
            for (ProducerRecord<K, V> record : multi.records()) {
                results.add(new MultiResultPart<>(metadata(results.size()), record));
            }
            return new MultiResult<>(results, multi.passThrough());
        }
        return new PassThroughResult<>(envelope.passThrough());
    }

    RecordMetadata metadata(int index) {
        return Objects.requireNonNull(parts.get(index).metadata, "the record has no result yet");
    }
}
