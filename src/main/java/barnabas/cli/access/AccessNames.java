package barnabas.cli.access;

import barnabas.access.AclHosts;
import barnabas.access.IpAddresses;
import barnabas.cli.common.CommandFailure;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the names in the options for ACLs and quotas. Brokers store any text, as Kafka's do, and a rule whose name no
 * client or topic can have never applies.
 */
final class AccessNames {
    static final String ANY = "*";
    static final String USER_PREFIX = "User:";

    /** The name of a topic, or its beginning. */
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    private AccessNames() {}

    /** Kafka's tools want {@code User:kim}, and {@code barnabas acl list} shows that. */
    static String user(String text) {
        String name = text.startsWith(USER_PREFIX) ? text.substring(USER_PREFIX.length()) : text;
        if (name.isEmpty()) {
            throw CommandFailure.usage("--user '" + text + "' has no name: give one, or '*' for everybody.");
        }
        return name;
    }

    /**
     * An address as brokers write those of their clients.
     *
     * @throws CommandFailure (usage) if the text is neither an address nor {@link #ANY}
     */
    static String address(String option, String text) {
        if (text.equals(ANY)) {
            return text;
        }
        String plain = AclHosts.withoutZone(text);
        InetAddress address = IpAddresses.parse(plain);
        if (address == null) {
            throw CommandFailure.usage(option + " '" + text + "' can never match, because quotas know no names or"
                    + " ranges of hosts: give one IP address, such as 127.0.0.1.");
        }
        return address.getHostAddress() + text.substring(plain.length());
    }

    /**
     * The topics in a text, which commas separate.
     *
     * @throws CommandFailure (usage) if no topic can have one of the names, or begin with it
     */
    static List<String> topics(String text) {
        List<String> names =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        for (String name : names) {
            if (!name.equals(ANY) && !TOPIC.matcher(name).matches()) {
                throw CommandFailure.usage("--topic '" + text + "' can never match: "
                        + (name.contains(ANY)
                                ? patternAdvice("--topic", name)
                                : "a topic's name has 1 to 249 letters, digits, dots, underscores and hyphens."));
            }
        }
        return names;
    }

    /** A warning for a group or transactional id that looks like a pattern or a list. Any text is a valid id. */
    static Optional<String> warningForId(String option, String id) {
        String only = option + " '" + id + "' matches these very characters: ";
        if (!id.equals(ANY) && id.contains(ANY)) {
            return Optional.of(only + patternAdvice(option, id));
        }
        return id.contains(",") ? Optional.of(only + "for several names, repeat " + option + ".") : Optional.empty();
    }

    /** A warning for a user whose name looks like a pattern. Commas are usual, in the names of certificates. */
    static Optional<String> warningForUser(String name) {
        return !name.equals(ANY) && name.contains(ANY)
                ? Optional.of("--user '" + name + "' matches these very characters: name each user, or give '*' alone.")
                : Optional.empty();
    }

    private static String patternAdvice(String option, String pattern) {
        String beginning = pattern.substring(0, pattern.indexOf(ANY));
        return "there are no patterns; write "
                + (beginning.isEmpty() || beginning.equals(".")
                        ? option + " '*' for all."
                        : option + " '" + beginning + "' --prefix for all names that begin so.");
    }
}
