package barnabas.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.oauth.BearerTokens;
import barnabas.access.oauth.OAuthRules;
import barnabas.access.oauth.SigningKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenLoginTest {
    private static final String MECHANISM = "OAUTHBEARER";
    private static final Duration HOUR = Duration.ofHours(1);

    private final SigningKeys provider = new SigningKeys();
    private long nowNanos;
    private BearerTokens tokens;
    private Login login;

    @BeforeEach
    void publishKeys(@TempDir Path folder) throws IOException {
        Path keys = Files.writeString(folder.resolve("keys.json"), provider.jwks());
        tokens = BearerTokens.of(
                new OAuthRules(keys.toUri(), SigningKeys.ISSUER, SigningKeys.AUDIENCE, List.of("ES256"), "sub"));
        login = login(Duration.ZERO);
    }

    private Login login(Duration sessionMax) {
        KnownUsers nobody = new KnownUsers(Users.NONE, () -> Users.NONE);
        return new Login(new Authentication(List.of(MECHANISM), nobody, sessionMax, tokens), () -> nowNanos);
    }

    private static String says(String header, String token) {
        return header + "\1auth=Bearer " + token + "\1\1";
    }

    private String answer(Login to, String message) throws Exception {
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        to.prepare(bytes).toCompletableFuture().get(1, TimeUnit.MINUTES);
        return new String(to.evaluateToken(bytes), StandardCharsets.UTF_8);
    }

    private void open(Login wanted, String token) throws Exception {
        assertThat(wanted.begin(MECHANISM, false)).isEqualTo(Errors.NONE);
        assertThat(answer(wanted, says("n,,", token))).isEmpty();
    }

    @Test
    void theSessionEndsWithTheToken() throws Exception {
        open(login, provider.token("anna", HOUR));
        assertThat(login.isOpen()).isTrue();
        assertThat(login.user()).isEqualTo("anna");
        assertThat(login.sessionMs()).isBetween(1L, HOUR.toMillis());
        nowNanos += HOUR.toNanos();
        assertThat(login.isOpen()).isFalse();
        assertThat(login.needsReauth()).isTrue();
    }

    @Test
    void theSessionEndsEarlierIfTheBrokerSaysSo() throws Exception {
        Login brief = login(Duration.ofMinutes(5));
        open(brief, provider.token("anna", HOUR));
        assertThat(brief.sessionMs()).isEqualTo(300_000);
        Login briefer = login(HOUR);
        open(briefer, provider.token("anna", Duration.ofMinutes(5)));
        assertThat(briefer.sessionMs()).isBetween(1L, 300_000L);
    }

    @Test
    void aTokenThatOnlyTheBrokersClockTakesForExpiredGetsAShortSession() throws Exception {
        open(login, provider.token("anna", Instant.now().minusSeconds(70), Duration.ofMinutes(1)));
        assertThat(login.sessionMs()).isEqualTo(1000);
    }

    @Test
    void aNewTokenOfTheSameUserContinuesTheSession() throws Exception {
        open(login, provider.token("anna", Duration.ofMinutes(1)));
        nowNanos += Duration.ofSeconds(50).toNanos();
        open(login, provider.token("anna", HOUR));
        assertThat(login.sessionMs()).isGreaterThan(60_000);
        nowNanos += Duration.ofMinutes(30).toNanos();
        assertThat(login.isOpen()).isTrue();

        assertThat(login.begin(MECHANISM, false)).isEqualTo(Errors.NONE);
        assertThatThrownBy(() -> answer(login, says("n,,", provider.token("bert", HOUR))))
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("another user than before");
        assertThat(login.isOpen()).isFalse();
    }

    /** RFC 7628: the client must acknowledge the error first. */
    @Test
    void aWrongTokenIsRefusedInTwoRounds() throws Exception {
        login.begin(MECHANISM, false);
        assertThat(answer(login, says("n,,", new SigningKeys().token("anna", HOUR))))
                .startsWith("{\"status\":\"invalid_token\"")
                .contains("no key");
        assertThat(login.isOpen()).isFalse();
        assertThat(login.sessionMs()).isZero();
        assertThatThrownBy(() -> answer(login, "\1"))
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageStartingWith("Authentication failed with OAUTHBEARER: ")
                .hasMessageContaining("no key")
                .hasNoCause();
        assertThatThrownBy(() -> answer(login, says("n,,", provider.token("anna", HOUR))))
                .as("one attempt for each connection")
                .isInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void aClientCannotAskForAnotherUserThanThatOfTheToken() throws Exception {
        login.begin(MECHANISM, false);
        assertThat(answer(login, says("n,a=admin,", provider.token("anna", HOUR))))
                .contains("another user");
        Login honest = login(Duration.ZERO);
        honest.begin(MECHANISM, false);
        assertThat(answer(honest, says("n,a=an=2Cna,", provider.token("an,na", HOUR)) + ""))
                .isEmpty();
        assertThat(honest.user()).isEqualTo("an,na");
    }

    @Test
    void extensionsAreIgnoredAndMalformedMessagesRefused() throws Exception {
        String token = provider.token("anna", HOUR);
        login.begin(MECHANISM, false);
        assertThat(answer(login, "n,,\1host=log\1auth=bearer " + token + "\1traceId=7\1\1"))
                .isEmpty();
        for (String malformed : List.of(
                "",
                "\1",
                "\0anna\0pears",
                token,
                "n,,\1\1",
                "n,,\1auth=Basic YW5uYQ==\1\1",
                "n,,\1auth=Bearer " + token + "\1",
                "p=tls-unique,,\1auth=Bearer " + token + "\1\1",
                "n,a=anna\1auth=Bearer " + token + "\1\1",
                "n,,\1auth=Bearer " + token + "\1auth=Bearer " + token + "\1\1",
                "n,," + "\1a=b".repeat(16_000))) {
            Login refused = login(Duration.ZERO);
            refused.begin(MECHANISM, false);
            assertThatThrownBy(() -> answer(refused, malformed))
                    .as(malformed)
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("malformed");
        }
    }
}
