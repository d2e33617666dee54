package barnabas.format;

import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads JSON that a user has sent, within the limits of rule R17. */
public final class JsonText {
    static final int NESTING_MAX = 100;

    /** Each token becomes an object on the heap. A schema of the largest size has fewer. */
    private static final int TOKENS_MAX = 250_000;

    /** Arithmetic would write out all the zeros of a number. */
    private static final int EXPONENT_MAX = 1000;

    static final String HUGE_EXPONENT = "with an exponent beyond " + EXPONENT_MAX;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(NESTING_MAX)
                            .maxTokenCount(TOKENS_MAX)
                            .build())
                    // The table of names would keep the keys of all users' schemas.
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .build())
            .nodeFactory(new SmallObjects())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // The bounds of a JSON Schema must not be rounded.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .build();

    /** Most objects of a schema have one or two keys. With room for twelve, a large schema keeps a small heap collecting. */
    private static final class SmallObjects extends JsonNodeFactory {
        private static final long serialVersionUID = 1L;

        @Override
        public ObjectNode objectNode() {
            return new ObjectNode(this, LinkedHashMap.newLinkedHashMap(1));
        }
    }

    private JsonText() {}

    /** Throws a {@link barnabas.schema.SchemaRefusal} that says what is wrong, and where. */
    static JsonNode parse(String text) {
        try {
            JsonNode tree = MAPPER.readTree(text);
            if (tree.isMissingNode()) {
                throw SchemaError.INVALID_SCHEMA.because("The schema is empty.");
            }
            if (hasHugeExponent(tree)) {
                throw SchemaError.TOO_LARGE.because("The schema has a number " + HUGE_EXPONENT + ".");
            }
            return tree;
        } catch (StreamConstraintsException beyondLimit) {
            throw SchemaError.TOO_LARGE.because("The schema is beyond a limit: " + limitOf(beyondLimit) + ".");
        } catch (JsonProcessingException invalid) {
            throw SchemaError.INVALID_SCHEMA.because("The schema is not JSON: " + describe(invalid));
        }
    }

    static ObjectReader reader() {
        return MAPPER.reader();
    }

    static boolean hasHugeExponent(JsonNode value) {
        for (JsonNode inner : value) {
            if (hasHugeExponent(inner)) {
                return true;
            }
        }
        return value.isBigDecimal() && Math.abs((long) value.decimalValue().scale()) > EXPONENT_MAX;
    }

    /** Throws if texts that are held at the same time have more tokens than one may have. */
    static void requireFewTokens(List<String> texts) {
        if (texts.size() == 1) {
            return; // Parsing checks a single text.
        }
        long tokens = 0;
        for (String text : texts) {
            try (JsonParser parser = MAPPER.createParser(text)) {
                while (parser.nextToken() != null) {
                    tokens++;
                }
            } catch (IOException invalid) {
                return; // Parsing reports this.
            }
            if (tokens > TOKENS_MAX) {
                throw SchemaError.TOO_LARGE.because(
                        "With all that it refers to, the schema has more than " + TOKENS_MAX + " tokens of JSON.");
            }
        }
    }

    /** Jackson's message without the name of its method. */
    public static String limitOf(StreamConstraintsException beyondLimit) {
        return beyondLimit.getOriginalMessage().replaceFirst(", from `.*`", "");
    }

    /** The fault and its place, as the end of a sentence. */
    public static String describe(JsonProcessingException invalid) {
        JsonLocation at = invalid.getLocation();
        String fault =
                invalid.getOriginalMessage().replaceFirst("(?s) \\((start marker|for \\w+ starting|bound as).*", "");
        return fault + (at == null ? "." : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ").");
    }

    /** The properties in a schema's metadata. */
    public static Map<String, String> propertiesOf(Schema schema) {
        return schema.metadata() == null
                ? Map.of()
                : parse(schema.metadata())
                        .path("properties")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().asText()));
    }

    /** Without white space, and with the keys of all objects in their alphabetical order. */
    public static String sorted(JsonNode tree) {
        try {
            return MAPPER.writeValueAsString(tree);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
