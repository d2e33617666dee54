package barnabas.broker.queue;

import barnabas.broker.queue.RecordCopies.Copy;
import barnabas.config.TopicSettings;
import barnabas.model.PartitionId;
import barnabas.queue.DeadRecord;
import barnabas.records.BatchBuilder;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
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

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Letter(byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {}

    private final String group;
    private final PartitionId source;
    private final int bytesMax;
    private final long nowMs;
    private final BatchBuilder builder;
    private int count;

    /** {@code topic} are the settings of the dead-letter topic. */
    DeadLetterBatch(String group, PartitionId source, TopicSettings topic, long nowMs) {
        this.group = group;
        this.source = source;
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
            Letter letter = copy instanceof Copy.Found found
                    ? withCopy(dead, found.record())
                    : withoutCopy(dead, copy instanceof Copy.Omitted omitted ? omitted.reason() : null);
            if (count > 0 && !builder.hasRoomFor(nowMs, letter.key(), letter.value(), letter.headers())) {
                break;
            }
            builder.append(nowMs, letter.key(), letter.value(), letter.headers());
            count++;
            if (copies != null && copies.bytesRead() >= READ_BYTES_MAX) {
                break;
            }
        }
        return Errors.NONE;
    }

    private Letter withCopy(DeadRecord dead, LogRecord record) {
        Letter letter = new Letter(
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                DeadLetterHeaders.of(group, source, dead, record.headers(), null));
        boolean fits = letter.headers().length <= RecordBatches.HEADERS_MAX
                && BatchBuilder.sizeAtMost(letter.key(), letter.value(), letter.headers()) <= bytesMax;
        return fits ? letter : withoutCopy(dead, "too large");
    }

    private Letter withoutCopy(DeadRecord dead, @Nullable String reason) {
        return new Letter(null, null, DeadLetterHeaders.of(group, source, dead, List.of(), reason));
    }

    int count() {
        return count;
    }

    /** Ends the batch, which must have a record. */
    ByteBuffer build() {
        return builder.build().slice();
    }
}
