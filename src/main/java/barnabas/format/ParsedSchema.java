package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import java.util.List;
import java.util.stream.Stream;

/** A schema in one of the formats, with all that it refers to. Each method can throw a {@link barnabas.schema.SchemaRefusal}. */
sealed interface ParsedSchema permits AvroSchema, JsonSchema, ProtobufSchema {
    /** Accepts what other registries have accepted, as far as it can be compared. */
    static ParsedSchema of(Analysis.Resolved resolved) {
        return switch (resolved.schema().type()) {
            case AVRO -> AvroSchema.parse(resolved);
            case JSON -> new JsonSchema(resolved);
            case PROTOBUF -> new ProtobufSchema(resolved);
        };
    }

    /**
     * Throws for what the format's specification forbids, and some clients could not parse. Returns a warning for each part
     * that is valid, but with which Barnabas cannot write a record.
     */
    List<String> validate();

    /** Rule R11. */
    String canonicalText();

    /** Rule R12. */
    ParsedSchema inNormalForm();

    /** Is equal for schemas with the same normal form. */
    default String normalText() {
        return JsonText.sorted(JsonText.parse(canonicalText()));
    }

    /** The same, with the referenced types written out where the format allows that. */
    default String textWithReferences() {
        return normalText();
    }

    /** What the registry stores for this schema, which is in the wanted form already. */
    default Schema toStore(Schema sent, Analysis.Form form) {
        return form == Analysis.Form.AS_SENT ? sent : sent.withText(canonicalText());
    }

    /** About how much work it is to parse this schema, and to compare it with another one (rule R17). */
    long weight();

    /** Rule R16: why a consumer with this schema cannot read the records of a writer in the same format. Empty if it can. */
    Stream<String> whyCannotRead(ParsedSchema writer);

    RecordCodec codec();
}
