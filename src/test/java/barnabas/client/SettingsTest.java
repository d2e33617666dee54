package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.client.consume.ConsumeOptions;
import barnabas.client.net.Security;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SettingsTest {
    private static final Config CLIENT =
            ConfigFactory.parseResources("reference.conf").resolve().getConfig("barnabas.client");

    private static ProducerSettings<String, String> producer() {
        return ProducerSettings.create(
                        CLIENT.getConfig("producer"),
                        CLIENT.getConfig("connection"),
                        new StringSerializer(),
                        new StringSerializer())
                .withBootstrapServers("one:9092,two:9093");
    }

    private static ConsumerSettings<String, String> consumer() {
        return ConsumerSettings.create(
                        CLIENT.getConfig("consumer"),
                        CLIENT.getConfig("connection"),
                        new StringDeserializer(),
                        new StringDeserializer())
                .withBootstrapServers("one:9092");
    }

    @Test
    void defaultsAreThoseOfKafkaClientsUnlessReferenceConfDiffers() {
        var produce = producer().resolve().produce();
        assertThat(produce.acks()).isEqualTo((short) -1);
        assertThat(produce.idempotent()).isTrue();
        assertThat(produce.inFlightMax()).isEqualTo(5);
        assertThat(produce.deliveryTimeoutMs()).isEqualTo(120_000);
        assertThat(produce.batchBytes()).isEqualTo(131_072);
        assertThat(produce.lingerMs()).isZero();
        var connection = producer().resolve().connection();
        assertThat(connection.bootstrap()).hasToString("[one:9092, two:9093]");
        assertThat(connection.clientId()).isEqualTo("barnabas-client");
        var consume = consumer().resolve().consume();
        assertThat(consume.maxWaitMs()).isEqualTo(500);
        assertThat(consume.reset()).isEqualTo(ConsumeOptions.Reset.NOT_SET);
        assertThat(consume.readCommitted()).isFalse();
    }

    @Test
    void settingsOfKafkaClientsWorkInCodeAndInTheConfiguration() {
        Config own = ConfigFactory.parseString("kafka-clients { linger.ms = 7, compression.type = lz4 }")
                .withFallback(CLIENT.getConfig("producer"));
        var settings = ProducerSettings.create(
                        own, CLIENT.getConfig("connection"), new StringSerializer(), new StringSerializer())
                .withBootstrapServers("one:9092")
                .withProperty("compression.type", "zstd");
        assertThat(settings.resolve().produce().lingerMs()).isEqualTo(7);
        assertThat(settings.resolve().produce().codec()).isEqualTo("zstd");
        assertThat(consumer()
                        .withProperty("isolation.level", "read_committed")
                        .withProperty("client.rack", "r1")
                        .resolve()
                        .consume())
                .matches(ConsumeOptions::readCommitted)
                .matches(options -> options.rack().equals("r1"));
    }

    /** What the client logs as warnings meanwhile. */
    static List<String> warnings(Runnable action) {
        Logger logger = (Logger) LoggerFactory.getLogger("barnabas.client");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            action.run();
        } finally {
            logger.detachAppender(log);
        }
        return log.list.stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .filter(event ->
                        event.getThreadName().equals(Thread.currentThread().getName()))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void settingsWithoutEffectCauseOneWarning() {
        var useless = producer().withProperty("no.such.thing", "1").withProperty("buffer.memory", "2");
        assertThat(warnings(useless::resolve))
                .containsExactly("client properties=[buffer.memory, no.such.thing] have no effect");
        assertThat(warnings(producer().withProperty("allow.auto.create.topics", "false")::resolve))
                .isEmpty();
    }

    @Test
    void sectionsFromAnEarlierReleaseGetTheNewKeysAndNoProperties() {
        var consumer = ConsumerSettings.create(
                ConfigFactory.parseString(
                        "buffer-bytes = 1 MiB, commit-timeout = 1s, revocation-timeout = 2s, kafka-clients {}"),
                CLIENT.getConfig("connection"),
                new StringDeserializer(),
                new StringDeserializer());
        assertThat(consumer.stopTimeout()).hasSeconds(30);
        var producer = ProducerSettings.create(
                ConfigFactory.parseString(
                        "parallelism = 1, buffer-bytes = 1 MiB, close-timeout = 1s, kafka-clients {}"),
                CLIENT.getConfig("connection"),
                new StringSerializer(),
                new StringSerializer());
        assertThat(producer.eosCommitInterval()).hasMillis(100);
        assertThat(producer.getProperties()).containsOnlyKeys("client.id");
    }

    @Test
    void weakerAcksDisableIdempotenceUnlessItIsSetExplicitly() {
        assertThat(producer().withProperty("acks", "1").resolve().produce().idempotent())
                .isFalse();
        assertThatThrownBy(() -> producer()
                        .withProperty("acks", "1")
                        .withProperty("enable.idempotence", "true")
                        .resolve())
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("acks=1");
    }

    @Test
    void theDeliveryTimeoutSufficesForOneRequest() {
        assertThatThrownBy(() ->
                        producer().withProperty("delivery.timeout.ms", "29999").resolve())
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("delivery.timeout.ms=29999")
                .hasMessageContaining("30000");
        assertThat(producer()
                        .withProperty("request.timeout.ms", "200000")
                        .resolve()
                        .produce()
                        .deliveryTimeoutMs())
                .isEqualTo(200_000);
    }

    @Test
    void invalidSettingsAreNamedInTheError() {
        assertThatThrownBy(() -> producer().withBootstrapServers("").resolve())
                .hasMessageContaining("bootstrap.servers");
        assertThatThrownBy(() -> producer().withBootstrapServers("one").resolve())
                .hasMessageContaining("one");
        assertThatThrownBy(() -> producer().withProperty("linger.ms", "soon").resolve())
                .hasMessageContaining("linger.ms");
        assertThatThrownBy(() ->
                        consumer().withProperty("auto.offset.reset", "middle").resolve())
                .hasMessageContaining("auto.offset.reset");
    }

    @Test
    void settingsAreImmutable() {
        var one = producer();
        var other = one.withProperty("linger.ms", "9").withParallelism(3).withBufferBytes(4);
        assertThat(one.getProperty("linger.ms")).isEqualTo("0");
        assertThat(one.parallelism()).isEqualTo(10_000);
        assertThat(other.getProperty("linger.ms")).isEqualTo("9");
        assertThat(other.parallelism()).isEqualTo(3);
        assertThat(other.bufferBytes()).isEqualTo(4);
    }

    @Test
    void unsupportedSettingsAreRefused() {
        assertThatThrownBy(() -> producer()
                        .withProperty("security.protocol", "SASL_PLAINTEXT")
                        .resolve())
                .hasMessageContaining("sasl.mechanism=GSSAPI is not supported");
        assertThatThrownBy(
                        () -> producer().withProperty("transactional.id", "t").resolve())
                .hasMessageContaining("transactional.id");
        assertThatThrownBy(() ->
                        consumer().withProperty("enable.auto.commit", "true").resolve())
                .hasMessageContaining("Committer");
    }

    @Test
    void settingsOfTlsAndSaslAreThoseOfKafkaClients() {
        var secured = producer()
                .withProperty("security.protocol", "SASL_SSL")
                .withProperty("sasl.mechanism", "SCRAM-SHA-512")
                .withProperty(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"anna\" password=\"pears\";")
                .resolve()
                .connection()
                .security();
        assertThat(secured.tls()).isNotNull();
        var engine = secured.tls().engine("localhost", 9093);
        assertThat(engine.getUseClientMode()).isTrue();
        assertThat(engine.getSSLParameters().getEndpointIdentificationAlgorithm())
                .isEqualToIgnoringCase("HTTPS");
        assertThat(secured.sasl())
                .isInstanceOfSatisfying(
                        Security.Credentials.class,
                        credentials -> assertThat(credentials.username()).isEqualTo("anna"));
        assertThat(secured.toString()).as("no secret is logged").doesNotContain("pears");
    }

    @Test
    void anUnreadableStoreAndAMissingPasswordFailAtOnce() {
        assertThatThrownBy(() -> producer()
                        .withProperty("security.protocol", "SSL")
                        .withProperty("ssl.truststore.location", "/no/such/store")
                        .resolve())
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("/no/such/store");
        assertThatThrownBy(() -> producer()
                        .withProperty("security.protocol", "SASL_PLAINTEXT")
                        .withProperty("sasl.mechanism", "PLAIN")
                        .withProperty(
                                "sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"anna\";")
                        .resolve())
                .hasMessage("sasl.jaas.config has no password");
    }

    @Test
    void anInvalidCommitterSettingIsRefusedWithTheValidValues() {
        Config committer = CLIENT.getConfig("committer");
        assertThat(CommitterSettings.create(
                        ConfigFactory.parseString("delivery = SendAndForget, when = NextOffsetObserved")
                                .withFallback(committer)))
                .extracting(CommitterSettings::delivery, CommitterSettings::when)
                .containsExactly(CommitterSettings.CommitDelivery.SEND_AND_FORGET, CommitWhen.NEXT_OFFSET_OBSERVED);
        for (String path : new String[] {"delivery", "when"}) {
            Config wrong = ConfigFactory.parseString(path + " = Soon").withFallback(committer);
            assertThatThrownBy(() -> CommitterSettings.create(wrong))
                    .isInstanceOf(ConfigException.BadValue.class)
                    .hasMessageContaining("'Soon' must be one of ");
        }
    }
}
