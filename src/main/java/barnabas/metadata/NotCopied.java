package barnabas.metadata;

import java.util.Comparator;
import java.util.List;

/**
 * What a mirror has not copied of its source's topics and groups, cut to a size that fits into the metadata (rule Y25).
 *
 * @param groups a sentence for each
 * @param omitted how many further entries there were
 */
public record NotCopied(List<TopicProblem> topics, List<String> groups, int omitted) {
    public static final NotCopied NOTHING = new NotCopied(List.of(), List.of(), 0);

    static final int CHARS_MAX = 300;
    private static final int TOPICS_MAX = 500;
    private static final int GROUPS_MAX = 200;

    /** The topics that lack records come first, so they are the last to be omitted. */
    public static NotCopied of(List<TopicProblem> topics, List<String> groups) {
        return new NotCopied(
                topics.stream()
                        .sorted(Comparator.comparing(TopicProblem::kind)
                                .thenComparing(TopicProblem::topic)
                                .thenComparing(TopicProblem::reason))
                        .limit(TOPICS_MAX)
                        .map(each -> new TopicProblem(each.topic(), each.kind(), cut(each.reason())))
                        .toList(),
                groups.stream().sorted().limit(GROUPS_MAX).map(NotCopied::cut).toList(),
                Math.max(0, topics.size() - TOPICS_MAX) + Math.max(0, groups.size() - GROUPS_MAX));
    }

    /** A reason can quote the source, and every broker keeps it in memory. */
    public static String cut(String reason) {
        return reason.substring(0, Math.min(reason.length(), CHARS_MAX));
    }
}
