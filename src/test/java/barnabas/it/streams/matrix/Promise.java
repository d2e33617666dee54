package barnabas.it.streams.matrix;

/** What a source promises about the records of a group, across all of its members and their restarts. */
enum Promise {
    /** Nothing is committed. Each member begins at the first record, and skips none. */
    FROM_THE_START,
    /** Nothing is committed. Each member begins where the application says, and skips no record. */
    FROM_STORED_OFFSETS,
    AT_MOST_ONCE,
    AT_LEAST_ONCE,
    /** A record may be processed again, but a reader of committed records sees its result once. */
    EXACTLY_ONCE;

    boolean commits() {
        return this != FROM_THE_START && this != FROM_STORED_OFFSETS;
    }
}
