package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a schema in a version with other digests, as Confluent's registry does (rule R11). A generated Java class has its
 * references written out, and no client sends the number of the version as metadata.
 */
record Lookalikes(Schema sent, ParsedSchema parsed) {
    /** The number of the first of these versions that has the schema; null if none has, as far as the limit of steps allows. */
    @Nullable Integer findSame(List<Analysis.Earlier> versions) {
        String text = versions.isEmpty() ? "" : parsed.textWithReferences();
        long steps = 0;
        for (Analysis.Earlier version : versions) {
            Schema stored = version.schema().schema();
            boolean hasFittingReferences = stored.references().equals(sent.references())
                    || (sent.type() == SchemaType.AVRO && sent.references().isEmpty());
            if (steps <= SchemaAnalyser.STEPS_MAX && hasFittingReferences && hasSameMetadata(stored)) {
                if (stored.text().equals(sent.text()) && stored.references().equals(sent.references())) {
                    return version.number(); // also if the release that has stored it has understood less of the text
                }
                try {
                    ParsedSchema other = ParsedSchema.of(version.schema());
                    steps += SchemaAnalyser.stepsToParse(version, other);
                    if (other.textWithReferences().equals(text)) {
                        return version.number();
                    }
                } catch (SchemaRefusal unreadable) {
                    // The sent schema was parsed, so it is another one.
                }
            }
        }
        return null;
    }

    private boolean hasSameMetadata(Schema stored) {
        if (stored.metadata() == null || stored.metadata().equals(sent.metadata())) {
            return Objects.equals(stored.metadata(), sent.metadata());
        }
        ObjectNode metadata = (ObjectNode) JsonText.parse(stored.metadata());
        if (metadata.get("properties") instanceof ObjectNode properties) {
            properties.remove(Schema.VERSION_PROPERTY);
            metadata.removeIf(value -> value.isObject() && value.isEmpty());
        }
        return JsonText.sorted(metadata).equals(Objects.requireNonNullElse(sent.metadata(), "{}"));
    }
}
