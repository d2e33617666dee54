package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.access.Authentication;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Credentials;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.quota.Usage;
import barnabas.sockets.Channels;
import barnabas.sockets.LoginTasks;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

/** Clients that have not authenticated get little time and memory. */
class AuthenticationLimitsTest {
    private static final KnownUsers USERS = new KnownUsers(
            Users.NONE.with(
                    "anna",
                    ScramMechanism.SCRAM_SHA_512,
                    Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_512, "pears"))),
            () -> Users.NONE);

    private static Limits limits(long inflightBytes, Duration authenticationTimeout) {
        return new Limits(
                4 << 20,
                200,
                200,
                inflightBytes,
                8,
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                authenticationTimeout,
                Duration.ofMinutes(1));
    }

    /** The port of a further listener, whose clients need a password. */
    private static int protectedPort(TestBroker broker) throws Exception {
        Authentication needed = new Authentication(List.of("PLAIN"), USERS, Duration.ZERO, null);
        return broker.gateway()
                .bindAdditional(
                        "protected",
                        "127.0.0.1",
                        0,
                        new ListenerSecurity(
                                Channels.PLAIN, needed, CertificateNames.DEFAULT, Authorizer.OFF, Usage.UNLIMITED))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS)
                .address()
                .getPort();
    }

    private static byte[] handshake() {
        return RawClient.frame(ApiKeys.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
    }

    private static byte[] token() {
        return RawClient.frame(
                ApiKeys.SASL_AUTHENTICATE,
                2,
                2,
                new SaslAuthenticateRequestData().setAuthBytes("\0anna\0pears".getBytes(StandardCharsets.UTF_8)));
    }

    private static void authenticate(RawClient client) {
        client.send(handshake());
        client.receive(1, 1, new SaslHandshakeResponseData());
        client.send(token());
        assertThat(client.receive(2, 2, new SaslAuthenticateResponseData()).errorCode())
                .isZero();
    }

    private static void assertServed(RawClient client) {
        client.send(ApiKeys.METADATA, 9, 3, new MetadataRequestData().setTopics(List.of()));
        assertThat(client.receive(9, 3, new MetadataResponseData()).brokers()).isNotEmpty();
    }

    /** Otherwise the user of another token could be the one that counts. */
    @Test
    void requestsWaitUntilTheTokenBeforeThemIsChecked() throws Exception {
        try (TestBroker broker = new TestBroker();
                RawClient client = new RawClient(protectedPort(broker))) {
            ByteArrayOutputStream together = new ByteArrayOutputStream();
            together.write(handshake());
            together.write(token());
            together.write(RawClient.frame(ApiKeys.METADATA, 9, 3, new MetadataRequestData().setTopics(List.of())));
            client.send(together.toByteArray());
            client.receive(1, 1, new SaslHandshakeResponseData());
            assertThat(client.receive(2, 2, new SaslAuthenticateResponseData()).errorCode())
                    .isZero();
            assertThat(client.receive(9, 3, new MetadataResponseData()).brokers())
                    .isNotEmpty();
        }
    }

    @Test
    void aClientThatDoesNotAuthenticateInTimeIsDisconnected() throws Exception {
        Duration timeout = Duration.ofSeconds(1);
        try (TestBroker broker = new TestBroker(limits(16 << 20, timeout))) {
            int port = protectedPort(broker);
            try (RawClient silent = new RawClient(port);
                    RawClient talking = new RawClient(port);
                    RawClient authenticated = new RawClient(port);
                    RawClient ofOpenListener = broker.connect()) {
                authenticate(authenticated);
                await("the client is disconnected although it talks").until(() -> isDisconnected(talking));
                assertThat(silent.isClosedByBroker()).isTrue();
                assertThat(broker.logLines())
                        .hasSize(2)
                        .allMatch(line -> line.contains("not authenticated after " + timeout));
                assertServed(authenticated);
                assertServed(ofOpenListener);
            }
        }
    }

    private static boolean isDisconnected(RawClient client) {
        try {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            client.receive(0, 1, new ApiVersionsResponseData());
            return false;
        } catch (UncheckedIOException closed) {
            return true;
        }
    }

    @Test
    void clientsThatHaveNotAuthenticatedShareLittleMemory() throws Exception {
        // A quarter of the memory for requests is 256 KiB.
        try (TestBroker broker = new TestBroker(limits(2 << 20, Duration.ofMinutes(1)))) {
            int port = protectedPort(broker);
            byte[] large = RawClient.frame(
                    ApiKeys.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequestData().setAuthBytes(new byte[30_000]));
            List<RawClient> greedy = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                greedy.add(new RawClient(port).send(Arrays.copyOf(large, large.length - 1)));
            }
            await("some of them are disconnected")
                    .until(() -> broker.logLines().stream().anyMatch(line -> line.contains("use too much memory")));
            try (RawClient client = new RawClient(port)) {
                authenticate(client);
                assertServed(client);
            }
            greedy.forEach(RawClient::close);
        }
    }

    @Test
    void aLongRequestOfAClientThatHasNotAuthenticatedIsRefused() throws Exception {
        try (TestBroker broker = new TestBroker();
                RawClient client = new RawClient(protectedPort(broker))) {
            client.send(new byte[] {0, 1, 0, 0, 0, 36});
            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(broker.logLines()).singleElement().asString().contains("request-bytes=65536 limit=32768");
        }
    }

    /** After SASL_AUTHENTICATION_FAILED, a client with the right password would give up. */
    @Test
    void whenTooManyLoginsWaitTheConnectionIsClosedWithoutAVerdict() throws Exception {
        CompletableFuture<Void> logins = new CompletableFuture<>();
        try (TestBroker broker = new TestBroker();
                RawClient client = new RawClient(protectedPort(broker))) {
            client.send(handshake());
            client.receive(1, 1, new SaslHandshakeResponseData());
            // Idle threads take further tasks from the queue.
            await("each thread works, and the queue is full").until(() -> {
                while (LoginTasks.POOL.getQueue().remainingCapacity() > 0
                        || LoginTasks.POOL.getPoolSize() < LoginTasks.POOL.getMaximumPoolSize()) {
                    LoginTasks.POOL.execute(logins::join);
                }
                return LoginTasks.POOL.getActiveCount() == LoginTasks.POOL.getMaximumPoolSize()
                        && LoginTasks.POOL.getQueue().remainingCapacity() == 0;
            });

            client.send(token());

            assertThat(client.isClosedByBroker()).isTrue();
        } finally {
            logins.complete(null);
            await("other tests can log in").until(LoginTasks.POOL.getQueue()::isEmpty);
        }
    }
}
