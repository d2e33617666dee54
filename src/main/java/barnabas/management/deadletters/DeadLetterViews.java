package barnabas.management.deadletters;

/** The responses on dead letters. Renaming a component renames a JSON field, and breaks clients. */
public final class DeadLetterViews {
    private DeadLetterViews() {}

    /**
     * What a request has done with the group's dead letters, or what it would do (rule Q31).
     *
     * @param gone their records are not in the log any more
     * @param remaining what is left for the next request. Records that there was no time to read count too, although
     *     they may belong to other groups
     * @param goneWithCopy those of the gone records of which the dead letter has a copy
     */
    public record SentBack(long sent, long gone, long remaining, long goneWithCopy) {}
}
