package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** A parsed Avro schema. Its limits are checked BEFORE Avro's library sees it (rule R17). */
final class AvroSchema implements ParsedSchema {
    private final String text;
    private final long weight;
    private final List<String> dependencies;
    private final Schema root;
    private final boolean hasEnum;

    /** The named types that the dependencies define. */
    private final List<Schema> referenced;

    private AvroSchema(String text, List<String> dependencies, long weight) {
        this.text = text;
        this.weight = weight;
        this.dependencies = dependencies;
        Schema.Parser parser = parserWithDependencies();
        this.referenced = List.copyOf(parser.getTypes().values());
        this.root = call(() -> parser.parse(text));
        this.hasEnum = parser.getTypes().values().stream().anyMatch(type -> type.getType() == Schema.Type.ENUM);
    }

    /** Accepts any names and defaults, as other registries have. Throws a {@link SchemaRefusal}. */
    static AvroSchema parse(Analysis.Resolved resolved) {
        String text = resolved.schema().text();
        List<String> dependencies = resolved.dependencies().stream()
                .map(dependency -> dependency.schema().text())
                .distinct()
                .toList();
        return new AvroSchema(text, dependencies, AvroWeight.requireWithinLimits(text, dependencies));
    }

    private Schema.Parser parserWithDependencies() {
        // Avro's check of a default can take exponential time, so AvroDefaults makes it.
        Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
        dependencies.forEach(dependency -> call(() -> parser.parse(dependency)));
        return parser;
    }

    /** Avro reports faults of a schema with many kinds of exceptions, even with {@link NullPointerException}. */
    private static <T> T call(Supplier<T> library) {
        try {
            return library.get();
        } catch (RuntimeException invalid) {
            String cause = Objects.requireNonNullElse(invalid.getMessage(), invalid.toString());
            throw SchemaError.INVALID_SCHEMA.because("The Avro schema is invalid: " + cause);
        }
    }

    @Override
    public List<String> validate() {
        Schema.Parser strict = new Schema.Parser(NameValidator.UTF_VALIDATOR).setValidateDefaults(false);
        call(() -> strict.addTypes(referenced).parse(text));
        new AvroDefaults().requireValid(AvroFields.of(root, referenced));
        return List.of();
    }

    /** Rule R11: the text as Avro prints it, with the types of the dependencies left as names. */
    @SuppressWarnings("deprecation") // Avro has no other way to print references.
    @Override
    public String canonicalText() {
        return call(() -> root.toString(referenced, false));
    }

    /** Rule R12: the same schema, with its further properties in their alphabetical order. */
    @Override
    public AvroSchema inNormalForm() {
        return new AvroSchema(JsonText.sorted(JsonText.parse(text)), dependencies, weight);
    }

    @Override
    public String textWithReferences() {
        return JsonText.sorted(JsonText.parse(call(root::toString)));
    }

    @Override
    public long weight() {
        return weight;
    }

    @Override
    public Stream<String> whyCannotRead(ParsedSchema writer) {
        AvroSchema written = (AvroSchema) writer;
        return Stream.<Supplier<Stream<String>>>of(
                        () -> new AvroIncompatibilities(root).with(written.withoutSymbols()),
                        () -> AvroChangedValues.between(root, written.root))
                .flatMap(Supplier::get);
    }

    /** The library would search a list for each symbol of a writer's enum, so {@link AvroChangedValues} compares the symbols. */
    private Schema withoutSymbols() {
        return hasEnum
                ? new AvroSchema(
                                withoutSymbols(text),
                                dependencies.stream()
                                        .map(AvroSchema::withoutSymbols)
                                        .toList(),
                                weight)
                        .root
                : root;
    }

    private static String withoutSymbols(String text) {
        JsonNode tree = JsonText.parse(text);
        tree.findParents("symbols").stream()
                .filter(type -> type.path("type").asText().equals("enum"))
                .forEach(type ->
                        ((ObjectNode) type).<ObjectNode>without("default").putArray("symbols"));
        return tree.toString();
    }

    @Override
    public RecordCodec codec() {
        return new AvroCodec(root);
    }
}
