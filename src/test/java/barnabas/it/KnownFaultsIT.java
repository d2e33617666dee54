package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.access.Credentials;
import barnabas.bench.machine.ProcessUse;
import barnabas.gateway.RawClient;
import barnabas.gateway.SchemaRequest;
import barnabas.records.BatchHeader;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What has ended, blocked or deceived other brokers, sent to a small one. Meanwhile a healthy producer uses it. The CVEs
 * are those of Apache Kafka, unless a comment names another project.
 */
class KnownFaultsIT {
    private static final String CREDENTIAL = "SCRAM-SHA-512="
            + Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_512, "pears"))
                    .value();

    /** Enough for the heap, code, threads and buffers of a broker with {@code -Xmx256m}. */
    private static final long RESIDENT_KB_MAX = 640 << 10;

    private static final int USERS_PORT = FreePorts.take(1).get(0);

    /** Clients of its main port may do everything, those of the other need a password and ACLs. */
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            .heap("-Xmx256m")
            .with("kafka.listeners.users { port = " + USERS_PORT
                    + ", protocol = SASL_PLAINTEXT, mechanisms = [PLAIN, SCRAM-SHA-512], insecure = true }")
            .with("security { users { anna = \"" + CREDENTIAL + "\", admin = \"" + CREDENTIAL + "\" } }")
            .with("security.super-users = [\"User:ANONYMOUS\", \"User:admin\"]");

    private static AckedRecords bystander;

    @BeforeAll
    static void startAHealthyProducer() throws Exception {
        Clients clients = Clients.of(broker);
        clients.createTopic("healthy", 1, Map.of("retention.bytes", "33554432", "segment.bytes", "8388608"));
        clients.createTopic("target", 1, Map.of());
        // If the broker ends, so does the test.
        Map<String, Object> settings =
                Map.of("retries", 0, "linger.ms", 50, "request.timeout.ms", 10_000, "delivery.timeout.ms", 11_000);
        bystander = new AckedRecords(clients.producer(settings), "healthy", 1);
    }

    @AfterEach
    void theHealthyProducerContinues() throws Exception {
        long acks = bystander.acks();
        await("the healthy producer continues").until(() -> bystander.acks() > acks);
        assertThat(bystander.failures()).isEmpty();
        assertThat(ProcessUse.of(broker.pid()).residentKb()).isLessThan(RESIDENT_KB_MAX);
        assertThat(broker.log()).doesNotContain("OutOfMemory").doesNotContain("ERROR");
    }

    @AfterAll
    static void stopTheProducer() throws Exception {
        bystander.finish();
        bystander.close();
    }

    // Authentication

    private static RawClient choosing(String mechanism) {
        RawClient client = new RawClient(USERS_PORT);
        client.send(ApiKeys.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequestData().setMechanism(mechanism));
        client.receive(1, 1, new SaslHandshakeResponseData());
        return client;
    }

    private static SaslAuthenticateResponseData answer(RawClient client, String token) {
        byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
        client.send(ApiKeys.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequestData().setAuthBytes(bytes));
        return client.receive(2, 2, new SaslAuthenticateResponseData());
    }

    private static RawClient anna() {
        RawClient client = choosing("PLAIN");
        assertThat(answer(client, "\0anna\0pears").errorCode()).isZero();
        return client;
    }

    private static void assertRefused(String mechanism, String token) {
        try (RawClient client = choosing(mechanism)) {
            assertThat(answer(client, token).errorCode()).as(token).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    /** CVE-2017-12610: a client could name another user than the one that it had authenticated as. */
    @Test
    void aUserCannotActAsAnother() {
        assertRefused("PLAIN", "admin\0anna\0pears");
        assertRefused("SCRAM-SHA-512", "n,a=admin,n=anna,r=abc");
    }

    /** CVE-2026-33558. Kafka's class for SCRAM quotes a token that it cannot read. */
    @Test
    void aPasswordIsNotLoggedIfTheClientIsConfiguredForAnotherMechanism() {
        assertRefused("SCRAM-SHA-512", "\0anna\0pears");
        await("the refusal is logged").until(() -> broker.log().contains("Authentication failed with SCRAM-SHA-512"));
        assertThat(broker.log()).doesNotContain("pears");
    }

    /** What a client sends last to prove that it knows the password. */
    private static String proof(ScramSaslClient scram, RawClient client) throws SaslException {
        String first = new String(scram.evaluateChallenge(new byte[0]), StandardCharsets.UTF_8);
        byte[] challenge = answer(client, first).authBytes();
        return new String(scram.evaluateChallenge(challenge), StandardCharsets.UTF_8);
    }

    private static ScramSaslClient scram() throws Exception {
        return new ScramSaslClient(ScramMechanism.SCRAM_SHA_512, callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName("anna");
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword("pears".toCharArray());
                }
            }
        });
    }

    /** CVE-2024-56128: the broker's own random number was not compared. */
    @Test
    void aProofCannotBeReplayedOrTruncated() throws Exception {
        String recorded;
        try (RawClient client = choosing("SCRAM-SHA-512")) {
            recorded = proof(scram(), client);
            assertThat(answer(client, recorded).errorCode()).isZero();
        }
        List<UnaryOperator<String>> forgeries = List.of(
                proof -> recorded,
                proof -> proof.substring(0, proof.length() - 1),
                proof -> proof.substring(0, proof.indexOf(",p=")),
                proof -> "");
        for (UnaryOperator<String> forgery : forgeries) {
            try (RawClient client = choosing("SCRAM-SHA-512")) {
                String forged = forgery.apply(proof(scram(), client));
                assertThat(answer(client, forged).errorCode())
                        .as(forged)
                        .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            }
        }
    }

    /** CVE-2026-111115: before the client had authenticated, each of these fields became an object that was kept. */
    @Test
    void unknownFieldsInAHeaderAreSkipped() {
        int count = MessageUtil.MAX_TAGGED_FIELD_COUNT;
        ByteBuffer request = ByteBuffer.allocate(32 << 10);
        request.putShort(ApiKeys.API_VERSIONS.id).putShort((short) 4).putInt(7).putShort((short) -1);
        ByteUtils.writeUnsignedVarint(count, request);
        request.position(request.position() + 2 * count); // the tag 0 with a length of 0
        request.put(new byte[] {2, 'x', 2, '1', 0}); // name and version of the client
        try (RawClient client = new RawClient(USERS_PORT)) {
            for (int i = 0; i < 100; i++) {
                client.send(RawClient.framed(request.duplicate().flip()));
                assertThat(client.receive(4, 7, new ApiVersionsResponseData()).errorCode())
                        .isZero();
            }
        }
    }

    // Requests that kafka-clients would not send

    private static List<ApiVersion> served() {
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            return List.copyOf(
                    client.receive(0, 1, new ApiVersionsResponseData()).apiKeys());
        }
    }

    /** One field is empty or null. All others have a value that is allowed. */
    private static final class OneEmpty implements SchemaRequest.Values {
        private final int which;
        private final boolean isNull;
        private int fields;

        OneEmpty(int which, boolean isNull) {
            this.which = which;
            this.isNull = isNull;
        }

        private boolean isChosen() {
            return fields++ == which;
        }

        @Override
        public int count(String field) {
            return !isChosen() ? 1 : isNull ? -1 : 0;
        }

        @Override
        public byte[] bytes(String field) {
            return !isChosen() ? new byte[] {'x'} : isNull ? null : new byte[0];
        }

        @Override
        public long number(String field) {
            return field.equals("acks") ? 1 : 0; // with acks=0 there would be no response
        }
    }

    enum Sender {
        UNAUTHENTICATED,
        /** Its permissions are checked before the rest. */
        WITHOUT_PERMISSIONS,
        SUPER_USER;

        RawClient connect() {
            return switch (this) {
                case UNAUTHENTICATED -> new RawClient(USERS_PORT);
                case WITHOUT_PERMISSIONS -> anna();
                case SUPER_USER -> new RawClient(broker.kafkaPort());
            };
        }
    }

    /** CVE-2026-83525: an empty array ended a broker. */
    @ParameterizedTest
    @EnumSource(Sender.class)
    void emptyAndMissingFieldsAreHarmless(Sender sender) {
        RawClient client = sender.connect();
        for (ApiVersion served : served()) {
            ApiKeys api = ApiKeys.forId(served.apiKey());
            OneEmpty none = new OneEmpty(-1, false);
            SchemaRequest.frame(api, served.maxVersion(), 1, none);
            for (int i = 0; i < 2 * none.fields; i++) {
                byte[] request = SchemaRequest.frame(api, served.maxVersion(), i, new OneEmpty(i / 2, i % 2 == 0));
                if (!answers(client.send(request), api + " request=" + i)) {
                    client.close();
                    client = sender.connect();
                }
            }
        }
        client.close();
    }

    /** Some ten thousand requests. A failure names the seed of the request. */
    @Tag("system")
    @ParameterizedTest
    @EnumSource(
            value = Sender.class,
            names = {"WITHOUT_PERMISSIONS", "SUPER_USER"})
    void randomRequestsAreHarmless(Sender sender) {
        List<ApiVersion> served = served();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(25);
        RawClient client = sender.connect();
        for (long seed = System.currentTimeMillis(); System.nanoTime() < end; seed++) {
            Random random = new Random(seed);
            ApiVersion api = served.get(random.nextInt(served.size()));
            ApiKeys key = ApiKeys.forId(api.apiKey());
            short version = (short) (api.minVersion() + random.nextInt(api.maxVersion() - api.minVersion() + 1));
            if (key.messageType.requestSchemas()[version] == null) { // the oldest ones of Produce
                version = api.maxVersion();
            }
            byte[] request = SchemaRequest.frame(key, version, 1, new RandomValues(random));
            if (!answers(client.send(request), key + " seed=" + seed)) {
                client.close();
                client = sender.connect();
            }
        }
        client.close();
    }

    /** Returns false if the broker has closed the connection instead. */
    private static boolean answers(RawClient client, String request) {
        try {
            client.receive();
            return true;
        } catch (UncheckedIOException closed) {
            assertThat(closed.getCause()).as(request).isNotInstanceOf(SocketTimeoutException.class);
            return false;
        }
    }

    private static ProduceRequestData produce(ByteBuffer batch) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(5000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName("target")
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(0)
                                .setRecords(MemoryRecords.readableRecords(batch)))));
        return request;
    }

    private static Errors produced(RawClient client, ByteBuffer batch) {
        client.send(ApiKeys.PRODUCE, 9, 1, produce(batch));
        return Errors.forCode(client.receive(9, 1, new ProduceResponseData())
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    /** CVE-2018-17196: the request said that there was no transaction, and the batch said that there was. */
    @Test
    void aBatchOfATransactionNeedsATransactionalId() {
        ByteBuffer batch = MemoryRecords.withTransactionalRecords(
                        Compression.NONE, 5, (short) 0, 0, new SimpleRecord(System.currentTimeMillis(), new byte[1]))
                .buffer();
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            assertThat(produced(client, batch)).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
    }

    /** CVE-2018-1288: a client that said that it was a replica was treated as one. */
    @Test
    void aClientIsNoReplicaBecauseItSaysSo() {
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(0)
                .setMaxBytes(1000)
                .setTopics(List.of(new FetchTopic()
                        .setTopic("target")
                        .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1000)))));
        try (RawClient client = anna()) {
            client.send(ApiKeys.FETCH, 12, 1, request.setReplicaId(1));
            FetchResponseData response = client.receive(12, 1, new FetchResponseData());
            assertThat(response.responses().get(0).partitions().get(0).errorCode())
                    .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
    }

    /** A batch with one record of zeros, which is written in parts because it may be large. */
    private static ByteBuffer bomb(String codec, int bytes) throws IOException {
        Compression compression = Compression.of(CompressionType.forName(codec)).build();
        ByteBuffer small = MemoryRecords.withRecords(
                        compression, new SimpleRecord(System.currentTimeMillis(), new byte[1]))
                .buffer();
        ByteBufferOutputStream batch = new ByteBufferOutputStream(1 << 20);
        batch.write(small.slice(0, BatchHeader.SIZE));
        ByteBuffer length = ByteBuffer.allocate(5);
        ByteUtils.writeVarint(bytes, length);
        try (OutputStream records = compression.wrapForOutput(batch, (byte) 2)) {
            records.write(length.array(), 0, length.position());
            byte[] zeros = new byte[1 << 20];
            for (int left = bytes; left > 0; left -= zeros.length) {
                records.write(zeros, 0, Math.min(left, zeros.length));
            }
        }
        ByteBuffer sealed = batch.buffer().flip();
        sealed.putInt(8, sealed.limit() - BatchHeader.LENGTH_OVERHEAD);
        CRC32C crc = new CRC32C();
        crc.update(sealed.slice(21, sealed.limit() - 21));
        return sealed.putInt(17, (int) crc.getValue());
    }

    /** CVE-2023-34455 of snappy, and others. */
    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void aBatchThatExpandsAThousandfoldIsRefused(String codec) throws Exception {
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            assertThat(produced(client, bomb(codec, 100_000_000))).isEqualTo(Errors.INVALID_RECORD);
            assertThat(produced(client, bomb(codec, 1000))).isEqualTo(Errors.NONE);
        }
    }

    /** CVE-2023-25194, CVE-2024-31141, CVE-2025-27817 and others: a client let the broker load, read or connect. */
    @Test
    void theConfigurationNamesNoClassesFilesOrAddresses() throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Admin admin = Clients.of(broker).admin()) {
            String url = "http://127.0.0.1:" + listening.getLocalPort() + "/";
            Map<String, String> ofBroker = Map.of(
                    "metric.reporters", "javax.script.ScriptEngineManager",
                    "ssl.keystore.location", "/etc/hostname",
                    "config.providers", "file",
                    "sasl.oauthbearer.jwks.endpoint.url", url,
                    "listener.name.users.scram-sha-512.sasl.jaas.config",
                            "com.sun.security.auth.module.JndiLoginModule required user.provider.url=\"" + url + "\";",
                    "log.cleaner.threads", "${file:/etc/hostname:x}");
            ofBroker.forEach((key, value) -> assertInvalid(admin, ConfigResource.Type.BROKER, "1", key, value));
            for (String value : List.of("${file:/etc/hostname:x}", "${env:HOME}", url)) {
                assertInvalid(admin, ConfigResource.Type.TOPIC, "target", "compression.type", value);
                assertInvalid(admin, ConfigResource.Type.GROUP, "readers", "consumer.session.timeout.ms", value);
            }
            listening.setSoTimeout(1);
            assertThatThrownBy(listening::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void assertInvalid(Admin admin, ConfigResource.Type type, String name, String key, String value) {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(set)))
                        .all()
                        .get(20, TimeUnit.SECONDS))
                .as("%s=%s", key, value)
                .cause()
                .isInstanceOf(InvalidConfigurationException.class);
    }
}
