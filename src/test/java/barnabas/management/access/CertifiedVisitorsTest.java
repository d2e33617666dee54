package barnabas.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.access.Acls;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.cli.certs.Authority;
import barnabas.it.Certificates;
import barnabas.management.ManagementServer;
import barnabas.management.TestNode;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.CertificateFiles;
import barnabas.tls.ClientCertificates;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A management port whose visitors are known by their certificates. Alice may see the cluster, but only from here. */
class CertifiedVisitorsTest {
    private static final String BROKER = "barnabas-broker";

    @TempDir
    static Path dir;

    private static Authority authority;
    private static TestNode node;
    private static ManagementServer server;

    @BeforeAll
    static void start() throws Exception {
        authority = new Authority(dir.resolve("certs"));
        authority.create();
        authority.issueForUser("alice");
        Path broker = authority.issueForBroker(1, List.of("127.0.0.1"), BROKER);
        LiveCertificates files = LiveCertificates.read(new CertificateFiles(
                broker.resolve("certificate.pem"), broker.resolve("key.pem"), "", authority.certificate(), ""));
        Acls acls = Acls.NONE
                .with(allow(AclOperation.DESCRIBE, "127.0.0.1"))
                .with(allow(AclOperation.DESCRIBE_CONFIGS, "192.0.2.1"));
        node = new TestNode("");
        node.visitors = new Visitors(
                new KnownUsers(Users.NONE, () -> Users.NONE),
                new Authorizer(
                        Authorizer.Mode.ON,
                        Set.of(),
                        false,
                        () -> acls,
                        (client, request, wanted, because, refused) -> {}),
                new CertificateNames("RULE:^CN=(alice)$/$1/"),
                new BrokerCertificates(files, BROKER),
                node.refusals::add,
                null,
                () -> false);
        server = node.start(
                new Access("admin", "no one knows", true, false, true),
                new Tls(new PortCertificates(files, ClientCertificates.REQUESTED_UNVERIFIED), files, true),
                0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Acl allow(AclOperation operation, String host) {
        return new Acl(
                ResourceType.CLUSTER,
                PatternType.LITERAL,
                "kafka-cluster",
                "User:alice",
                host,
                operation,
                AclPermissionType.ALLOW);
    }

    /** For a client that trusts the CA, and has the certificate in a folder. */
    private static SSLContext with(Path certificate) throws IOException {
        Path settings = dir.resolve(certificate.getFileName() + ".properties");
        Files.writeString(
                settings,
                "ssl.keystore.type=PEM\nssl.truststore.type=PEM\nssl.truststore.location=" + authority.certificate()
                        + "\nssl.keystore.location=" + both(certificate) + "\n");
        return Certificates.client(settings);
    }

    private static Path both(Path certificate) throws IOException {
        return Files.writeString(
                dir.resolve(certificate.getFileName() + ".pem"),
                Files.readString(certificate.resolve("key.pem"))
                        + Files.readString(certificate.resolve("certificate.pem")));
    }

    private static HttpResponse<String> get(SSLContext client, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("https://127.0.0.1:" + server.address().getPort() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newBuilder().sslContext(client).build().send(request.build(), BodyHandlers.ofString());
    }

    @ParameterizedTest
    @CsvSource({
        "alice, /api/brokers, 200",
        "alice, /api/log-levels, 403",
        "broker-1, /bootstrap/seed-nodes, 200",
        "broker-1, /alive, 200",
        "broker-1, /api/brokers, 401"
    })
    void aCertificateGivesThePermissionsOfItsUser(String owner, String path, int status) throws Exception {
        HttpResponse<String> answer = get(with(authority.folder().resolve(owner)), path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }

    @Test
    void aNameWithoutARuleIsReported() throws Exception {
        assertThat(get(with(authority.folder().resolve("broker-1")), "/api/topics")
                        .body())
                .contains("no principal rule fits the certificate of CN=broker-1");
    }

    @Test
    void withoutACertificateAPasswordIsNeeded() throws Exception {
        Path settings = dir.resolve("trusting.properties");
        Files.writeString(
                settings, "ssl.truststore.type=PEM\nssl.truststore.location=" + authority.certificate() + "\n");
        SSLContext trusting = Certificates.client(settings);
        for (String path : List.of("/api/topics", "/alive", "/bootstrap/seed-nodes", "/")) {
            assertThat(get(trusting, path).statusCode()).as(path).isEqualTo(401);
        }
        String password = Base64.getEncoder().encodeToString("admin:no one knows".getBytes(StandardCharsets.UTF_8));
        assertThat(get(trusting, "/api/log-levels", "Authorization", "Basic " + password)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aCertificateOfAnotherCaIsRefused() throws Exception {
        Authority other = new Authority(dir.resolve("other"));
        other.create();
        SSLContext stranger = with(other.issueForUser("stranger"));
        HttpResponse<String> answer = get(stranger, "/alive");
        assertThat(answer.statusCode()).isEqualTo(401);
        assertThat(answer.body()).contains("The certificate of CN=stranger is not valid here");
        assertThat(node.refusals)
                .last()
                .satisfies(event -> assertThat(event.cause()).startsWith("the certificate is not valid: "));
    }
}
