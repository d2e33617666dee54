package barnabas.it.streams.ordinary;

/** Whether a case outlasts the default timeouts, or timeouts that it has shortened. */
enum Durations {
    REAL,
    SHORTENED
}
