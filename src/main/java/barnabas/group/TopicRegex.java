package barnabas.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks and evaluates the regular expressions by which consumers subscribe to topics. They have the syntax of RE2, as
 * KIP-848 requires. RE2 matches in linear time, whatever the expression is.
 */
public final class TopicRegex {
    static final int CHARS_MAX = 4096;

    /**
     * The number of instructions in the longest expression without counted repetitions. Each of them may run for each
     * character of a name.
     */
    private static final int INSTRUCTIONS_MAX = CHARS_MAX + 2;

    /** RE2/J expands counted repetitions in memory before it can count the instructions. */
    private static final long EXPANDED_CHARS_MAX = 50_000;

    /** Larger than any count that RE2 allows. */
    private static final int COUNT_MAX = 9999;

    /** A counted repetition, perhaps of a group. An empty quotation may be between the group and the count. */
    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(\\d+)(?:,(\\d*))?\\}");

    private TopicRegex() {}

    /** Empty if the expression is valid. */
    public static String validate(String regex) {
        if (regex.length() > CHARS_MAX) {
            return "SubscribedTopicRegex has more than " + CHARS_MAX + " characters.";
        }
        try {
            if (expandedLength(regex) <= EXPANDED_CHARS_MAX) {
                Pattern pattern = Pattern.compile(regex);
                if (pattern.programSize() <= INSTRUCTIONS_MAX) {
                    pattern.matches("");
                    return "";
                }
            }
            return "SubscribedTopicRegex has too many repetitions.";
        } catch (PatternSyntaxException wrong) {
            return "The pattern '" + regex + "' cannot be read: " + wrong.getDescription() + ".";
        } catch (StackOverflowError tooDeep) {
            // RE2/J is recursive for nested groups, and for steps that consume no character.
            return "SubscribedTopicRegex is nested too deeply.";
        }
    }

    /** The number of characters if each counted repetition is replaced by copies of what it repeats, or more. */
    private static long expandedLength(String regex) {
        long chars = regex.length();
        long copies = 1;
        Matcher found = REPETITION.matcher(regex);
        while (found.find() && copies <= EXPANDED_CHARS_MAX) {
            int count = Math.max(1, Math.max(count(found.group(2)), count(found.group(3))));
            if (found.group(1) == null) {
                chars += count;
            } else {
                copies *= count;
            }
        }
        return chars * copies;
    }

    private static int count(@Nullable String digits) {
        if (digits == null || digits.isEmpty()) {
            return 0;
        }
        return digits.length() > 4 ? COUNT_MAX : Integer.parseInt(digits);
    }

    /** The names that match the expression from their first to their last character. The expression must be valid. */
    public static Set<String> resolve(String regex, Set<String> names) {
        try {
            Pattern pattern = Pattern.compile(regex);
            return names.stream()
                    .filter(name -> pattern.matcher(name).matches())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (StackOverflowError tooDeep) {
            // In the middle of a name, the recursion may be deeper than when the expression was checked. Akka would end
            // the broker.
            return Set.of();
        }
    }
}
