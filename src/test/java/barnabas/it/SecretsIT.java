package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.oauth.SigningKeys;
import barnabas.gateway.RawClient;
import barnabas.gateway.SchemaRequest;
import barnabas.testkit.process.FreePorts;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker that logs everything it can, and secrets that can be recognized. They must not appear in its log, its events,
 * or any response or output: {@code mvn verify -Pfull -Dit.test=SecretsIT}.
 */
@Tag("cluster")
@Tag("side-by-side")
class SecretsIT {
    private static final String MANAGEMENT = "secret-of-management";
    private static final String KEY = "secret-of-the-key";
    private static final String ADMIN = "secret-of-admin";
    private static final String ANNA = "secret-of-anna";
    private static final String MISTYPED = "secret-mistyped";
    private static final String CONFIG = "secret-in-a-config";

    private static final String LOG_EVERYTHING = """
            <configuration>
              <appender name="all" class="ch.qos.logback.core.ConsoleAppender">
                <target>System.err</target>
                <encoder><pattern>%level %logger %msg%n</pattern></encoder>
              </appender>
              <root level="TRACE"><appender-ref ref="all"/></root>
            </configuration>
            """;

    @TempDir
    private static Path dir;

    private static final int TLS_PORT = FreePorts.take(1).get(0);
    private static final BrokerProcess broker = BrokerProcess.create();

    /** What everybody may see, by where it is from. */
    private static final Map<String, String> seen = Collections.synchronizedMap(new LinkedHashMap<>());

    private static String credential;
    private static String token;

    @BeforeAll
    static void start() throws Exception {
        Certificates certificates = new Certificates(dir);
        Path store = certificates.key("broker", "IP:127.0.0.1");
        encrypt(store);
        String administrator = Users.administrator(ADMIN);
        credential = administrator.replaceAll("(?s).*stored_key=([^,]+),.*", "$1");
        SigningKeys keys = new SigningKeys();
        Path published = Files.writeString(dir.resolve("keys.json"), keys.jwks());
        token = keys.token("carl", Duration.ofHours(1));
        Path logback = Files.writeString(dir.resolve("logback.xml"), LOG_EVERYTHING);
        String options = System.getenv().getOrDefault("JAVA_OPTS", "") + " -Dlogback.configurationFile=" + logback;
        broker.through(List.of("env", "JAVA_OPTS=" + options))
                .with(administrator)
                .with("security.oauth { jwks-url = \"file://%s\", issuer = \"%s\", audience = \"%s\" }"
                        .formatted(published, SigningKeys.ISSUER, SigningKeys.AUDIENCE))
                .with("management { password = " + MANAGEMENT + " }")
                .with(
                        "kafka { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN, SCRAM-SHA-512, OAUTHBEARER], insecure = true }")
                .with(
                        "kafka.listeners.tls { port = %d, protocol = SSL, tls { certificate = \"%s\", key-password = %s } }"
                                .formatted(TLS_PORT, store, KEY))
                .with("akka { loglevel = DEBUG, remote.artery { log-received-messages = on, log-sent-messages = on } }")
                .with("akka.actor.debug { receive = on, autoreceive = on, event-stream = on, unhandled = on }")
                .start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static void encrypt(Path file) throws Exception {
        char[] before = Certificates.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(file.toFile(), before);
        String alias = store.aliases().nextElement();
        store.setKeyEntry(alias, store.getKey(alias, before), KEY.toCharArray(), store.getCertificateChain(alias));
        try (var out = Files.newOutputStream(file)) {
            store.store(out, KEY.toCharArray());
        }
    }

    @Test
    void secretsAppearNowhere() throws Exception {
        changeUsersAndConfigs();
        authenticate();
        callEveryApi();
        callEveryRoute();
        runCommands();
        startWithFaultySettings();
        try (Stream<Path> files = Files.walk(broker.dataDir().resolve("events"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                see(file.toString(), Files.readAllBytes(file));
            }
        }
        see("log", broker.log().getBytes(StandardCharsets.UTF_8));
        assertThat(seen.get("log")).contains("TRACE ", "DEBUG ");
        assertNoSecrets();
    }

    private static void see(String where, byte[] what) {
        seen.put(
                where.equals("log") ? where : seen.size() + " " + where, new String(what, StandardCharsets.ISO_8859_1));
    }

    private static Map<String, Object> login(String user, String password) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                                .formatted(user, password));
    }

    private static void changeUsersAndConfigs() throws Exception {
        try (Admin admin = Clients.of(broker).admin(login("admin", ADMIN))) {
            Users.setPassword(admin, "anna", ANNA, ScramMechanism.SCRAM_SHA_512);
            ConfigResource one = new ConfigResource(ConfigResource.Type.BROKER, "1");
            ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
            for (ConfigResource resource : List.of(one, all)) {
                for (String key : List.of("ssl.keystore.password", "secret.of.a.tool")) {
                    AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, CONFIG), AlterConfigOp.OpType.SET);
                    try {
                        admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                                .all()
                                .get(20, TimeUnit.SECONDS);
                    } catch (ExecutionException refused) {
                        see("refused " + key, refused.toString().getBytes(StandardCharsets.UTF_8));
                    }
                }
            }
            DescribeConfigsOptions everything =
                    new DescribeConfigsOptions().includeSynonyms(true).includeDocumentation(true);
            see(
                    "DescribeConfigs",
                    admin.describeConfigs(List.of(one, all), everything)
                            .all()
                            .get(20, TimeUnit.SECONDS)
                            .toString()
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    private static RawClient choosing(String mechanism, int version) {
        RawClient client = new RawClient(broker.kafkaPort());
        client.send(ApiKeys.SASL_HANDSHAKE, version, 1, new SaslHandshakeRequestData().setMechanism(mechanism));
        client.receive(version, 1, new SaslHandshakeResponseData());
        return client;
    }

    private static void see(String where, RawClient client) {
        try {
            see(where, client.receive().array());
        } catch (UncheckedIOException closed) {
            // There is nothing to see.
        }
    }

    /** Some clients are configured with a mechanism that does not match their token. */
    private static void authenticate() {
        String valid = "n,,\1auth=Bearer " + token + "\1\1";
        String damaged = "n,,\1auth=Bearer " + MISTYPED + "." + token + "\1\1";
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-512", "OAUTHBEARER")) {
            for (String sent :
                    List.of("\0anna\0" + ANNA, "\0anna\0" + MISTYPED, MISTYPED, "n,," + MISTYPED, valid, damaged)) {
                byte[] bytes = sent.getBytes(StandardCharsets.UTF_8);
                try (RawClient client = choosing(mechanism, 1)) {
                    client.send(ApiKeys.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequestData().setAuthBytes(bytes));
                    see(mechanism, client);
                }
                try (RawClient client = choosing(mechanism, 0)) {
                    client.send(RawClient.framed(ByteBuffer.wrap(bytes)));
                    see(mechanism, client);
                }
            }
        }
    }

    /** What a user must not see of others is in the fields whose names say so. */
    private record Fields() implements SchemaRequest.Values {
        @Override
        public int count(String field) {
            return 1;
        }

        @Override
        public long number(String field) {
            return field.equals("acks") ? 1 : 0;
        }

        @Override
        public byte[] bytes(String field) {
            boolean secret = field.matches("salt|salted_password|auth_bytes");
            return (secret ? MISTYPED : "x").getBytes(StandardCharsets.UTF_8);
        }
    }

    private static RawClient admin() {
        RawClient client = choosing("PLAIN", 1);
        byte[] token = ("\0admin\0" + ADMIN).getBytes(StandardCharsets.UTF_8);
        client.send(ApiKeys.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequestData().setAuthBytes(token));
        client.receive();
        return client;
    }

    private static void callEveryApi() {
        List<ApiVersion> served;
        try (RawClient client = admin()) {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            served = List.copyOf(
                    client.receive(0, 1, new ApiVersionsResponseData()).apiKeys());
        }
        for (ApiVersion version : served) {
            ApiKeys api = ApiKeys.forId(version.apiKey());
            try (RawClient client = admin()) {
                client.send(SchemaRequest.frame(api, version.maxVersion(), 1, new Fields()));
                see(api.name, client);
                byte[] request = SchemaRequest.frame(api, version.maxVersion(), 1, new Fields());
                request[request.length - 1]++; // malformed, in most cases
                client.send(request);
                see(api.name, client);
            } catch (UncheckedIOException closed) {
                // by the first request
            }
        }
    }

    private static void callEveryRoute() throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        List<String> paths = List.of(
                "/",
                "/topics",
                "/topics/x",
                "/groups",
                "/brokers/1",
                "/events",
                "/metrics",
                "/ready",
                "/api/brokers",
                "/api/brokers/1",
                "/api/load",
                "/api/topics",
                "/api/topics/x",
                "/api/groups",
                "/api/cluster",
                "/api/cluster/voters",
                "/api/events",
                "/api/log-levels",
                "/api/security",
                "/api/traffic",
                "/api/topics/x/messages",
                "/cluster/members",
                "/bootstrap/seed-nodes",
                "/nowhere");
        for (String login :
                List.of("admin:" + MANAGEMENT, "admin:" + ADMIN, "anna:" + ANNA, "anna:" + MISTYPED, MISTYPED)) {
            String header = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
            for (String path : paths) {
                HttpRequest request = HttpRequest.newBuilder(broker.management().resolve(path))
                        .header("Authorization", header)
                        .timeout(Duration.ofSeconds(20))
                        .build();
                HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
                see(path, response.headers().toString().getBytes(StandardCharsets.UTF_8));
                see(path + " " + response.statusCode(), response.body());
            }
        }
    }

    private static void run(String password, String input, String... arguments) throws Exception {
        Path client = Files.writeString(
                dir.resolve("client.properties"),
                String.join(
                        "\n",
                        login("admin", password).entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + entry.getValue())
                                .toList()));
        List<String> command = new ArrayList<>(List.of(BrokerProcess.DISTRIBUTION
                .toAbsolutePath()
                .resolve("bin/barnabas")
                .toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "BARNABAS_BOOTSTRAP", broker.bootstrap(),
                        "BARNABAS_CLIENT_CONFIG", client.toString(),
                        "BARNABAS_MANAGEMENT", broker.management().getAuthority(),
                        "BARNABAS_MANAGEMENT_PASSWORD", password.equals(ADMIN) ? MANAGEMENT : password));
        Process process = builder.start();
        try (var in = process.outputWriter()) {
            in.write(input);
        }
        see(String.join(" ", arguments), process.getInputStream().readAllBytes());
    }

    private static void runCommands() throws Exception {
        for (String password : List.of(ADMIN, MISTYPED)) {
            for (String command : List.of(
                    "topic list",
                    "cluster status",
                    "doctor",
                    "user list",
                    "acl list",
                    "quota list",
                    "events",
                    "group list --debug")) {
                run(password, "", command.split(" "));
            }
        }
        run(ADMIN, MISTYPED + "\n", "user", "create", "bert", "--debug");
        run(ADMIN, MISTYPED + "\n", "user", "create", "", "--debug");
        run(ADMIN, MISTYPED + "\n", "hash-password");
    }

    private static void startWithFaultySettings() throws Exception {
        for (String setting : List.of(
                "security.users.bert = \"SCRAM-SHA-512=" + MISTYPED + "\"",
                "security.users.bert = \"" + MISTYPED + "\"",
                "management.password = [" + MISTYPED + "]",
                "management.pasword = " + MISTYPED,
                "management.password = " + MISTYPED + "$",
                "management.password = \"" + MISTYPED,
                "management.password = \"pbkdf2-sha256:" + MISTYPED + "\"",
                "kafka { protocol = SSL, tls { certificate = \"" + dir.resolve("broker.p12") + "\", key-password = "
                        + MISTYPED + " } }")) {
            try (BrokerProcess faulty = BrokerProcess.create().with(setting)) {
                BrokerProcess.Ended ended = faulty.startInVain();
                see(setting.replace(MISTYPED, "..."), (ended.out() + ended.err()).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void assertNoSecrets() {
        List<String> leaks = new ArrayList<>();
        String signature = token.substring(token.lastIndexOf('.') + 1);
        for (String secret : List.of(MANAGEMENT, KEY, ADMIN, ANNA, MISTYPED, CONFIG, credential, signature)) {
            for (String form : forms(secret)) {
                seen.forEach((where, text) -> {
                    int at = text.indexOf(form);
                    if (at >= 0) {
                        leaks.add(where + ": "
                                + text.substring(Math.max(0, at - 200), Math.min(text.length(), at + 100)));
                    }
                });
            }
        }
        assertThat(leaks).isEmpty();
    }

    /** As text, as bytes, and encoded as in HTTP. */
    private static List<String> forms(String secret) {
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        String numbers = Arrays.toString(bytes);
        return List.of(
                secret,
                HexFormat.of().formatHex(bytes),
                numbers.substring(1, numbers.length() - 1),
                Base64.getEncoder().withoutPadding().encodeToString(bytes));
    }
}
