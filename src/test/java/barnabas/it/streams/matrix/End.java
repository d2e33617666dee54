package barnabas.it.streams.matrix;

import barnabas.it.streams.matrix.Reader.Layout;

/** What happens when the chosen record reaches the work. {@link Ending} does it. */
enum End {
    /** The sink's upstream completes after the last record. */
    COMPLETION(Outcome.SUCCESS),
    /** {@code take} behind the work, which drops the records in flight. */
    TAKE(Outcome.SUCCESS),
    /** A cancellation from behind the flow that writes or commits. */
    CANCELLATION_BEHIND(Outcome.ANY),
    FAILURE(Outcome.FAILURE),
    /** {@code stop}, and {@code shutdown} when the stream has completed. */
    STOP(Outcome.SUCCESS),
    /** Commits that come too late may fail the stream. */
    SHUTDOWN(Outcome.ANY),
    DRAIN(Outcome.SUCCESS),
    /** A kill switch behind the work. With a stream for each partition, it is in the outer stream. */
    SWITCH_SHUTDOWN(Outcome.SUCCESS),
    SWITCH_ABORT(Outcome.FAILURE),
    /** A partition's source is cancelled after the record, ahead of the work. */
    PARTITION_TAKE(Outcome.SUCCESS),
    /** A kill switch behind the work of one partition, which drops the records in flight. */
    PARTITION_SHUTDOWN(Outcome.SUCCESS),
    PARTITION_ABORT(Outcome.FAILURE),
    /** The work fails, and a {@code RestartSource} runs the whole program again. */
    RESTART(Outcome.SUCCESS),
    /** The same for the source and the work only. The sink lives on, and may fail with offsets of the old source. */
    RESTART_OF_THE_SOURCE(Outcome.ANY),
    MATERIALIZER(Outcome.ANY),
    SYSTEM(Outcome.ANY);

    /** What the stream's future must report. */
    enum Outcome {
        SUCCESS,
        /** The failure that the program has caused. */
        FAILURE,
        ANY
    }

    final Outcome outcome;

    End(Outcome outcome) {
        this.outcome = outcome;
    }

    /** Whether the program reads on after this end. It is then drained behind the last record. */
    boolean goesOn() {
        return this == PARTITION_TAKE || this == PARTITION_SHUTDOWN || this == RESTART || this == RESTART_OF_THE_SOURCE;
    }

    boolean failsTheWork() {
        return this == FAILURE || this == RESTART || this == RESTART_OF_THE_SOURCE;
    }

    boolean fits(Reader reader, Way way) {
        return switch (this) {
            case COMPLETION, TAKE -> reader.layout != Layout.STREAMS;
            case CANCELLATION_BEHIND -> reader.layout != Layout.STREAMS && way.endsWithAFlow();
            // A list has no control, and may complete before it notices a kill switch.
            case STOP, SHUTDOWN, DRAIN, SWITCH_ABORT -> reader != Reader.LIST;
            case PARTITION_TAKE, PARTITION_ABORT -> reader.layout != Layout.ONE_SOURCE;
            // A plain source cannot know which of the records that it has emitted were dropped.
            case PARTITION_SHUTDOWN -> reader.layout != Layout.ONE_SOURCE && reader.promise.commits();
            // A transaction belongs to one source.
            case RESTART_OF_THE_SOURCE -> reader.layout != Layout.STREAMS && reader.promise != Promise.EXACTLY_ONCE;
            default -> true;
        };
    }
}
