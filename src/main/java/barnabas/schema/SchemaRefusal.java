package barnabas.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Ends a request to the registry with an error. */
public final class SchemaRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Messages quote schemas, whose names can have any length. */
    private static final int SENTENCE_CHARS_MAX = 4000;

    private final SchemaError error;

    SchemaRefusal(SchemaError error, String sentence) {
        super(shorten(sentence), null, false, false);
        this.error = error;
    }

    /** Cuts off a long text, and replaces what cannot be encoded in UTF-8. */
    public static String shorten(String sentence) {
        String shown =
                sentence.length() <= SENTENCE_CHARS_MAX ? sentence : sentence.substring(0, SENTENCE_CHARS_MAX) + "…";
        return new String(shown.getBytes(UTF_8), UTF_8);
    }

    public SchemaError error() {
        return error;
    }

    public SchemaResponse.Refused response() {
        return new SchemaResponse.Refused(error, String.valueOf(getMessage()));
    }
}
