package barnabas.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.schema.SchemaError;
import barnabas.schema.SchemaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Encodes keys or values from JSON, with the latest schema of a subject, as Confluent's serializers do. Used by one thread at a time. */
public final class RecordEncoder {
    private final int id;
    private final RecordCodec codec;
    private final @Nullable String message;

    /**
     * Blocks while it reads the schema, and throws a {@link SchemaRefusal} if it cannot.
     *
     * @param message for Protobuf the name of the message, or null for the first one
     */
    public RecordEncoder(SchemaSource source, String subject, @Nullable String message, RecordDecoder.Limits limits) {
        SchemaSource.Latest latest = source.latestOf(subject);
        if (message != null && latest.schema().type() != SchemaType.PROTOBUF) {
            throw SchemaError.BAD_REQUEST.because("Only Protobuf has messages, and the subject '" + subject
                    + "' has the type " + latest.schema().type() + ".");
        }
        this.id = latest.id();
        this.codec = ParsedSchema.of(source.resolve(latest.schema(), limits.schemaBytes()))
                .codec();
        this.message = message;
    }

    /** Throws an {@link UnfitRecordException} that names the field. */
    public byte[] encode(byte[] json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            bytes.write(SchemaPrefix.withId(id));
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
            codec.encode(
                    ExactJson.parse(text.startsWith("\uFEFF") ? text.substring(1) : text)
                            .requireUnicode(),
                    message,
                    bytes);
            return bytes.toByteArray();
        } catch (IOException | RuntimeException unfit) {
            throw UnfitRecordException.of(unfit);
        }
    }
}
