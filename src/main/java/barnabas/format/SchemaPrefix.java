package barnabas.format;

import barnabas.records.LogRecord;
import barnabas.schema.SchemaId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * How Confluent's serializers name the schema of a key or a value (rule R21).
 *
 * <pre>
 * in front of the payload:  0 | id (4 bytes)    | Protobuf's indexes of the message
 * or as a header:           the same, or
 *                           1 | GUID (16 bytes) | Protobuf's indexes of the message
 * </pre>
 *
 * @param indexes all that follows the id
 */
public record SchemaPrefix(SchemaId id, ByteBuffer indexes, ByteBuffer payload) {
    private static final byte WITH_ID = 0;
    private static final byte WITH_GUID = 1;

    /** Empty if the data name no schema. */
    static Optional<SchemaPrefix> of(byte[] data, @Nullable Header header) {
        boolean isInHeader = header != null && header.value() != null;
        ByteBuffer payload = ByteBuffer.wrap(data);
        ByteBuffer prefix = header != null && isInHeader ? ByteBuffer.wrap(header.value()) : payload;
        int kind = prefix.hasRemaining() ? prefix.get() : -1;
        if (kind == WITH_ID && prefix.remaining() >= Integer.BYTES) {
            int id = prefix.getInt();
            // Keys are often small numbers of eight bytes.
            return id > 0 ? Optional.of(new SchemaPrefix(new SchemaId.Numeric(id), prefix, payload)) : Optional.empty();
        } else if (kind == WITH_GUID && isInHeader && prefix.remaining() >= 2 * Long.BYTES) {
            return Optional.of(
                    new SchemaPrefix(new SchemaId.Guid(new UUID(prefix.getLong(), prefix.getLong())), prefix, payload));
        }
        return Optional.empty();
    }

    /** Passes on the numeric ids that a record names for its key and its value. */
    public static void forEachId(LogRecord record, IntConsumer ids) {
        idOf(record.key(), ids);
        idOf(record.value(), ids);
        for (Header header : record.headers()) {
            boolean hasId = header.key().equals(RecordDecoder.KEY_HEADER)
                    || header.key().equals(RecordDecoder.VALUE_HEADER);
            if (hasId && header.value() != null) {
                idOf(ByteBuffer.wrap(header.value()), ids);
            }
        }
    }

    private static void idOf(@Nullable ByteBuffer data, IntConsumer ids) {
        if (data != null && data.remaining() > Integer.BYTES && data.get(data.position()) == WITH_ID) {
            ids.accept(data.getInt(data.position() + 1));
        }
    }

    static byte[] withId(int id) {
        return ByteBuffer.allocate(1 + Integer.BYTES).put(WITH_ID).putInt(id).array();
    }
}
