package barnabas.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginTest {
    private static final KnownUsers USERS = new KnownUsers(
            Users.NONE
                    .with("anna", ScramMechanism.SCRAM_SHA_512, credential(ScramMechanism.SCRAM_SHA_512, "pears"))
                    .with("bert", ScramMechanism.SCRAM_SHA_256, credential(ScramMechanism.SCRAM_SHA_256, "plums")),
            () -> Users.NONE);

    private final Login login = login(USERS, "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
    private long nowNanos;

    private static Secret credential(ScramMechanism mechanism, String password) {
        return Credentials.write(Credentials.create(mechanism, password));
    }

    private Login login(KnownUsers users, String... mechanisms) {
        return new Login(new Authentication(List.of(mechanisms), users, Duration.ofSeconds(60), null), () -> nowNanos);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void scram(ScramMechanism mechanism, String user, String password) throws Exception {
        assertThat(login.begin(mechanism.mechanismName(), false)).isEqualTo(Errors.NONE);
        ScramSaslClient client = new ScramSaslClient(mechanism, callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback secret) {
                    secret.setPassword(password.toCharArray());
                }
            }
        });
        byte[] token = client.evaluateChallenge(new byte[0]);
        while (!client.isComplete()) {
            token = client.evaluateChallenge(login.evaluateToken(token));
        }
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void aUserWithTheRightPasswordIsAdmitted(ScramMechanism mechanism) throws Exception {
        boolean anna = mechanism == ScramMechanism.SCRAM_SHA_512;
        assertThat(login.isOpen()).isFalse();
        scram(mechanism, anna ? "anna" : "bert", anna ? "pears" : "plums");
        assertThat(login.isOpen()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"anna", "nobody"})
    void anUnknownUserLooksLikeAWrongPassword(String user) {
        assertThatThrownBy(() -> scram(ScramMechanism.SCRAM_SHA_512, user, "plums"))
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("unknown user or wrong password");
    }

    /** What a client learns before it proves that it knows the password. */
    private String challenge(KnownUsers users, String user) {
        Login stranger = login(users, "SCRAM-SHA-256");
        stranger.begin("SCRAM-SHA-256", false);
        return new String(stranger.evaluateToken(bytes("n,,n=" + user + ",r=abc")), StandardCharsets.UTF_8);
    }

    @Test
    void theChallengeDoesNotShowWhetherAUserExists() throws Exception {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        Users stored = Users.NONE;
        for (int i = 0; i < 20; i++) {
            int iterations = i < 10 ? 4096 : 10_000;
            stored = stored.with(
                    "user-" + i,
                    mechanism,
                    Credentials.write(new ScramFormatter(mechanism).generateCredential("figs", iterations)));
        }
        Users all = stored;
        KnownUsers users = new KnownUsers(Users.NONE, () -> all);
        Set<Integer> iterations = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            String challenge = challenge(users, "user-" + i);
            assertThat(challenge).matches("r=abc[^,]+,s=[^,]+,i=(4096|10000)");
            assertThat(new String(Base64.getDecoder().decode(challenge.split(",[si]=")[1]), StandardCharsets.UTF_8))
                    .matches("[0-9a-z]{20,26}");
            if (i >= 20) {
                iterations.add(Integer.valueOf(challenge.split(",i=")[1]));
                assertThat(challenge(users, "user-" + i).split(",s=")[1])
                        .isEqualTo(challenge.split(",s=")[1]);
            }
        }
        assertThat(iterations).containsExactly(4096, 10_000);
    }

    @Test
    void passwordsAreAlsoCheckedWithoutScram() {
        for (String wrong : List.of("\0anna\0plums", "\0nobody\0pears", "bert\0anna\0pears")) {
            Login stranger = login(USERS, "PLAIN");
            stranger.begin("PLAIN", false);
            assertThatThrownBy(() -> stranger.evaluateToken(bytes(wrong)))
                    .isInstanceOf(SaslAuthenticationException.class);
            assertThat(stranger.isOpen()).isFalse();
            assertThatThrownBy(() -> stranger.evaluateToken(bytes("\0anna\0pears")))
                    .as("one attempt for each connection")
                    .isInstanceOf(SaslAuthenticationException.class);
        }
        login.begin("PLAIN", false);
        login.evaluateToken(bytes("\0bert\0plums"));
        assertThat(login.isOpen()).isTrue();
    }

    @Test
    void theStepsHaveAnOrder() {
        assertThat(login.begin("GSSAPI", false)).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM);
        assertThat(login.expectsToken()).isFalse();
        assertThat(login.begin("PLAIN", true)).isEqualTo(Errors.NONE);
        assertThat(login.isHeaderless()).isTrue();
        assertThat(login.begin("PLAIN", false)).isEqualTo(Errors.ILLEGAL_SASL_STATE);
        assertThat(new Login(null).isOpen()).isTrue();
        assertThat(new Login(null).begin("PLAIN", false)).isEqualTo(Errors.ILLEGAL_SASL_STATE);
    }

    @Test
    void aSessionEndsAndCanBeRenewedByTheSameUserOnly() {
        login.begin("PLAIN", false);
        login.evaluateToken(bytes("\0anna\0pears"));
        assertThat(login.begin("PLAIN", false)).as("so soon").isEqualTo(Errors.ILLEGAL_SASL_STATE);
        nowNanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(login.isOpen()).isFalse();
        assertThat(login.needsReauth()).isTrue();
        assertThat(login.begin("PLAIN", false)).isEqualTo(Errors.NONE);
        login.evaluateToken(bytes("\0anna\0pears"));
        assertThat(login.isOpen()).isTrue();
        nowNanos += TimeUnit.SECONDS.toNanos(2);
        login.begin("PLAIN", false);
        assertThatThrownBy(() -> login.evaluateToken(bytes("\0bert\0plums")))
                .isInstanceOf(SaslAuthenticationException.class);
        assertThat(login.isOpen()).isFalse();
    }

    @Test
    void aUserLosesAccessWithItsPassword() {
        AtomicReference<Users> stored = new AtomicReference<>(Users.NONE.with(
                "carl", ScramMechanism.SCRAM_SHA_256, credential(ScramMechanism.SCRAM_SHA_256, "figs")));
        Login ofCarl = login(new KnownUsers(Users.NONE, stored::get), "PLAIN");
        ofCarl.begin("PLAIN", false);
        ofCarl.evaluateToken(bytes("\0carl\0figs"));
        stored.set(stored.get()
                .with("dora", ScramMechanism.SCRAM_SHA_256, credential(ScramMechanism.SCRAM_SHA_256, "figs")));
        assertThat(ofCarl.isOpen()).as("another user was added").isTrue();
        stored.set(stored.get()
                .with("carl", ScramMechanism.SCRAM_SHA_256, credential(ScramMechanism.SCRAM_SHA_256, "dates")));
        assertThat(ofCarl.isOpen()).isFalse();
        assertThat(ofCarl.isRevoked()).isTrue();
    }

    @Test
    void damagedCredentialsAreRefused() {
        for (String damaged :
                List.of("", "secret", "salt=x", "salt=YQ==,stored_key=YQ==,server_key=YQ==,iterations=9")) {
            assertThatThrownBy(() -> Credentials.read(new Secret(damaged)))
                    .as(damaged)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
