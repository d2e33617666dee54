package barnabas.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.oauth.BearerTokens;
import barnabas.access.oauth.OAuthRules;
import barnabas.access.oauth.SigningKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a client without a password sends, it gets a challenge or a failed login, and nothing else is thrown. */
class LoginPropertiesTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final String SCRAM = "SCRAM-SHA-256";
    private static final String BEARER = "OAUTHBEARER";
    private static final String FIRST = "n,,n=anna,r=abc";
    /** What a listener reads of a client that has not authenticated. */
    private static final int BYTES_MAX = 32 << 10;

    private static final List<String> PIECES = List.of(
            "a",
            "AAAA",
            ",",
            "=",
            "=2C",
            "=3D",
            ",x=y",
            ",tokenauth=true",
            "\0",
            "\1",
            "\1k=v",
            "\n",
            "\377",
            ".",
            "[",
            "{\"a\":",
            "\"",
            "\\",
            "9",
            "-",
            "null");

    private static Authentication rules;
    private final Random random = new Random(SEED);

    @BeforeAll
    static void configure(@TempDir Path folder) throws Exception {
        Path keys = Files.writeString(folder.resolve("keys.json"), new SigningKeys().jwks());
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
        Users users = Users.NONE.with("anna", scram, Credentials.write(Credentials.create(scram, "pears")));
        rules = new Authentication(
                List.of("PLAIN", SCRAM, BEARER),
                new KnownUsers(users, () -> Users.NONE),
                Duration.ZERO,
                BearerTokens.of(new OAuthRules(
                        keys.toUri(), SigningKeys.ISSUER, SigningKeys.AUDIENCE, List.of("ES256"), "sub")));
    }

    private static Login begin(String mechanism) {
        Login login = new Login(rules);
        login.begin(mechanism, false);
        return login;
    }

    /** Removes parts of the text, and inserts pieces once or very often. */
    private String damaged(String text) {
        StringBuilder damaged = new StringBuilder(text);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int at = random.nextInt(damaged.length() + 1);
            if (random.nextInt(3) == 0) {
                damaged.delete(at, at + 1 + random.nextInt(8));
            } else {
                int times = random.nextBoolean() ? 1 : 1 << random.nextInt(15);
                damaged.insert(at, PIECES.get(random.nextInt(PIECES.size())).repeat(times));
            }
        }
        return damaged.substring(0, Math.min(BYTES_MAX, damaged.length()));
    }

    private static void assertNotAdmitted(Login login, String message) {
        byte[] bytes = message.getBytes(ISO_8859_1);
        String input = "seed=" + SEED + " message=" + message.substring(0, Math.min(200, message.length()));
        try {
            login.prepare(bytes).toCompletableFuture().get(1, TimeUnit.MINUTES);
            login.evaluateToken(bytes);
            assertThat(login.expectsToken()).as(input).isTrue();
        } catch (SaslAuthenticationException failed) {
            assertThat(login.expectsToken()).as(input).isFalse();
            assertThat(failed).as(input).hasMessageMatching("Authentication failed with [ -~]{1,150}");
        } catch (Exception | StackOverflowError other) {
            throw new AssertionError(input, other);
        }
        assertThat(login.isOpen()).as(input).isFalse();
    }

    /** Sends the first message, and returns a last one with a wrong proof. */
    private static String lastMessage(Login login, int proofBytes) {
        String challenge = new String(login.evaluateToken(FIRST.getBytes(ISO_8859_1)), ISO_8859_1);
        return "c=biws," + challenge.substring(0, challenge.indexOf(',')) + ",p="
                + Base64.getEncoder().encodeToString(new byte[proofBytes]);
    }

    @Test
    void aVeryLongScramNameIsAFailedLogin() {
        byte[] first = ("n,,n=" + "a".repeat(20_000) + ",r=abc").getBytes(ISO_8859_1);
        assertThatThrownBy(() -> begin(SCRAM).evaluateToken(first))
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("more than 1024 bytes");
    }

    @Test
    void theLongestAcceptedScramNameFitsTheStack() {
        byte[] first = ("n,,n=" + "a".repeat(1013) + ",r=abc").getBytes(ISO_8859_1);
        assertThat(begin(SCRAM).evaluateToken(first)).asString().startsWith("r=abc");
    }

    @Test
    void aScramProofOfAnyLengthIsAFailedLogin() {
        for (int bytes = 0; bytes <= 70; bytes++) {
            Login login = begin(SCRAM);
            assertNotAdmitted(login, lastMessage(login, bytes));
            assertThat(login.expectsToken()).isFalse();
        }
    }

    @Test
    void damagedScramMessagesAdmitNobody() {
        for (int i = 0; i < 500; i++) {
            assertNotAdmitted(begin(SCRAM), damaged(random.nextBoolean() ? FIRST : "n,a=anna,n=anna,r=abc,x=y"));
            Login login = begin(SCRAM);
            assertNotAdmitted(login, damaged(lastMessage(login, 32)));
        }
    }

    /** Few tries, because each well-formed one costs a password hash. */
    @Test
    void damagedPlainMessagesAdmitNobody() {
        for (int i = 0; i < 50; i++) {
            assertNotAdmitted(begin("PLAIN"), damaged("anna\0anna\0plums"));
        }
    }

    @Test
    void damagedBearerMessagesAndTokensAdmitNobody() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        for (int i = 0; i < 1000; i++) {
            String[] parts = {
                "{\"alg\":\"ES256\",\"cty\":\"x\",\"crit\":[],\"kid\":null}",
                "{\"sub\":\"anna\",\"exp\":9}",
                "s".repeat(64)
            };
            int part = random.nextInt(parts.length + 1);
            for (int at = 0; at < parts.length; at++) {
                parts[at] = base64.encodeToString((at == part ? damaged(parts[at]) : parts[at]).getBytes(ISO_8859_1));
            }
            String message = "n,a=anna,\1auth=Bearer " + String.join(".", parts) + "\1\1";
            assertNotAdmitted(begin(BEARER), part == parts.length ? damaged(message) : message);
        }
    }

    /** Libraries print such values in their exceptions, with a frame on the stack for each level. */
    @Test
    void deeplyNestedJsonInATokenAdmitsNobody() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String nested = "[".repeat(6000) + "]".repeat(6000);
        for (String field : List.of("alg", "kid", "cty", "crit", "jwk", "x5t", "b64", "sub", "aud", "exp")) {
            String json = "{" + (field.equals("alg") ? "" : "\"alg\":\"ES256\",") + "\"" + field + "\":" + nested + "}";
            String deep = base64.encodeToString(json.getBytes(ISO_8859_1));
            String flat = base64.encodeToString("{\"alg\":\"ES256\"}".getBytes(ISO_8859_1));
            for (String token : List.of(deep + "." + flat, flat + "." + deep)) {
                assertNotAdmitted(begin(BEARER), "n,,\1auth=Bearer " + token + "." + "A".repeat(86) + "\1\1");
            }
        }
    }
}
