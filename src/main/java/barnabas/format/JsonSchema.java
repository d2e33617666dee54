package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.SchemaRefusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Schema, of any draft from 4 to 2020-12. A tree takes up to 20 times the memory of its text, so comparisons
 * reduce the one that was parsed, and do not copy it (rule R17).
 */
final class JsonSchema implements ParsedSchema {
    private final Analysis.Resolved resolved;

    // One of the two is null.
    private @Nullable JsonDocuments whole;
    private @Nullable JsonDocuments constraints;

    JsonSchema(Analysis.Resolved resolved) {
        this.resolved = resolved;
        this.whole = JsonDocuments.of(resolved);
    }

    private JsonDocuments whole() {
        return whole == null ? JsonDocuments.of(resolved) : whole;
    }

    private JsonDocuments constraints() {
        if (constraints == null) {
            constraints = whole().reduceToConstraints();
            whole = null;
        }
        return constraints;
    }

    /** Other libraries know more patterns than RE2, and clients check their own records. So those are accepted. */
    @Override
    public List<String> validate() {
        JsonDocuments documents = whole();
        documents.patterns().forEach(new JsonPatterns()::count);
        documents.ownSchemas().forEach(schema -> {
            JsonKeywords.requireValid(schema);
            if (schema.path("$ref").isTextual()) {
                documents.targetOf(schema);
            }
        });
        return documents.patterns().stream()
                .sorted()
                .flatMap(pattern -> whyUnusable(pattern).stream())
                .limit(SchemaAnalyser.INCOMPATIBILITIES_MAX)
                .toList();
    }

    private static Optional<String> whyUnusable(String pattern) {
        try {
            JsonPatterns.compile(pattern);
            return Optional.empty();
        } catch (SchemaRefusal unusable) {
            return Optional.of(
                    unusable.getMessage() + " The commands and the console cannot write a value that it has to check.");
        }
    }

    @Override
    public String canonicalText() {
        return whole().root().toString();
    }

    @Override
    public String normalText() {
        return JsonText.sorted(whole().root());
    }

    @Override
    public JsonSchema inNormalForm() {
        return new JsonSchema(new Analysis.Resolved(resolved.schema().withText(normalText()), resolved.dependencies()));
    }

    @Override
    public long weight() {
        return constraints().schemaCount();
    }

    @Override
    public Stream<String> whyCannotRead(ParsedSchema writer) {
        JsonSchema written = (JsonSchema) writer;
        boolean hasSameConstraints = resolved.dependencies().equals(written.resolved.dependencies())
                && constraints().root().equals(written.constraints().root());
        return hasSameConstraints
                ? Stream.empty()
                : new JsonComparison(constraints(), written.constraints()).firstCause().stream();
    }

    @Override
    public RecordCodec codec() {
        return new JsonCodec(resolved);
    }
}
