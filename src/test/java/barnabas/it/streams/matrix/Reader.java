package barnabas.it.streams.matrix;

/** The sources, and for partitioned ones, how the program runs their partitions. */
enum Reader {
    /** A source that is not Kafka's, and that completes by itself. */
    LIST(Promise.FROM_THE_START, Layout.ONE_SOURCE),
    PLAIN(Promise.FROM_THE_START, Layout.ONE_SOURCE),
    PLAIN_MERGED(Promise.FROM_THE_START, Layout.MERGED),
    PLAIN_STREAMS(Promise.FROM_THE_START, Layout.STREAMS),
    PLAIN_MANUAL_OFFSET(Promise.FROM_STORED_OFFSETS, Layout.MERGED),
    AT_MOST_ONCE(Promise.AT_MOST_ONCE, Layout.ONE_SOURCE),
    COMMITTABLE(Promise.AT_LEAST_ONCE, Layout.ONE_SOURCE),
    WITH_METADATA(Promise.AT_LEAST_ONCE, Layout.ONE_SOURCE),
    WITH_OFFSET_CONTEXT(Promise.AT_LEAST_ONCE, Layout.ONE_SOURCE),
    COMMITTABLE_MERGED(Promise.AT_LEAST_ONCE, Layout.MERGED),
    COMMITTABLE_STREAMS(Promise.AT_LEAST_ONCE, Layout.STREAMS),
    WITH_METADATA_MERGED(Promise.AT_LEAST_ONCE, Layout.MERGED),
    COMMITTABLE_MANUAL_OFFSET(Promise.AT_LEAST_ONCE, Layout.STREAMS),
    TRANSACTIONAL(Promise.EXACTLY_ONCE, Layout.ONE_SOURCE),
    TRANSACTIONAL_WITH_OFFSET_CONTEXT(Promise.EXACTLY_ONCE, Layout.ONE_SOURCE);

    enum Layout {
        ONE_SOURCE,
        /** The sources of the partitions have their own work, and go into one sink through {@code flatMapMerge}. */
        MERGED,
        /** Each partition has a stream with its own work and sink. */
        STREAMS
    }

    final Promise promise;
    final Layout layout;

    Reader(Promise promise, Layout layout) {
        this.promise = promise;
        this.layout = layout;
    }
}
