package barnabas.management.deadletters;

import com.fasterxml.jackson.annotation.JsonInclude;

/** The responses on dead letters. Renaming a component renames a JSON field, and breaks clients. */
public final class DeadLetterViews {
    private DeadLetterViews() {}

    /**
     * The dead letters of a group that have not been sent back.
     *
     * @param more whether the count has ended before the topic, so that there may be further ones
     */
    public record WaitingLetters(String topic, long waiting, boolean more) {}

    /**
     * What a request has done with the group's dead letters, or what it would do (rule Q31).
     *
     * @param gone their records are not in the log any more
     * @param remaining what is left for the next request. Records that there was no time to read count too, although
     *     they may belong to other groups
     * @param goneWithCopy those of the gone records of which the dead letter has a copy. Left out if 0
     */
    public record SentBack(
            long sent,
            long gone,
            long remaining,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long goneWithCopy,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long sentFailed) {
        /** For dead letters alone. Otherwise {@code sentFailed} says how many of the sent records were failed ones. */
        public SentBack(long sent, long gone, long remaining, long goneWithCopy) {
            this(sent, gone, remaining, goneWithCopy, 0);
        }
    }

    /** The failed records that were discarded, and those that are left. */
    public record Discarded(long discarded, long remaining) {}
}
