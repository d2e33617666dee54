package barnabas.broker.mirror;

import barnabas.mirror.TopicProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the last comparison of a mirror's topics with its source has found.
 *
 * @param failure why the source could not be asked; null if it could
 */
public record Findings(@Nullable String failure, List<TopicProblem> problems) {
    public static final Findings NONE = new Findings(null, List.of());

    static Findings failed(String reason) {
        return new Findings(reason, List.of());
    }
}
