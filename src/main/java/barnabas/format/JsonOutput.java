package barnabas.format;

import barnabas.schema.SchemaLimits;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;

/** Writes the JSON of a decoded record, and ends the decoding at the limits of rule R21. */
final class JsonOutput {
    static final String TOO_DEEP = "it is nested more than " + JsonText.NESTING_MAX + " deep";

    static final String MORE_FOLLOWS = "more follows after its JSON";

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(JsonText.NESTING_MAX)
                    .build())
            // The table of names would keep the keys of all users' records.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private JsonOutput() {}

    static LimitedText text(int charsMax) {
        return new LimitedText(chars -> {
            if (chars > charsMax) {
                throw new UnfitRecordException("its JSON has more than " + charsMax + " characters");
            }
        });
    }

    static JsonGenerator generator(Writer target) throws IOException {
        return JSON.createGenerator(target);
    }

    static void copy(Reader source, JsonGenerator target) throws IOException {
        copy(JSON.createParser(source), target);
    }

    /** Leaves out white space and needless escapes. Numbers stay as they are written. */
    static void copy(JsonParser parser, JsonGenerator target) throws IOException {
        try (parser) {
            do {
                if (parser.nextToken() == null) {
                    throw new UnfitRecordException(RecordCodec.TOO_SHORT);
                } else if (parser.currentToken().isNumeric()) {
                    target.writeNumber(parser.getText());
                } else {
                    requireUnicode(parser);
                    target.copyCurrentEvent(parser);
                }
            } while (!parser.getParsingContext().inRoot());
            if (parser.nextToken() != null) {
                throw new UnfitRecordException(MORE_FOLLOWS);
            }
        }
    }

    /** JSON can spell half of a surrogate pair, which UTF-8 cannot carry. */
    static void requireUnicode(JsonParser parser) throws IOException {
        if (!SchemaLimits.isUnicode(parser.getText())) {
            boolean isName = parser.hasToken(JsonToken.FIELD_NAME);
            throw FieldPath.of(isName ? parser.getParsingContext().getParent() : parser.getParsingContext())
                    .fault("has half of a Unicode surrogate pair");
        }
    }
}
