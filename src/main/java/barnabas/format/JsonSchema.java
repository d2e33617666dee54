package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.SchemaRefusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A JSON Schema, of any draft from 4 to 2020-12. A tree takes up to 20 times the memory of its text, so each step parses its own,
 * and only that of comparisons is kept (rule R17).
 */
final class JsonSchema implements ParsedSchema {
    private final Analysis.Resolved resolved;
    private final JsonDocuments constraints;

    JsonSchema(Analysis.Resolved resolved) {
        this.resolved = resolved;
        this.constraints = JsonDocuments.onlyConstraints(resolved);
    }

    /** Other libraries know more patterns than RE2, and clients check their own records. So those are accepted. */
    @Override
    public List<String> validate() {
        JsonDocuments documents = JsonDocuments.of(resolved);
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
        return JsonText.parse(resolved.schema().text()).toString();
    }

    @Override
    public String normalText() {
        return JsonText.sorted(JsonText.parse(resolved.schema().text()));
    }

    @Override
    public JsonSchema inNormalForm() {
        return new JsonSchema(new Analysis.Resolved(resolved.schema().withText(normalText()), resolved.dependencies()));
    }

    @Override
    public long weight() {
        return constraints.schemaCount();
    }

    @Override
    public Stream<String> whyCannotRead(ParsedSchema writer) {
        JsonSchema written = (JsonSchema) writer;
        boolean hasSameConstraints = resolved.dependencies().equals(written.resolved.dependencies())
                && constraints.root().equals(written.constraints.root());
        return hasSameConstraints
                ? Stream.empty()
                : new JsonComparison(constraints, written.constraints).firstCause().stream();
    }

    @Override
    public RecordCodec codec() {
        return new JsonCodec(resolved);
    }
}
