package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Authentication;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Credentials;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.cli.certs.Authority;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.it.Certificates;
import barnabas.it.RawLogin;
import barnabas.quota.Usage;
import barnabas.sockets.Channels;
import barnabas.tls.CertificateFiles;
import barnabas.tls.ClientCertificates;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client whose certificate is valid, but fits no principal rule. */
class NamelessCertificateTest {
    @TempDir
    static Path folder;

    private static PortCertificates certificates;
    private static SSLContext mallory;

    @BeforeAll
    static void createCertificates() throws Exception {
        Authority authority = new Authority(folder.resolve("certs"));
        authority.create();
        Path user = authority.issueForUser("mallory");
        Path broker = authority.issueForBroker(1, List.of("127.0.0.1"), "barnabas-broker");
        certificates = new PortCertificates(
                LiveCertificates.read(new CertificateFiles(
                        broker.resolve("certificate.pem"), broker.resolve("key.pem"), "", authority.certificate(), "")),
                ClientCertificates.REQUIRED);
        mallory = Certificates.client(user.resolve("client.properties"));
    }

    private static RawClient connect(TestBroker broker, @Nullable Authentication sasl) throws Exception {
        ListenerSecurity security = new ListenerSecurity(
                Channels.tls(certificates::serverEngine),
                sasl,
                new CertificateNames("RULE:^CN=(alice)$/$1/"),
                Authorizer.OFF,
                Usage.UNLIMITED);
        Gateway listener = broker.gateway()
                .bindAdditional("tls", "127.0.0.1", 0, security)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        SSLSocket socket = (SSLSocket) mallory.getSocketFactory()
                .createSocket("127.0.0.1", listener.address().getPort());
        socket.startHandshake();
        return new RawClient(socket);
    }

    @Test
    void itsLoginFailsWithADelayAndAnEvent() throws Exception {
        try (TestBroker broker = new TestBroker();
                RawClient client = connect(broker, null)) {
            long began = System.nanoTime();
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(System.nanoTime() - began).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(100));
            assertThat(broker.happened())
                    .filteredOn(event -> event.kind() == EventKind.LOGIN_FAILED)
                    .extracting(Event::cause)
                    .containsExactly("no principal rule fits the certificate");
            assertThat(broker.logLines()).singleElement().asString().contains("no principal rule fits", "CN=mallory");
        }
    }

    @Test
    void withSaslThePasswordNamesIt() throws Exception {
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
        Users users = Users.NONE.with("anna", scram, Credentials.write(Credentials.create(scram, "pears")));
        Authentication sasl =
                new Authentication(List.of("PLAIN"), new KnownUsers(users, () -> Users.NONE), Duration.ZERO, null);
        try (TestBroker broker = new TestBroker();
                RawClient client = connect(broker, sasl)) {
            new RawLogin("PLAIN", "anna", "pears").attempt(client);
            client.send(ApiKeys.METADATA, 9, 3, new MetadataRequestData().setTopics(List.of()));
            assertThat(client.receive(9, 3, new MetadataResponseData()).brokers())
                    .isNotEmpty();
        }
    }
}
