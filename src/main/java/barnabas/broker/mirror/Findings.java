package barnabas.broker.mirror;

import barnabas.mirror.TopicProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the last comparison of a mirror with its source has found.
 *
 * @param failure why the source could not be asked; null if it could
 * @param groups how many groups of the source have offsets in the mirrored topics
 * @param groupProblems a sentence for each group whose offsets were not copied
 * @param groupsCopiedMs when the last round began that has copied the offsets of all groups that have not moved, or else when
 *     this broker became the controller; {@link #NEVER} on other brokers
 */
public record Findings(
        @Nullable String failure,
        List<TopicProblem> problems,
        int groups,
        List<String> groupProblems,
        long groupsCopiedMs) {
    public static final long NEVER = -1;

    public static final Findings NONE = new Findings(null, List.of(), 0, List.of(), NEVER);

    Findings withGroupsCopiedAt(long ms) {
        return new Findings(failure, problems, groups, groupProblems, ms);
    }

    static Findings failed(String reason) {
        return new Findings(reason, List.of(), 0, List.of(), NEVER);
    }
}
