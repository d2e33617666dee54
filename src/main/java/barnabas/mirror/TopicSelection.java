package barnabas.mirror;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Predicate;

/** Says which topics of the source a mirror copies (rule Y14). The syntax is RE2's, which never takes long to match. */
public final class TopicSelection implements Predicate<String> {
    private static final int LENGTH_MAX = 10_000;

    private final Pattern topics;
    private final Pattern exclude;

    /**
     * @param exclude empty if no topic is left out
     * @throws IllegalArgumentException with a sentence for the user, if an expression is invalid
     */
    public TopicSelection(String topics, String exclude) {
        this.topics = compile("topics", topics);
        this.exclude = compile("exclude", exclude);
    }

    private static Pattern compile(String name, String expression) {
        if (expression.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("'" + name + "' has more than " + LENGTH_MAX + " characters.");
        }
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a regular expression: " + invalid.getDescription()
                            + ". Write 'orders|payments' for two topics, and '.*' for all.",
                    invalid);
        }
    }

    @Override
    public boolean test(String topic) {
        return !topic.startsWith("__") && topics.matches(topic) && !exclude.matches(topic);
    }
}
