package barnabas.format;

import barnabas.schema.Analysis;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parsed JSON Schema, of any draft from 4 to 2020-12. */
final class JsonSchema implements ParsedSchema {
    private final JsonDocuments documents;
    private @Nullable JsonDocuments constraints;

    private JsonSchema(JsonDocuments documents) {
        this.documents = documents;
    }

    static JsonSchema parse(Analysis.Resolved resolved) {
        return new JsonSchema(JsonDocuments.of(resolved.schema().text(), resolved.dependencies()));
    }

    @Override
    public void requireValid() {
        documents.patterns().forEach(new JsonPatterns()::count);
        documents.ownSchemas().forEach(schema -> {
            JsonKeywords.requireValid(schema);
            if (schema.path("$ref").isTextual()) {
                documents.targetOf(schema);
            }
        });
    }

    @Override
    public String canonicalText() {
        return documents.root().toString();
    }

    @Override
    public JsonSchema inNormalForm() {
        return new JsonSchema(documents.withRoot(JsonText.sorted(documents.root())));
    }

    @Override
    public long weight() {
        return documents.schemaCount();
    }

    @Override
    public Stream<String> whyCannotRead(ParsedSchema writer) {
        return new JsonComparison(constraints(), ((JsonSchema) writer).constraints()).firstCause().stream();
    }

    private JsonDocuments constraints() {
        if (constraints == null) {
            constraints = documents.withoutIgnoredKeywords();
        }
        return constraints;
    }

    @Override
    public RecordCodec codec() {
        return new JsonCodec(documents);
    }
}
