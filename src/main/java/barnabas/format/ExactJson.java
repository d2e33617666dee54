package barnabas.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** JSON whose values must stay as they are. Its numbers are {@link WrittenNumber}s, and it repeats no key. */
record ExactJson(String text, JsonNode tree) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Throws an {@link UnfitRecordException} or one of Jackson's, also at the limits of {@link JsonText}. */
    static ExactJson parse(String text) throws IOException {
        try (JsonParser parser = parserOf(text)) {
            if (parser.nextToken() == null) {
                throw new UnfitRecordException("it is empty, and has to be JSON");
            }
            JsonNode tree = read(parser);
            if (parser.nextToken() != null) {
                throw new UnfitRecordException(JsonOutput.MORE_FOLLOWS);
            }
            return new ExactJson(text, tree);
        }
    }

    ExactJson requireUnicode() throws IOException {
        try (JsonParser parser = parser()) {
            while (parser.nextToken() != null) {
                JsonOutput.requireUnicode(parser);
            }
        }
        return this;
    }

    JsonParser parser() throws IOException {
        return parserOf(text);
    }

    private static JsonParser parserOf(String text) throws IOException {
        return JsonText.reader()
                .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .createParser(text);
    }

    private static JsonNode read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.set(name, read(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(parser));
                }
                yield array;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                WrittenNumber number = new WrittenNumber(parser.getDecimalValue(), parser.getText());
                if (JsonText.hasHugeExponent(number)) {
                    throw FieldPath.of(parser.getParsingContext()).fault("has a number " + JsonText.HUGE_EXPONENT);
                }
                yield number;
            }
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NULL -> NODES.nullNode();
            default -> NODES.booleanNode(parser.getBooleanValue());
        };
    }
}
