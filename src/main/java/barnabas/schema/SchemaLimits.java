package barnabas.schema;

import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The limits of rule R17 that no setting changes. */
public final class SchemaLimits {
    public static final int SUBJECT_BYTES_MAX = 512;
    public static final int SCHEMA_BYTES_MAX = 1 << 20;
    public static final int REFERENCED_SCHEMAS_MAX = 100;
    static final int REFERENCED_BYTES_MAX = 4 << 20;
    static final int VERSIONS_MAX = 100_000;

    /** The keys and values of one change. The topic takes batches of twice the largest schema. */
    static final int CHANGE_BYTES_MAX = 3 * SCHEMA_BYTES_MAX / 2;

    /** The earlier versions of one comparison, and the schemas that each of them refers to. */
    static final int COMPARED_SCHEMAS_MAX = 50_000;

    private SchemaLimits() {}

    public static SchemaRefusal tooMuchToCompare() {
        return SchemaError.TOO_LARGE.because(
                "The subject's versions are too many or too large to compare a schema with all of"
                        + " them: soft-delete old versions, or choose a level that is not transitive.");
    }

    /** Throws if a schema is too large, or cannot be stored unchanged. */
    public static void requireStorable(Schema schema) {
        Stream<@Nullable String> texts = Stream.concat(
                Stream.of(schema.text(), schema.metadata()),
                schema.references().stream().map(SchemaReference::name));
        if (!texts.filter(Objects::nonNull).allMatch(SchemaLimits::isUnicode)) {
            throw SchemaError.INVALID_SCHEMA.because("The schema contains half of a Unicode surrogate pair.");
        }
        if (schema.bytes() > SCHEMA_BYTES_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "The schema has " + schema.bytes() + " bytes, and the limit is " + SCHEMA_BYTES_MAX + ".");
        }
    }

    /** Throws unless a subject can have this name. */
    public static void requireValidSubject(String subject) {
        if (subject.isEmpty() || !isUnicode(subject) || subject.chars().anyMatch(Character::isISOControl)) {
            throw SchemaError.INVALID_SUBJECT.because(
                    "A subject needs a name of Unicode text without control characters.");
        }
        if (Utils.utf8Length(subject) > SUBJECT_BYTES_MAX) {
            throw SchemaError.INVALID_SUBJECT.because(
                    "The name of a subject can have " + SUBJECT_BYTES_MAX + " bytes at most.");
        }
        if (subject.startsWith(":.")) {
            throw SchemaError.INVALID_SUBJECT.because(
                    "The subject '" + subject + "' is in a context, and this registry has no contexts.");
        }
    }

    public static boolean isUnicode(String text) {
        for (int at = 0; at < text.length(); at++) {
            // A whole pair is one code point above these, and takes two places.
            if (Character.isSurrogate(text.charAt(at)) && !Character.isSupplementaryCodePoint(text.codePointAt(at++))) {
                return false;
            }
        }
        return true;
    }
}
