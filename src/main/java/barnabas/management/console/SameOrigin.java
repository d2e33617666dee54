package barnabas.management.console;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks which page has sent a request. Browsers add the user's credentials to any request for this port, whichever
 * site makes it. So pages of other sites must not change anything (cross-site request forgery).
 */
public final class SameOrigin {
    private SameOrigin() {}

    /**
     * Whether a browser has sent the request for a page of another origin. Programs name no origin. The browser's own
     * verdict counts first, because a proxy may have replaced the {@code Host}.
     */
    public static boolean isForeign(HttpRequest request) {
        return header(request, "Sec-Fetch-Site")
                .map(site -> !site.equals("same-origin") && !site.equals("none"))
                .or(() -> header(request, "Origin").map(origin -> !isOurs(origin, request)))
                .orElse(false);
    }

    /** Whether a page of the console has sent a form. Programs are refused too, because they use {@code /api}. */
    static boolean isConsoleForm(HttpRequest request) {
        Optional<String> site = header(request, "Sec-Fetch-Site");
        if (site.isPresent() && !site.get().equals("same-origin")) {
            return false;
        }
        Optional<String> origin = header(request, "Origin");
        return origin.isPresent() ? isOurs(origin.get(), request) : site.isPresent();
    }

    private static boolean isOurs(String origin, HttpRequest request) {
        String host = header(request, "Host").orElse("").toLowerCase(Locale.ROOT);
        try {
            String authority = URI.create(origin).getRawAuthority();
            return authority != null
                    && !host.isEmpty()
                    && authority.toLowerCase(Locale.ROOT).equals(host);
        } catch (IllegalArgumentException strange) {
            return false;
        }
    }

    private static Optional<String> header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value);
    }
}
