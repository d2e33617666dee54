package barnabas.management.http;

import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.PathMatchers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Writes the name of a group or a transactional id as a segment of a path. Browsers and servers remove the segments
 * {@code .} and {@code ..}, however they are encoded. So these names get a tilde in front, and so does every name that
 * could be mistaken for the result.
 */
public final class PathNames {
    private static final Pattern NEEDS_TILDE = Pattern.compile("~*\\.{1,2}");

    private PathNames() {}

    /** Matches one segment, and extracts the name. */
    public static PathMatcher1<String> name() {
        return PathMatchers.segment()
                .map(segment ->
                        segment.startsWith("~") && NEEDS_TILDE.matcher(segment).matches()
                                ? segment.substring(1)
                                : segment);
    }

    /** The segment, before its percent-encoding. */
    static String segment(String name) {
        return NEEDS_TILDE.matcher(name).matches() ? "~" + name : name;
    }

    /** The segment as it stands in an address. */
    public static String encode(String name) {
        return URLEncoder.encode(segment(name), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
