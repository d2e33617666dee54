package barnabas.broker.queue;

import barnabas.broker.queue.RecordCopies.Copy;
import barnabas.config.TopicSettings;
import barnabas.model.PartitionId;
import barnabas.queue.DeadRecord;
import barnabas.records.BatchBuilder;
import barnabas.records.LogRecord;
import barnabas.records.Recompression;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** One batch of dead letters for records of one share partition (rule Q29). Not thread-safe. */
final class DeadLetterBatch {
    /** A batch has to fit into a message between brokers, which has 2 MiB. */
    static final int BYTES_MAX = 1536 << 10;

    /** A batch ends when so much was read for it, because other reads wait for the thread. */
    private static final int READ_BYTES_MAX = 32 << 20;

    private static final int EXPECTED_BYTES = 4 << 10;
    private static final String TOO_LARGE = "too large";

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Letter(byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {}

    private final String group;
    private final PartitionId source;
    private final TopicSettings topic;
    private final int bytesMax;
    private final long nowMs;
    private final BatchBuilder builder;
    private final List<String> omittedCopies = new ArrayList<>();
    /** In place of the builder's batch: one letter whose copy fits only when it is compressed. */
    private @Nullable ByteBuffer compressed;

    private int count;

    /** {@code topic} are the settings of the dead-letter topic. */
    DeadLetterBatch(String group, PartitionId source, TopicSettings topic, long nowMs) {
        this.group = group;
        this.source = source;
        this.topic = topic;
        this.nowMs = nowMs;
        // If the topic compresses the batch, it grows a little when its records have no redundancy.
        int reserve = topic.compression().isProducers() ? 0 : topic.maxMessageBytes() / 100 + 64;
        this.bytesMax = Math.min(BYTES_MAX, topic.maxMessageBytes() - reserve);
        this.builder = BatchBuilder.create("none", EXPECTED_BYTES, bytesMax);
    }

    /**
     * Adds the first records, as many as fit. The first one always does.
     *
     * @param copies null if the group wants none
     * @return why the next copy cannot be read now, or NONE
     */
    Errors fill(List<DeadRecord> records, @Nullable RecordCopies copies) {
        for (DeadRecord dead : records) {
            Copy copy = copies == null ? null : copies.read(dead.offset());
            if (copy instanceof Copy.Refused refused) {
                return refused.error();
            }
            boolean mayHaveRoom = copy instanceof Copy.Found found
                    ? addWithCopy(dead, found.record())
                    : addWithoutCopy(dead, copy instanceof Copy.Omitted omitted ? omitted.reason() : null);
            if (!mayHaveRoom || (copies != null && copies.bytesRead() >= READ_BYTES_MAX)) {
                break;
            }
        }
        return Errors.NONE;
    }

    /** Returns false if the batch is full, with this letter or without it. */
    private boolean addWithCopy(DeadRecord dead, LogRecord record) {
        Letter letter = new Letter(
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                DeadLetterHeaders.of(group, source, dead, record.headers(), null));
        int size = BatchBuilder.sizeAtMost(letter.key(), letter.value(), letter.headers());
        if (letter.headers().length > RecordBatches.HEADERS_MAX || size > RecordBatches.DECOMPRESSED_MAX) {
            return addWithoutCopy(dead, TOO_LARGE);
        }
        if (size <= bytesMax) {
            return addIfRoom(letter);
        }
        if (count > 0) {
            return false; // a compressed letter has a batch of its own
        }
        compressed = compressToFit(letter);
        if (compressed == null) {
            return addWithoutCopy(dead, TOO_LARGE);
        }
        count = 1;
        return false;
    }

    /** Null if the batch is too large, as it is sent or as the topic would store it. */
    private @Nullable ByteBuffer compressToFit(Letter letter) {
        BatchBuilder alone = BatchBuilder.create("zstd", EXPECTED_BYTES, bytesMax);
        alone.append(nowMs, letter.key(), letter.value(), letter.headers());
        ByteBuffer batch = alone.build().slice();
        return batch.remaining() <= bytesMax && storedSize(batch) <= topic.maxMessageBytes() ? batch : null;
    }

    private int storedSize(ByteBuffer batch) {
        TopicSettings.Compression codec = topic.compression();
        try {
            return codec.isProducers()
                    ? batch.remaining()
                    : Recompression.of(batch.duplicate(), codec.type(), codec.level())
                            .remaining();
        } catch (IOException refused) {
            return Integer.MAX_VALUE; // the topic's leader would refuse the batch too
        }
    }

    private boolean addIfRoom(Letter letter) {
        boolean hasRoom = count == 0 || builder.hasRoomFor(nowMs, letter.key(), letter.value(), letter.headers());
        if (hasRoom) {
            builder.append(nowMs, letter.key(), letter.value(), letter.headers());
            count++;
        }
        return hasRoom;
    }

    private boolean addWithoutCopy(DeadRecord dead, @Nullable String reason) {
        boolean isAdded =
                addIfRoom(new Letter(null, null, DeadLetterHeaders.of(group, source, dead, List.of(), reason)));
        if (isAdded && reason != null) {
            omittedCopies.add("the record at offset " + dead.offset() + " is " + reason);
        }
        return isAdded;
    }

    /** For each copy that is left out, the reason for operators. */
    List<String> omittedCopies() {
        return omittedCopies;
    }

    int count() {
        return count;
    }

    /** Ends the batch, which must have a record. */
    ByteBuffer build() {
        return compressed != null ? compressed : builder.build().slice();
    }
}
