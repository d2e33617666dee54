package barnabas.mirror;

import java.util.List;

/**
 * What the source has said about its groups.
 *
 * @param failures a sentence for each group whose offsets it has not returned
 * @param mayHideGroups whether it shows only some of its groups to the mirror
 */
public record SourceGroups(List<SourceGroup> groups, List<String> failures, boolean mayHideGroups) {}
