package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.config.TopicSettings.TimestampType;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicConfigsTest {
    private static BrokerConfigLayers layers(Map<String, String> cluster, Map<String, String> node) {
        return new BrokerConfigLayers(Map.of(), cluster, node);
    }

    @Test
    void allKeysOfKafkasTopicConfigExistExceptThoseThatTheManualNames() throws IllegalAccessException {
        Set<String> absent = Set.of("message.downconversion.enable", "remote.copy.lag.ms", "remote.copy.lag.bytes");
        for (var field : TopicConfig.class.getFields()) {
            if (field.getName().endsWith("_CONFIG") && !field.isAnnotationPresent(Deprecated.class)) {
                String key = (String) field.get(null);
                assertThat(TopicConfigs.names().contains(key)).as(key).isEqualTo(!absent.contains(key));
            }
        }
    }

    @Test
    void theDefaultsAreKafkasExceptThatAcknowledgedRecordsAreFlushed() {
        assertThat(TopicConfigs.settings(Map.of(), layers(Map.of(), Map.of())))
                .isEqualTo(new TopicSettings(
                        Cleanup.DELETE,
                        Flush.ACKED,
                        TimestampType.CREATE_TIME,
                        Long.MAX_VALUE,
                        3_600_000,
                        1_048_588,
                        2_147_483_639,
                        1,
                        1 << 30,
                        Duration.ofDays(7),
                        4096,
                        -1,
                        604_800_000,
                        TopicSettings.Compaction.DEFAULT,
                        TopicSettings.Compression.PRODUCER,
                        TopicSettings.Tiering.OFF));
    }

    @Test
    void aNearerLayerOverridesAFartherOne() {
        Map<String, String> node = Map.of("log.retention.ms", "1", "log.retention.bytes", "1", "log.roll.ms", "1");
        Map<String, String> cluster = Map.of("log.retention.ms", "2", "log.retention.bytes", "2");
        Map<String, String> topic = Map.of("retention.ms", "3");

        TopicSettings settings = TopicConfigs.settings(topic, layers(cluster, node));

        assertThat(settings.retentionMs()).isEqualTo(3);
        assertThat(settings.retentionBytes()).isEqualTo(2);
        assertThat(settings.segmentAge()).isEqualTo(Duration.ofMillis(1));
    }

    @Test
    void valuesAreNormalizedUnlessTheyCannotBeRead() {
        assertThat(TopicConfigs.normalized(
                        Map.of("retention.ms", "+5000", "preallocate", "TRUE", "segment.ms", "x", "unknown", " 1")))
                .containsExactly(
                        entry("preallocate", "true"),
                        entry("retention.ms", "5000"),
                        entry("segment.ms", "x"),
                        entry("unknown", " 1"));
    }

    @Test
    void anInvalidStoredValueIsIgnored() {
        TopicSettings settings = TopicConfigs.settings(
                Map.of("segment.bytes", "17"), layers(Map.of("log.segment.bytes", "2097152"), Map.of()));

        assertThat(settings.segmentBytes()).isEqualTo(2_097_152);
    }

    @Test
    void namedValuesAreParsedAsInKafka() {
        TopicSettings settings = TopicConfigs.settings(
                Map.of(
                        "cleanup.policy", "compact, delete",
                        "message.timestamp.type", "LogAppendTime",
                        "barnabas.flush", "os"),
                layers(Map.of(), Map.of()));

        assertThat(settings.cleanup()).isEqualTo(Cleanup.COMPACT_AND_DELETE);
        assertThat(settings.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
        assertThat(settings.flush()).isEqualTo(Flush.OS);
    }

    @Test
    void theSettingsOfATopicDetermineItsCompression() {
        BrokerConfigLayers broker = layers(Map.of("compression.type", "zstd", "compression.zstd.level", "7"), Map.of());
        assertThat(TopicConfigs.settings(Map.of(), broker).compression())
                .isEqualTo(new TopicSettings.Compression("zstd", 7));
        assertThat(TopicConfigs.settings(Map.of("compression.type", "producer"), broker)
                        .compression()
                        .isProducers())
                .isTrue();
    }

    @Test
    void anyFlushIntervalMeansFlushAcked() {
        BrokerConfigLayers os = layers(Map.of(), Map.of("barnabas.flush", "os"));
        assertThat(List.of(Map.of("flush.messages", "1"), Map.of("flush.messages", "2"), Map.of("flush.ms", "1000")))
                .allSatisfy(topic ->
                        assertThat(TopicConfigs.settings(topic, os).flush()).isEqualTo(Flush.ACKED));
        assertThat(TopicConfigs.settings(Map.of("flush.ms", Long.toString(Long.MAX_VALUE)), os)
                        .flush())
                .isEqualTo(Flush.OS);
    }

    /** Kafka: "an empty list means infinite retention". */
    @Test
    void withoutACleanupPolicyNothingIsDeletedOrCompacted() {
        Map<String, String> topic = Map.of("cleanup.policy", "");
        assertThat(TopicConfigs.validate(topic)).isEqualTo(Outcome.DONE);
        Cleanup cleanup = TopicConfigs.settings(topic, layers(Map.of("log.cleanup.policy", "delete"), Map.of()))
                .cleanup();
        assertThat(cleanup.deletes()).isFalse();
        assertThat(cleanup.compacts()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "segment.bytes | 1048576",
                "retention.ms | -1",
                "cleanup.policy | compact,delete",
                "compression.gzip.level | -1",
                "leader.replication.throttled.replicas | *",
                "follower.replication.throttled.replicas | 0:1,1:2",
                "remote.storage.enable | true",
                "local.retention.bytes | -2",
                "barnabas.flush | os"
            })
    void valuesThatKafkaAcceptsAreAccepted(String key, String value) {
        assertThat(TopicConfigs.validate(Map.of(key, value))).isEqualTo(Outcome.DONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "segment.bytes | 1048575 | at least 1048576",
                "retention.ms | -2 | at least -1",
                "retention.ms | a while | Not a number of type LONG",
                "cleanup.policy | shred | String must be one of: compact, delete",
                "message.timestamp.type | Whenever | CreateTime, LogAppendTime",
                "min.insync.replicas | 0 | at least 1",
                "min.cleanable.dirty.ratio | 2 | no more than 1",
                "compression.gzip.level | 0 | from 1 to 9, or -1",
                "leader.replication.throttled.replicas | 0 | for all replicas, or a list",
                "unclean.leader.election.enable | maybe | Expected value to be either true or false",
                "barnabas.flush | never | acked, os",
                "flavour | plum | Topics have no setting flavour",
                "log.retention.hours | 24 | Topics have no setting log.retention.hours (for a topic, set retention.ms)",
                "log.retention-age | 1d | Topics have no setting log.retention-age (for a topic, set retention.ms)",
                "log.segment.bytes | 9 | Topics have no setting log.segment.bytes (for a topic, set segment.bytes)"
            })
    void valuesThatKafkaRefusesAreRefusedWithTheReason(String key, String value, String reason) {
        Outcome outcome = TopicConfigs.validate(Map.of(key, value));

        assertThat(outcome.error()).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(outcome.message()).contains(reason);
    }

    @Test
    void tooLongValuesAreRefused() {
        String long1024 = " ".repeat(1021) + "100";
        assertThat(TopicConfigs.validate(Map.of("retention.ms", long1024))).isEqualTo(Outcome.DONE);
        assertThat(TopicConfigs.validate(Map.of("retention.ms", " " + long1024)).message())
                .contains("more than 1024 characters");
    }

    @Test
    void threeReplicasOfTenThousandPartitionsCanBeThrottledByName() {
        String replicas = IntStream.range(0, 10_000)
                .mapToObj(partition -> partition + ":1," + partition + ":2," + partition + ":3")
                .collect(Collectors.joining(","));
        String key = "leader.replication.throttled.replicas";
        assertThat(TopicConfigs.validate(Map.of(key, replicas))).isEqualTo(Outcome.DONE);
        assertThat(TopicConfigs.validate(Map.of(key, replicas + "," + replicas)).message())
                .contains("more than 262144 characters");
    }

    @Test
    void theSettingsOfATopicDetermineItsCompaction() {
        Map<String, String> topic = Map.of(
                "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0.1",
                "min.compaction.lag.ms", "2",
                "max.compaction.lag.ms", "3");
        Map<String, String> cluster = Map.of("log.cleaner.delete.retention.ms", "4");
        assertThat(TopicConfigs.settings(topic, layers(cluster, Map.of())).compaction())
                .isEqualTo(new TopicSettings.Compaction(0.1, 2, 3, 4));
    }

    @Test
    void theMinimumCompactionLagMustNotExceedTheMaximum() {
        assertThat(TopicConfigs.validate(Map.of("min.compaction.lag.ms", "5", "max.compaction.lag.ms", "4"))
                        .message())
                .isEqualTo("min.compaction.lag.ms (5) must not be above max.compaction.lag.ms (4)");
    }
}
