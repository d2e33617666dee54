package barnabas.format;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Converts Avro records. Their JSON is for people, so it differs from Avro's own: a union names its branch only if it has
 * several besides null, and {@link AvroLogicalTypes} are readable. As with Confluent's serializers, a record of the
 * type {@code bytes} has no length.
 */
record AvroCodec(Schema schema) implements RecordCodec {
    @Override
    public void decode(ByteBuffer indexes, ByteBuffer payload, JsonGenerator json) throws IOException {
        new AvroToJson(payload, json).convertAll(schema);
    }

    @Override
    public void encode(ExactJson json, @Nullable String message, OutputStream bytes) throws IOException {
        bytes.write(new JsonToAvro().convert(json.tree(), schema));
    }

    /** Whether the JSON of a union has the form {@code {"branch": value}}. */
    static boolean namesItsBranch(Schema union) {
        return union.getTypes().size() > (union.getIndexNamed("null") == null ? 1 : 2);
    }
}
