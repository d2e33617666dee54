package barnabas.server.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds entries of {@code security.super-users} that match nobody. They are not corrected, because an upgrade would then
 * give users all permissions.
 */
final class SuperUsers {
    private static final String PREFIX = "User:";
    private static final Pattern ANY_PREFIX = Pattern.compile("^(?i:user:)\\s*");
    /** Kafka separates principals by semicolons. A comma can also be part of the name in a certificate. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\);|,\\s*(?=(?i:user:))");

    private SuperUsers() {}

    /** One sentence for each such entry. It says what to write. */
    static List<String> warnings(Collection<String> entries) {
        return entries.stream()
                .filter(entry -> !normalize(entry).equals(List.of(entry)))
                .sorted()
                .map(entry -> "\"" + entry + "\" in barnabas.security.super-users matches nobody: " + advice(entry))
                .toList();
    }

    private static String advice(String entry) {
        List<String> meant = normalize(entry);
        return meant.isEmpty()
                ? "name each user, as in \"User:admin\""
                : meant.stream().collect(Collectors.joining("\", \"", "write \"", "\""));
    }

    private static List<String> normalize(String entry) {
        return Arrays.stream(SEPARATOR.split(entry, -1))
                .map(principal -> ANY_PREFIX.matcher(principal.strip()).replaceFirst(""))
                .filter(name -> !name.isEmpty() && !name.equals("*"))
                .map(name -> PREFIX + name)
                .toList();
    }
}
