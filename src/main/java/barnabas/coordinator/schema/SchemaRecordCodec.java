package barnabas.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.records.LogRecord;
import barnabas.schema.SchemaRecord;
import barnabas.schema.StoredSchema;
import barnabas.schema.SubjectSettings;
import barnabas.schema.Version;
import barnabas.schema.VersionKey;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of {@code __barnabas_schemas} (rule R3). A key is text, and a value is CBOR with the names
 * of the components, so these names never change. A record without a value deletes its key.
 *
 * <pre>
 * schema/ID               StoredSchema
 * version/NUMBER/SUBJECT  Version
 * settings/SUBJECT        SubjectSettings; the subject is empty for the global ones
 * highest-id              a number
 * </pre>
 */
final class SchemaRecordCodec {
    private static final String SCHEMA = "schema/";
    private static final String VERSION = "version/";
    private static final String SETTINGS = "settings/";
    private static final String HIGHEST_ID = "highest-id";

    private static final ObjectMapper CBOR = CBORMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private SchemaRecordCodec() {}

    static LogRecord encode(SchemaRecord record, long timestamp) {
        return switch (record) {
            case SchemaRecord.OfSchema schema -> encode(timestamp, SCHEMA + schema.id(), schema.stored());
            case SchemaRecord.OfVersion version ->
                encode(
                        timestamp,
                        VERSION + version.key().number() + "/" + version.key().subject(),
                        version.version());
            case SchemaRecord.OfSettings settings ->
                encode(timestamp, SETTINGS + settings.subject(), settings.settings());
            case SchemaRecord.HighestId highest -> encode(timestamp, HIGHEST_ID, highest.id());
        };
    }

    private static LogRecord encode(long timestamp, String key, @Nullable Object value) {
        try {
            return LogRecord.of(
                    timestamp,
                    ByteBuffer.wrap(key.getBytes(UTF_8)),
                    value == null ? null : ByteBuffer.wrap(CBOR.writeValueAsBytes(value)));
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** Null for a key that this version does not know. */
    static @Nullable SchemaRecord decode(LogRecord record) {
        String key = record.key() == null
                ? ""
                : UTF_8.decode(record.key().duplicate()).toString();
        if (key.startsWith(SCHEMA)) {
            return new SchemaRecord.OfSchema(
                    Integer.parseInt(key.substring(SCHEMA.length())), value(record, StoredSchema.class));
        } else if (key.startsWith(VERSION)) {
            String[] numberAndSubject = key.substring(VERSION.length()).split("/", 2);
            return new SchemaRecord.OfVersion(
                    new VersionKey(numberAndSubject[1], Integer.parseInt(numberAndSubject[0])),
                    value(record, Version.class));
        } else if (key.startsWith(SETTINGS)) {
            return new SchemaRecord.OfSettings(key.substring(SETTINGS.length()), value(record, SubjectSettings.class));
        } else if (key.equals(HIGHEST_ID)) {
            return new SchemaRecord.HighestId(Objects.requireNonNull(value(record, Integer.class)));
        }
        return null;
    }

    private static <T> @Nullable T value(LogRecord record, Class<T> type) {
        try {
            return record.value() == null
                    ? null
                    : CBOR.readValue(
                            new ByteBufferBackedInputStream(record.value().duplicate()), type);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(
                    "record offset=" + record.offset() + " of the schemas cannot be read", unreadable);
        }
    }
}
