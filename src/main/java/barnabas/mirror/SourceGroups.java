package barnabas.mirror;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.GroupType;

/**
 * What the source has said about its groups.
 *
 * @param failures a sentence for each group whose offsets it has not returned
 * @param mayHideGroups whether it shows only some of its groups to the mirror
 * @param types of all groups that have offsets, also in other topics than the mirrored ones
 */
public record SourceGroups(
        List<SourceGroup> groups, List<String> failures, boolean mayHideGroups, Map<String, GroupType> types) {}
