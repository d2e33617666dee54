package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Settings as programs for Alpakka Kafka write them. */
class AlpakkaSettingsTest {
    private static ConsumerSettings<String, String> consumer(String section) {
        return consumer(ConfigFactory.parseString(section));
    }

    private static ConsumerSettings<String, String> consumer(Config section) {
        return ConsumerSettings.create(section, new StringDeserializer(), new StringDeserializer());
    }

    private static ProducerSettings<String, String> producer(String section) {
        return ProducerSettings.create(
                ConfigFactory.parseString(section), new StringSerializer(), new StringSerializer());
    }

    @Test
    void aSectionMayInheritFromTheDefaults() {
        Config application = ConfigFactory.parseString(
                        "ours: ${" + ConsumerSettings.configPath() + "} { kafka-clients.group.id = billing }")
                .withFallback(ConfigFactory.defaultReference())
                .resolve();
        assertThat(consumer(application.getConfig("ours")).getProperties())
                .containsEntry("group.id", "billing")
                .containsEntry("client.id", "barnabas-client");
    }

    @Test
    void missingKeysHaveTheirDefaults() {
        var consumer = consumer("commit-timeout = 3s");
        assertThat(consumer.commitTimeout()).hasSeconds(3);
        assertThat(consumer.stopTimeout()).hasSeconds(30);
        assertThat(consumer.commitRefreshInterval()).isNull();
        assertThat(consumer.waitsForTopics()).isTrue();
        assertThat(consumer.connectionCheckerSettings())
                .isEqualTo(ConnectionCheckerSettings.Disabled())
                .isEqualTo(new ConnectionCheckerSettings(false, 3, Duration.ofSeconds(15), 2));
        assertThat(consumer.resetProtectionSettings())
                .isEqualTo(OffsetResetProtectionSettings.Disabled())
                .isEqualTo(new OffsetResetProtectionSettings(false, Long.MAX_VALUE, Duration.ofDays(100_000)));
        assertThat(producer("parallelism = 3").getProperty("batch.size")).isEqualTo("131072");
        assertThat(CommitterSettings.create(ConfigFactory.parseString("max-batch = 3")))
                .extracting(CommitterSettings::maxBatch, CommitterSettings::parallelism)
                .containsExactly(3L, 100);
    }

    @Test
    void aPropertyMayHaveQuotesOrBeAList() {
        var settings = producer("""
                kafka-clients {
                  "linger.ms" = 7, "batch.size" = 8, "transaction.timeout.ms" = 9
                  bootstrap.servers = ["one:9092", "two:9093"]
                }""");
        assertThat(settings.getProperties())
                .containsEntry("linger.ms", "7")
                .containsEntry("batch.size", "8")
                .containsEntry("transaction.timeout.ms", "9");
        assertThat(settings.resolve().connection().bootstrap()).hasToString("[one:9092, two:9093]");
    }

    @Test
    void theConfigurationAndTheCodeSetTheSame() {
        var checker = ConnectionCheckerSettings.create(1, Duration.ofMillis(200), 1.5);
        var protection = OffsetResetProtectionSettings.apply(10, Duration.ofHours(1));
        var inCode = consumer("wait-for-topics = off")
                .withStopTimeout(Duration.ZERO)
                .withCommitRefreshInterval(Duration.ofMinutes(2))
                .withConnectionChecker(checker)
                .withResetProtectionSettings(protection)
                .withPollInterval(Duration.ofMillis(5))
                .withDispatcher("no-such-dispatcher")
                .withGroupId("billing");
        var configured = consumer("""
                wait-for-topics = off, stop-timeout = 0, commit-refresh-interval = 2m, poll-interval = 5ms
                connection-checker { enable = true, max-retries = 1, check-interval = 200ms, backoff-factor = 1.5 }
                offset-reset-protection { enable = true, offset-threshold = 10, time-threshold = 1h }""");
        assertThat(List.of(inCode, configured)).allSatisfy(settings -> {
            assertThat(settings.waitsForTopics()).isFalse();
            assertThat(settings.stopTimeout()).isZero();
            assertThat(settings.commitRefreshInterval()).hasMinutes(2);
            assertThat(settings.connectionCheckerSettings()).isEqualTo(checker);
            assertThat(settings.resetProtectionSettings()).isEqualTo(protection);
        });
        assertThat(inCode.withCommitRefreshInterval(Duration.ZERO).commitRefreshInterval())
                .isNull();
    }

    @Test
    void aValueOutOfRangeIsNamed() {
        assertThatThrownBy(() -> consumer("").withStopTimeout(Duration.ofSeconds(-1)))
                .hasMessage("stop-timeout=-1000ms is negative");
        assertThatThrownBy(() -> consumer("commit-refresh-interval = often"))
                .hasMessageContaining("commit-refresh-interval");
        assertThatThrownBy(() -> consumer("connection-checker.max-retries = -1"))
                .hasMessage("connection-checker.max-retries=-1 is negative");
        assertThatThrownBy(() -> consumer("connection-checker.check-interval = 0"))
                .hasMessage("connection-checker.check-interval=0ms is not positive");
        assertThatThrownBy(() -> ConnectionCheckerSettings.Disabled().withFactor(0))
                .hasMessage("connection-checker.backoff-factor=0.0 is not positive");
        assertThatThrownBy(() -> consumer("offset-reset-protection.offset-threshold = 0"))
                .hasMessage("offset-reset-protection.offset-threshold=0 is not positive");
        assertThatThrownBy(() -> OffsetResetProtectionSettings.apply(1, Duration.ZERO))
                .hasMessage("offset-reset-protection.time-threshold=0ms is not positive");
    }

    @Test
    void enrichmentRunsOnceForEachStartAndSeesLaterChanges() {
        AtomicInteger runs = new AtomicInteger();
        var settings = consumer("")
                .withEnrichCompletionStage(given -> CompletableFuture.completedFuture(
                        given.withClientId(given.getProperty("group.id") + runs.incrementAndGet())))
                .withGroupId("billing");
        assertThat(runs).hasValue(0);
        var twice = settings.enriched().thenCompose(ConsumerSettings::enriched);
        assertThat(twice)
                .isCompletedWithValueMatching(
                        result -> result.getProperty("client.id").equals("billing1"));
        assertThat(settings.enriched())
                .isCompletedWithValueMatching(
                        result -> result.getProperty("client.id").equals("billing2"));
    }

    @Test
    void aFunctionThatThrowsOrReturnsNullFailsTheEnrichment() {
        var plain = producer("");
        assertThat(plain.enriched()).isCompletedWithValue(plain);
        var closed = new IllegalStateException("the vault is closed");
        var thrown = plain.withEnrichCompletionStage(given -> {
                    throw closed;
                })
                .enriched();
        assertThatThrownBy(thrown.toCompletableFuture()::join).cause().isSameAs(closed);
        var noStage = plain.withEnrichCompletionStage(given -> null).enriched();
        var noSettings = plain.withEnrichCompletionStage(given -> CompletableFuture.completedFuture(null))
                .enriched();
        assertThatThrownBy(noStage.toCompletableFuture()::join).hasMessageContaining("returned null");
        assertThatThrownBy(noSettings.toCompletableFuture()::join).hasMessageContaining("returned null");
    }

    @Test
    void assignmentStrategiesAreKeptAndCauseTheWarning() {
        var settings = consumer("")
                .withBootstrapServers("one:9092")
                .withPartitionAssignmentStrategies(new String[] {"shop.First", "shop.Second"});
        assertThat(settings.getProperty("partition.assignment.strategy")).isEqualTo("shop.First,shop.Second");
        assertThat(SettingsTest.warnings(settings::resolve))
                .containsExactly("client properties=[partition.assignment.strategy] have no effect");
    }

    @Test
    void deliveryHasAlpakkasNames() {
        var forgetting = CommitterSettings.create(ConfigFactory.empty()).withDelivery(CommitDelivery.sendAndForget());
        assertThat(forgetting.delivery()).isEqualTo(CommitterSettings.CommitDelivery.SEND_AND_FORGET);
        assertThat(forgetting.withDelivery(CommitDelivery.waitForAck()).delivery())
                .isEqualTo(CommitterSettings.CommitDelivery.WAIT_FOR_ACK);
    }
}
