package barnabas.format;

import barnabas.schema.Analysis;
import java.util.stream.Stream;

/** A schema in one of the formats, with all that it refers to. Each method can throw a {@link barnabas.schema.SchemaRefusal}. */
sealed interface ParsedSchema permits AvroSchema, JsonSchema {
    /** Accepts what other registries have accepted, as far as it can be compared. */
    static ParsedSchema of(Analysis.Resolved resolved) {
        return switch (resolved.schema().type()) {
            case AVRO -> AvroSchema.parse(resolved);
            case JSON -> JsonSchema.parse(resolved);
        };
    }

    /** Throws for what the format's specification forbids, and some clients could not parse. */
    void requireValid();

    /** Rule R11. */
    String canonicalText();

    /** Rule R12. */
    ParsedSchema inNormalForm();

    /** About how much work it is to parse this schema, and to compare it with another one (rule R17). */
    long weight();

    /** Rule R16: why a consumer with this schema cannot read the records of a writer in the same format. Empty if it can. */
    Stream<String> whyCannotRead(ParsedSchema writer);
}
