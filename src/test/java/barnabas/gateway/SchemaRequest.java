package barnabas.gateway;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.NullableSchema;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.protocol.types.Type.DocumentedType;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Writes a request of any API, as Kafka's message schemas describe it. Unlike the classes of kafka-clients, it also
 * writes what is not allowed.
 */
public final class SchemaRequest {
    private static final int BYTES_MAX = 1 << 20;

    /** Decides what the fields contain. */
    public interface Values {
        /** The number of elements of an array; -1 for null, even if that is not allowed. */
        int count(String field);

        long number(String field);

        /** A text or bytes; null for null, even if that is not allowed. */
        byte[] bytes(String field);
    }

    private final Values values;
    private final ByteBuffer buffer = ByteBuffer.allocate(BYTES_MAX);

    private SchemaRequest(Values values) {
        this.values = values;
    }

    /** The request with its length. */
    public static byte[] frame(ApiKeys api, short version, int correlationId, Values values) {
        SchemaRequest request = new SchemaRequest(values);
        short headerVersion = api.requestHeaderVersion(version);
        request.buffer.putShort(api.id).putShort(version).putInt(correlationId);
        if (headerVersion > 0) {
            byte[] clientId = "generated".getBytes(StandardCharsets.UTF_8);
            request.buffer.putShort((short) clientId.length).put(clientId);
        }
        if (headerVersion > 1) {
            request.buffer.put((byte) 0); // tagged fields
        }
        request.write("", api.messageType.requestSchemas()[version]);
        return RawClient.framed(request.buffer.flip());
    }

    private void write(String field, Type type) {
        if (type instanceof Schema schema) {
            if (schema instanceof NullableSchema) {
                buffer.put((byte) 1);
            }
            for (BoundField inner : schema.fields()) {
                write(inner.def.name, inner.def.type);
            }
        } else if (type instanceof TaggedFields tagged) {
            writeTagged(tagged);
        } else if (type.isArray()) {
            int count = values.count(field);
            if (type instanceof CompactArrayOf) {
                ByteUtils.writeUnsignedVarint(count + 1, buffer);
            } else {
                buffer.putInt(count);
            }
            for (int i = 0; i < count; i++) {
                write(field, type.arrayElementType().orElseThrow());
            }
        } else {
            writeSimple(field, ((DocumentedType) type).typeName());
        }
    }

    private void writeTagged(TaggedFields tagged) {
        Map<Integer, Field> fields = new TreeMap<>(tagged.fields());
        ByteUtils.writeUnsignedVarint(fields.size(), buffer);
        fields.forEach((tag, field) -> {
            SchemaRequest content = new SchemaRequest(values);
            content.write(field.name, field.type);
            content.buffer.flip();
            ByteUtils.writeUnsignedVarint(tag, buffer);
            ByteUtils.writeUnsignedVarint(content.buffer.remaining(), buffer);
            buffer.put(content.buffer);
        });
    }

    private void writeSimple(String field, String type) {
        switch (type) {
            case "BOOLEAN" -> buffer.put((byte) (values.number(field) & 1));
            case "INT8" -> buffer.put((byte) values.number(field));
            case "INT16", "UINT16" -> buffer.putShort((short) values.number(field));
            case "INT32", "UINT32" -> buffer.putInt((int) values.number(field));
            case "INT64", "FLOAT64" -> buffer.putLong(values.number(field));
            case "UUID" -> buffer.putLong(values.number(field)).putLong(values.number(field));
            default -> writeBytes(type, values.bytes(field));
        }
    }

    private void writeBytes(String type, byte[] bytes) {
        int length = bytes == null ? -1 : bytes.length;
        if (type.startsWith("COMPACT")) {
            ByteUtils.writeUnsignedVarint(length + 1, buffer);
        } else if (type.endsWith("STRING")) {
            buffer.putShort((short) length);
        } else if (type.endsWith("BYTES") || type.endsWith("RECORDS")) {
            buffer.putInt(length);
        } else {
            throw new IllegalArgumentException("type=" + type);
        }
        if (bytes != null) {
            buffer.put(bytes);
        }
    }
}
