package barnabas.schema;

import java.util.List;

/** What becomes of a request next. A refusal is thrown as a {@link SchemaRefusal}. */
sealed interface Decision {
    record Respond(SchemaResponse response) implements Decision {}

    /** The request is decided again with the result of this analysis. */
    record Analyse(Analysis analysis) implements Decision {}

    /** The response is sent when the records are committed. */
    record Store(List<SchemaRecord> records, SchemaResponse response) implements Decision {}
}
