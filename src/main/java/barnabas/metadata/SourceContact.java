package barnabas.metadata;

import org.jspecify.annotations.Nullable;

/**
 * What the rounds of a mirror have last learnt from its source (rule Y25). Times are of the wall clock.
 *
 * @param failure why the last round could not ask the source; null if it could
 * @param answeredMs when the last round began to which the source has answered in full; 0 if none has
 * @param groups how many groups had offsets in the mirrored topics then
 * @param groupsCopiedMs when the last round began that has copied the offsets of all groups that have not moved; -1 if none has
 */
public record SourceContact(@Nullable String failure, long answeredMs, int groups, long groupsCopiedMs) {
    public static final SourceContact NONE = new SourceContact(null, 0, 0, -1);
}
