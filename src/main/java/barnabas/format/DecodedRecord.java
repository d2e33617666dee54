package barnabas.format;

import barnabas.schema.SchemaId;
import org.jspecify.annotations.Nullable;

/** The readable forms of a record's key and value. Each is null if it names no schema. */
public record DecodedRecord(@Nullable Part key, @Nullable Part value) {
    public static final DecodedRecord NONE = new DecodedRecord(null, null);

    /** Has either its JSON, or a sentence that says why it cannot be decoded. */
    public record Part(
            SchemaId schema,
            @Nullable String json,
            @Nullable String failure) {}
}
