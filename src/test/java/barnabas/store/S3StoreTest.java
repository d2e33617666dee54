package barnabas.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.it.Certificates;
import barnabas.model.Secret;
import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.LocalBroker;
import barnabas.tls.Authorities;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule U22, with a server that misbehaves as the test says. */
class S3StoreTest {
    private static final String LISTING = "<ListBucketResult><IsTruncated>%s</IsTruncated></ListBucketResult>";

    /** The last one answers all further requests. */
    private final Queue<HttpHandler> answers = new ConcurrentLinkedQueue<>();

    private final Queue<HttpExchange> requests = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(LocalBroker.address(0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange);
            (answers.size() > 1 ? answers.remove() : answers.element()).handle(exchange);
        });
        server.start();
        store = open("http", server, null);
        loadTheSdk();
    }

    private static ObjectStore open(String scheme, HttpServer at, TrustManager authorities) {
        return new StoreLocation.Bucket(
                        "records",
                        "prod/",
                        URI.create(scheme + "://127.0.0.1:" + at.getAddress().getPort()),
                        "us-east-1",
                        true,
                        authorities,
                        new StoreLocation.AccessKeys(new Secret("id"), new Secret("secret"), null),
                        null,
                        null)
                .open();
    }

    /** On a busy machine, loading its classes can use up an attempt, which tests count. */
    private void loadTheSdk() {
        answers.add(error(403, "AccessDenied"));
        assertThatThrownBy(() -> store.get("a", 0, 1)).isInstanceOf(StoreException.class);
        answers.clear();
        requests.clear();
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private static HttpHandler answer(int status, String body) {
        return exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        };
    }

    private static HttpHandler error(int status, String code) {
        return answer(status, "<Error><Code>" + code + "</Code></Error>");
    }

    @Test
    void aBusyServerIsAskedAgainButNotForEver() throws IOException {
        answers.addAll(List.of(error(503, "SlowDown"), answer(200, LISTING.formatted(false)), error(429, "SlowDown")));
        assertThat(store.list("")).isEmpty();
        requests.clear();

        assertThatThrownBy(() -> store.list(""))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("429 SlowDown");
        assertThat(requests).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "301, PermanentRedirect, 'tiering.s3.region is us-east-1, and the bucket is in eu-west-1'",
        "400, AuthorizationHeaderMalformed, the bucket is in eu-west-1",
        "403, AccessDenied, lack the permission s3:GetObject",
        "404, NoSuchBucket, there is no bucket",
        "404, '', check tiering.s3.endpoint"
    })
    void aRefusalIsNamedAtOnceAndIsNoMissingObject(int status, String code, String cause) {
        answers.addAll(List.of(error(status, code), answer(200, "a second attempt")));

        assertThatThrownBy(() -> store.get("a", 0, 1))
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll("s3://records/prod/", cause);
    }

    @Test
    void aClosedPortNamesTheEndpoint() {
        server.stop(0);

        assertThatThrownBy(() -> store.list(""))
                .hasMessageContainingAll("http://127.0.0.1:", "check tiering.s3.endpoint", "refused");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html><body>It works</body></html>",
                "<ListBucketResult><IsTrunc",
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"
            })
    void anIncompleteListingIsNoEmptyStore(String body) {
        answers.add(answer(200, body));

        assertThatThrownBy(() -> store.list("")).isInstanceOf(StoreException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBodyThatStallsOrIsCutIsReadAgain(boolean isCut) throws IOException {
        answers.add(exchange -> {
            exchange.sendResponseHeaders(200, 5);
            exchange.getResponseBody().write('w');
            exchange.getResponseBody().flush();
            if (isCut) {
                throw new IOException("this closes the connection");
            }
        });
        answers.add(answer(200, "whole"));

        assertThat(store.get("a", 0, 5)).isEqualTo(StandardCharsets.UTF_8.encode("whole"));
    }

    @Test
    void theBeginningOfAnObjectIsNotTakenForALaterRange() {
        answers.add(answer(200, "whole"));

        assertThatThrownBy(() -> store.get("a", 2, 2))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("ignored the range");
    }

    /** The object is larger than the sockets' buffers, so the write itself blocks. */
    @Test
    void anUploadThatTheServerStopsReadingEndsAndIsSentAgainWithItsMd5() throws Exception {
        byte[] bytes = new byte[6 << 20];
        answers.addAll(List.of(neverRead -> {}, answer(200, "")));

        store.put("a", ObjectStore.Content.of(bytes));

        String md5 = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        assertThat(requests)
                .extracting(each ->
                        each.getRequestURI() + " " + each.getRequestHeaders().getFirst("Content-MD5"))
                .hasSize(2)
                .containsOnly("/records/prod/a " + md5);
    }

    /** The whole request takes longer than the timeout for its progress. */
    @Test
    void aDownloadOnANarrowLinkIsNotEnded(@TempDir Path folder) throws IOException {
        try (TestBucket bucket = new TestBucket(folder)) {
            bucket.objects().put("a", ObjectStore.Content.of(new byte[150_000]));
            bucket.narrow(60_000);
            ObjectStore narrow = bucket.open();

            assertThat(narrow.get("a", 0, 150_000).remaining()).isEqualTo(150_000);
            assertThat(bucket.downloadedBytes()).isEqualTo(150_000);
            narrow.close();
        }
    }

    @Test
    void aListingThatIsAlwaysSlowSucceeds(@TempDir Path folder) throws IOException {
        try (TestBucket bucket = new TestBucket(folder)) {
            bucket.objects().put("a", ObjectStore.Content.EMPTY);
            bucket.delay(Duration.ofMillis(3200));
            ObjectStore slow = bucket.open();

            assertThat(slow.list("")).hasSize(1);
            slow.close();
        }
    }

    /** The test's server is the proxy. Nothing listens at the endpoint. */
    @Test
    void anUploadGoesThroughTheProxyWithItsTokenAndItsEncryption() throws IOException {
        answers.add(answer(200, ""));
        URI endpoint = URI.create("http://127.0.0.1:" + FreePorts.take(1).get(0));
        ObjectStore proxied = new StoreLocation.Bucket(
                        "records",
                        "",
                        endpoint,
                        "us-east-1",
                        true,
                        null,
                        new StoreLocation.AccessKeys(new Secret("id"), new Secret("secret"), new Secret("token")),
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                        new StoreLocation.Encryption("aws:kms", "key-1"))
                .open();

        proxied.put("a", ObjectStore.Content.EMPTY);
        proxied.close();

        assertThat(requests.element().getRequestURI()).isEqualTo(endpoint.resolve("/records/a"));
        assertThat(Stream.of("security-token", "server-side-encryption", "server-side-encryption-aws-kms-key-id"))
                .map(name -> requests.element().getRequestHeaders().getFirst("x-amz-" + name))
                .containsExactly("token", "aws:kms", "key-1");
    }

    @Test
    void aPrivateCaIsTrustedOnlyIfItIsNamed(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        HttpsServer secure = HttpsServer.create(LocalBroker.address(0), 0);
        secure.setHttpsConfigurator(
                new HttpsConfigurator(Certificates.serving(certificates.key("s3", "ip:127.0.0.1"))));
        secure.createContext("/", answer(200, LISTING.formatted(false)));
        secure.start();
        ObjectStore trusting = open("https", secure, Authorities.read(certificates.pem("s3")));
        ObjectStore other = open("https", secure, null);
        try {
            assertThat(trusting.list("")).isEmpty();
            assertThatThrownBy(() -> other.list("")).hasMessageContaining("is not trusted: check tiering.s3.ca");
        } finally {
            trusting.close();
            other.close();
            secure.stop(0);
        }
    }
}
