package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import com.networknt.schema.serialization.NodeReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Checks records against a JSON Schema, in a limited number of steps. The library fetches nothing (rule R15). */
final class JsonValidator {
    private static final int STEPS_MAX = 1_000_000;

    /** A level of a record takes a few schemas, for its reference and its combinations. */
    private static final int DEPTH_MAX = 3 * JsonText.NESTING_MAX;

    /** Each failed branch of a combination keeps its errors. */
    private static final int STEPS_OF_ERROR = 20;

    private final TimedPatterns matches = new TimedPatterns();
    private final JsonPatterns patterns = new JsonPatterns();
    private final Schema schema;

    /** For the record that is being checked. */
    private long steps;

    JsonValidator(JsonDocuments documents) {
        documents.patterns().forEach(patterns::count);
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .regularExpressionFactory(this::compile)
                .formatAssertionsEnabled(false)
                .preloadSchema(false)
                .pathType(PathType.JSON_PATH)
                .locale(Locale.ENGLISH)
                .build();
        this.schema = SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_7,
                        registry -> registry.schemaRegistryConfig(config)
                                .schemaLoader(new OnlyReferences(documents))
                                .nodeReader(new ExactReader()))
                .getSchema(JsonDraft.forValidator(documents.root()).toString());
    }

    /** The library's own reader rounds numbers, and its nodes for 1 and 1.0 differ. */
    private static final class ExactReader implements NodeReader {
        @Override
        public JsonNode readTree(String text, InputFormat format) throws IOException {
            return ExactJson.parse(text).tree();
        }

        @Override
        public JsonNode readTree(InputStream text, InputFormat format) throws IOException {
            return readTree(new String(text.readAllBytes(), StandardCharsets.UTF_8), format);
        }
    }

    /** The library's own loader would also read the class path. */
    private static final class OnlyReferences extends SchemaLoader {
        private final JsonDocuments documents;

        OnlyReferences(JsonDocuments documents) {
            super(List.of(), List.of());
            this.documents = documents;
        }

        @Override
        public InputStreamSource getSchemaResource(AbsoluteIri iri) {
            String address = iri.toString();
            String text = documents
                    .documentAt(address)
                    .map(document -> JsonDraft.forValidator(document).toString())
                    .orElseThrow(() -> new UnfitRecordException(
                            "the schema needs '" + address + "', which is none of its references"));
            return () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Java's own patterns can take exponential time. */
    private RegularExpression compile(String pattern) {
        com.google.re2j.Pattern compiled = patterns.compileOnce(pattern);
        return text -> matches.find(compiled, text);
    }

    private void requireStepsLeft() {
        matches.requireTimeLeft();
        if (steps > STEPS_MAX) {
            throw new UnfitRecordException("checking it takes too many steps");
        }
    }

    void requireFit(ExactJson record) {
        steps = 0;
        matches.beginRecord(record.text().length());
        ExecutionContext context = new Counting(schema.createExecutionContext().getExecutionConfig());
        schema.validate(context, record.tree());
        requireStepsLeft();
        context.getErrors().stream().findFirst().ifPresent(error -> {
            String path = error.getInstanceLocation().toString().replaceFirst("^\\$\\.?", "");
            throw UnfitRecordException.at(path, "does not fit: " + error.getMessage());
        });
    }

    private final class Counting extends ExecutionContext {
        Counting(ExecutionConfig config) {
            super(config);
        }

        /** The library calls this for each keyword that it evaluates. */
        @Override
        public void evaluationPathAddLast(String keyword) {
            steps++;
            requireStepsLeft();
            if (getEvaluationSchema().size() > DEPTH_MAX) {
                throw new UnfitRecordException("checking it takes too many steps, or is nested too deep");
            }
            super.evaluationPathAddLast(keyword);
        }

        @Override
        public void addError(com.networknt.schema.Error error) {
            // The library would log an exception from here, so the next keyword throws it.
            steps += STEPS_OF_ERROR;
            super.addError(error);
        }
    }
}
