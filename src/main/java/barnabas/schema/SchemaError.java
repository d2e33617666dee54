package barnabas.schema;

/** The errors of the registry, with the codes that Confluent's clients know (rule R7). */
public enum SchemaError {
    BAD_REQUEST(400),
    NOT_PERMITTED(40301),
    UNKNOWN_PATH(404),
    UNKNOWN_SUBJECT(40401),
    UNKNOWN_VERSION(40402),
    UNKNOWN_SCHEMA(40403),
    SUBJECT_IS_DELETED(40404),
    SUBJECT_IS_NOT_DELETED(40405),
    VERSION_IS_DELETED(40406),
    VERSION_IS_NOT_DELETED(40407),
    SUBJECT_HAS_NO_LEVEL(40408),
    SUBJECT_HAS_NO_MODE(40409),
    WRONG_METHOD(405),
    INCOMPATIBLE(409),
    WRONG_MEDIA_TYPE(415),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_LEVEL(42203),
    INVALID_MODE(42204),
    FORBIDDEN_BY_MODE(42205),
    IS_REFERENCED(42206),
    INVALID_SUBJECT(42208),
    TOO_LARGE(42209),
    HAS_RULES(42210),
    TOO_MANY_REQUESTS(429),
    INTERNAL(50001),
    UNAVAILABLE(503);

    private final int code;

    SchemaError(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The HTTP status, which is the first three digits of the code. */
    public int status() {
        return code < 1000 ? code : code / 100;
    }

    /** This error with a sentence that names its cause, for people. */
    public SchemaRefusal because(String sentence) {
        return new SchemaRefusal(this, sentence);
    }
}
