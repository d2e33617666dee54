package barnabas.client.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.client.net.Brokers.Lane;
import barnabas.client.net.FakeBrokers.Asked;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.Test;

/** Authenticates the client at a fake broker, which uses Kafka's own SCRAM server. */
class AuthenticationTest {
    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop).listen(9001);
    private final List<Failure> broken = new ArrayList<>();
    private final List<ApiKeys> asked = new ArrayList<>();
    private ScramSaslServer server;
    private long sessionMs;

    private Brokers client(String mechanism, String password) {
        return client(new Security.Credentials(mechanism, "anna", new Password(password)));
    }

    private Brokers client(Security.Login login) {
        var security = new Security(null, login);
        fake.script(ApiKeys.METADATA, (port, question) -> {
            asked.add(ApiKeys.METADATA);
            return metadata();
        });
        fake.script(ApiKeys.FIND_COORDINATOR, (port, question) -> {
            asked.add(ApiKeys.FIND_COORDINATOR);
            return new FindCoordinatorResponseData();
        });
        return new Brokers(loop, fake, TestOptions.secured(security, 9001), new Brokers.Listener() {
            @Override
            public void onMetadata() {}

            @Override
            public void onBroken(Failure failure) {
                broken.add(failure);
            }
        });
    }

    private static MetadataResponseData metadata() {
        MetadataResponseData response = new MetadataResponseData();
        response.brokers()
                .add(new MetadataResponseBroker().setNodeId(1).setHost("h").setPort(9001));
        return response;
    }

    private void takesScram() throws Exception {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        ScramCredential stored = new ScramFormatter(mechanism).generateCredential("pears", 4096);
        fake.script(ApiKeys.SASL_HANDSHAKE, (port, question) -> {
            asked.add(ApiKeys.SASL_HANDSHAKE);
            server = server(mechanism, stored);
            assertThat(((SaslHandshakeRequestData) question.body()).mechanism()).isEqualTo("SCRAM-SHA-256");
            return new SaslHandshakeResponseData().setMechanisms(List.of("SCRAM-SHA-256"));
        });
        fake.script(ApiKeys.SASL_AUTHENTICATE, (port, question) -> onToken(question));
    }

    private static ScramSaslServer server(ScramMechanism mechanism, ScramCredential stored) {
        try {
            return new ScramSaslServer(mechanism, Map.of(), callbacks -> {
                for (Callback callback : callbacks) {
                    if (callback instanceof ScramCredentialCallback wanted) {
                        wanted.scramCredential(stored);
                    } else {
                        assertThat(((NameCallback) callback).getDefaultName()).isEqualTo("anna");
                    }
                }
            });
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private ApiMessage onToken(Asked question) {
        asked.add(ApiKeys.SASL_AUTHENTICATE);
        try {
            byte[] answer = server.evaluateResponse(((SaslAuthenticateRequestData) question.body()).authBytes());
            return new SaslAuthenticateResponseData().setAuthBytes(answer).setSessionLifetimeMs(sessionMs);
        } catch (SaslException | AuthenticationException refused) {
            return new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage("Authentication failed during authentication due to invalid credentials");
        }
    }

    @Test
    void theClientAuthenticatesBeforeAnyOtherRequest() throws Exception {
        takesScram();
        client("SCRAM-SHA-256", "pears").addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken).isEmpty();
        assertThat(asked)
                .startsWith(
                        ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE, ApiKeys.SASL_AUTHENTICATE, ApiKeys.METADATA);
    }

    @Test
    void aWrongPasswordFailsOnceAndIsNotRetried() throws Exception {
        takesScram();
        client("SCRAM-SHA-256", "plums").addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken).singleElement().satisfies(failure -> {
            assertThat(failure.remedy()).isEqualTo(Failure.Remedy.GIVE_UP);
            assertThat(failure.cause()).isInstanceOf(SaslAuthenticationException.class);
            assertThat(failure.message())
                    .contains("h:9001", "invalid credentials")
                    .doesNotContain("plums");
        });
        assertThat(asked).doesNotContain(ApiKeys.METADATA);
    }

    @Test
    void aBrokerThatDoesNotKnowThePasswordIsRejected() {
        fake.script(ApiKeys.SASL_HANDSHAKE, (port, question) -> new SaslHandshakeResponseData());
        fake.script(
                ApiKeys.SASL_AUTHENTICATE,
                (port, question) -> new SaslAuthenticateResponseData()
                        .setAuthBytes("r=mine,s=QSXCR+Q6sek8bf92,i=4096".getBytes(StandardCharsets.UTF_8)));
        client("SCRAM-SHA-256", "pears").addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken).hasSize(1);
        assertThat(asked).isEmpty();
    }

    @Test
    void tooManyScramIterationsAreRefused() throws Exception {
        var exchange = SaslExchange.of(new Security.Credentials("SCRAM-SHA-256", "anna", new Password("pears")));
        exchange.first();
        assertThatThrownBy(() -> exchange.next("r=x,s=QSXCR+Q6sek8bf92,i=2000000000".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(SaslException.class)
                .hasMessageContaining("iterations=2000000000");
    }

    @Test
    void plainSendsUserAndPasswordInOneMessage() {
        List<String> message = new ArrayList<>();
        fake.script(ApiKeys.SASL_HANDSHAKE, (port, question) -> new SaslHandshakeResponseData());
        fake.script(ApiKeys.SASL_AUTHENTICATE, (port, question) -> {
            byte[] bytes = ((SaslAuthenticateRequestData) question.body()).authBytes();
            message.add(new String(bytes, StandardCharsets.UTF_8));
            return new SaslAuthenticateResponseData();
        });
        client("PLAIN", "pears").addTopics(Set.of("orders"));
        loop.settle();
        assertThat(message).isNotEmpty().containsOnly("\0anna\0pears");
        assertThat(asked).contains(ApiKeys.METADATA);
    }

    @Test
    void anUnsupportedMechanismIsReportedWithTheSupportedOnes() {
        fake.script(
                ApiKeys.SASL_HANDSHAKE,
                (port, question) -> new SaslHandshakeResponseData()
                        .setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())
                        .setMechanisms(List.of("SCRAM-SHA-512")));
        client("PLAIN", "pears").addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken)
                .singleElement()
                .satisfies(failure -> assertThat(failure.message()).contains("sasl.mechanism=PLAIN", "SCRAM-SHA-512"));
    }

    @Test
    void theClientAuthenticatesAgainOnTheSameConnectionBeforeItsSessionEnds() throws Exception {
        sessionMs = 10_000;
        takesScram();
        Brokers brokers = client("SCRAM-SHA-256", "pears");
        brokers.addTopics(Set.of("orders"));
        brokers.send(1, Lane.CONTROL, coordinator());
        loop.settle();
        brokers.send(1, Lane.CONTROL, coordinator());
        loop.settle();
        Channel before = brokers.channel(1, Lane.CONTROL);
        asked.clear();
        loop.pass(Duration.ofMillis(8600));
        assertThat(asked).contains(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);
        brokers.send(1, Lane.CONTROL, coordinator());
        loop.settle();
        assertThat(asked).endsWith(ApiKeys.FIND_COORDINATOR);
        assertThat(brokers.channel(1, Lane.CONTROL)).isSameAs(before).isNotNull();
    }

    /** Accepts the token {@code good}. A client with another one is refused after it has acknowledged the error. */
    private void takesTokens() {
        fake.script(ApiKeys.SASL_HANDSHAKE, (port, question) -> new SaslHandshakeResponseData());
        fake.script(ApiKeys.SASL_AUTHENTICATE, (port, question) -> {
            asked.add(ApiKeys.SASL_AUTHENTICATE);
            String message =
                    new String(((SaslAuthenticateRequestData) question.body()).authBytes(), StandardCharsets.UTF_8);
            if (message.equals("\1")) {
                return new SaslAuthenticateResponseData()
                        .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                        .setErrorMessage("the token has expired");
            }
            byte[] answer = (message.equals("n,,\1auth=Bearer good\1traceId=7\1\1")
                            ? ""
                            : "{\"status\":\"invalid_token\"}")
                    .getBytes(StandardCharsets.UTF_8);
            return new SaslAuthenticateResponseData().setAuthBytes(answer).setSessionLifetimeMs(sessionMs);
        });
    }

    @Test
    void aTokenIsSentWithItsExtensions() {
        takesTokens();
        client(() -> CompletableFuture.completedFuture(Tokens.of("good", 0))).addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken).isEmpty();
        assertThat(asked).contains(ApiKeys.METADATA);
    }

    @Test
    void aRefusedTokenIsReportedWithTheReasonOfTheBroker() {
        takesTokens();
        client(() -> CompletableFuture.completedFuture(Tokens.of("bad", 0))).addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken).singleElement().satisfies(failure -> {
            assertThat(failure.remedy()).isEqualTo(Failure.Remedy.GIVE_UP);
            assertThat(failure.message()).contains("the token has expired").doesNotContain("bad");
        });
        assertThat(asked).containsOnly(ApiKeys.SASL_AUTHENTICATE);
    }

    @Test
    void requestsAreServedWhileTheProviderOfANewTokenIsSlow() {
        sessionMs = 10_000;
        takesTokens();
        Deque<CompletableFuture<Security.Token>> provider = new ArrayDeque<>();
        Brokers brokers = client(() -> {
            provider.add(new CompletableFuture<>());
            return provider.getLast();
        });
        brokers.addTopics(Set.of("orders"));
        loop.settle();
        assertThat(asked).isEmpty();
        provider.remove().complete(Tokens.of("good", 0));
        loop.settle();
        brokers.send(1, Lane.CONTROL, coordinator());
        loop.settle();
        provider.remove().complete(Tokens.of("good", 0));
        loop.settle();
        assertThat(asked).endsWith(ApiKeys.FIND_COORDINATOR);

        loop.pass(Duration.ofMillis(8600));
        asked.clear();
        brokers.send(1, Lane.CONTROL, coordinator());
        loop.settle();
        assertThat(asked).containsExactly(ApiKeys.FIND_COORDINATOR);
        provider.remove().complete(Tokens.of("good", 0));
        loop.settle();
        assertThat(asked).endsWith(ApiKeys.SASL_AUTHENTICATE);
    }

    @Test
    void aProviderThatIsAwayIsAskedAgainAndOneThatRefusesIsNot() {
        takesTokens();
        Deque<CompletableFuture<Security.Token>> answers = new ArrayDeque<>(List.of(
                CompletableFuture.failedFuture(new KafkaException("connection refused")),
                CompletableFuture.completedFuture(Tokens.of("good", 0))));
        client(answers::remove).addTopics(Set.of("orders"));
        loop.pass(Duration.ofSeconds(1));
        assertThat(broken).isEmpty();
        assertThat(asked).contains(ApiKeys.METADATA);

        client(() -> CompletableFuture.failedFuture(new SaslAuthenticationException("wrong secret")))
                .addTopics(Set.of("orders"));
        loop.settle();
        assertThat(broken)
                .singleElement()
                .satisfies(failure -> assertThat(failure.message()).contains("wrong secret"));
    }

    private static Call coordinator() {
        return Call.of(
                ApiKeys.FIND_COORDINATOR,
                6,
                version -> new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g")),
                1000,
                new Call.Reply() {
                    @Override
                    public void on(ApiMessage response, short version) {}

                    @Override
                    public void onFailure(RequestFailure failure) {}
                });
    }
}
