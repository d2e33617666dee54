package barnabas.access;

import barnabas.access.oauth.BearerTokens;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the clients of a listener authenticate with SASL.
 *
 * @param mechanisms {@code PLAIN}, {@code SCRAM-SHA-256}, {@code SCRAM-SHA-512} or {@code OAUTHBEARER}
 * @param sessionMax after this time a client has to authenticate again; zero if it never has to
 * @param tokens checks the tokens of {@code OAUTHBEARER}; null without it
 */
public record Authentication(
        List<String> mechanisms,
        KnownUsers users,
        Duration sessionMax,
        @Nullable BearerTokens tokens) {}
