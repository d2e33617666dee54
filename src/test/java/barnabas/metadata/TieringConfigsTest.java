package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TieringConfigsTest {
    private static final String ENABLE = "remote.storage.enable";
    private static final Map<String, String> TIERED = Map.of(ENABLE, "true");
    private static final Map<String, String> WITH_STORE = Map.of("remote.log.storage.system.enable", "true");
    private static final MetadataImage CLUSTER = Clusters.of(1);
    private static final MetadataImage OLD = Clusters.atLevel(FeatureLevel.TIERING - 1, CLUSTER);

    private static Outcome change(MetadataImage image, Map<String, String> before, Map<String, String> after) {
        return TieringConfigs.validateTopic(image, "orders", before, after, WITH_STORE);
    }

    private static void assertRefused(Outcome outcome, String cause) {
        assertThat(outcome.error()).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(outcome.message()).contains(cause);
    }

    @Test
    void aTopicCanBeTieredWhenTheClusterHasTheLevelAndAStore() {
        assertThat(change(CLUSTER, Map.of(), TIERED)).isEqualTo(Outcome.DONE);
        assertRefused(change(OLD, Map.of(), TIERED), "needs feature level 4");
        assertRefused(TieringConfigs.validateTopic(CLUSTER, "orders", Map.of(), TIERED, Map.of()), "set tiering.store");
    }

    @Test
    void tieringAndCompactionExcludeEachOtherInEitherOrder() {
        Map<String, String> both = Map.of(ENABLE, "true", "cleanup.policy", "compact,delete");

        assertRefused(change(CLUSTER, TIERED, both), "cleanup.policy=compact");
        assertRefused(change(CLUSTER, Map.of("cleanup.policy", "compact,delete"), both), "cleanup.policy=compact");
    }

    @Test
    void theBrokersDefaultCannotCompactATieredTopic() {
        Map<String, String> compacting = Map.of("log.cleanup.policy", "compact");
        Map<String, String> withOwnPolicy = Map.of(ENABLE, "true", "cleanup.policy", "delete");

        assertRefused(
                change(Clusters.withSetting(CLUSTER, "log.cleanup.policy", "compact"), Map.of(), TIERED),
                "the brokers' default");
        assertRefused(
                TieringConfigs.validateBroker(Clusters.withTopic(CLUSTER, "orders", 1, TIERED), compacting),
                "'orders'");
        assertThat(TieringConfigs.validateBroker(Clusters.withTopic(CLUSTER, "orders", 1, withOwnPolicy), compacting))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void switchingOffNeedsTheConsentToDelete() {
        assertRefused(change(CLUSTER, TIERED, Map.of()), "needs remote.log.delete.on.disable=true");
        assertRefused(change(CLUSTER, TIERED, Map.of(ENABLE, "false")), "needs remote.log.delete.on.disable=true");
        assertThat(change(CLUSTER, TIERED, Map.of(ENABLE, "false", "remote.log.delete.on.disable", "true")))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void aTopicThatUploadsNoMoreCannotHaveALocalRetention() {
        String noCopies = "remote.log.copy.disable";

        assertRefused(
                change(CLUSTER, TIERED, Map.of(ENABLE, "true", noCopies, "true", "local.retention.ms", "1")),
                "Set local.retention.ms to -2");
        assertRefused(
                change(CLUSTER, TIERED, Map.of(ENABLE, "true", noCopies, "true", "local.retention.bytes", "1")),
                "Set local.retention.bytes to -2");
        assertThat(change(CLUSTER, TIERED, Map.of(ENABLE, "true", noCopies, "true", "local.retention.ms", "-2")))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void aKeyThatAnOldVersionHasStoredGetsNoEffectByAnUpgrade() {
        MetadataImage old = Clusters.withTopic(OLD, "orders", 1, TIERED);
        MetadataImage upgraded = old;
        for (MetadataRecord record : TieringConfigs.changesAt(FeatureLevel.TIERING, old)) {
            upgraded = upgraded.replay(record);
        }

        assertThat(TieringConfigs.inForce(old, TIERED)).isEmpty();
        assertThat(change(old, TIERED, Map.of(ENABLE, "true", "retention.ms", "1")))
                .isEqualTo(Outcome.DONE);
        assertThat(upgraded.topic("orders").configs()).isEmpty();
    }

    @Test
    void theBrokersCannotKeepMoreThanTheTopic() {
        assertRefused(
                change(CLUSTER, TIERED, Map.of(ENABLE, "true", "local.retention.ms", "-1")), "retention.ms=604800000");
        assertRefused(
                change(CLUSTER, TIERED, Map.of(ENABLE, "true", "local.retention.bytes", "9", "retention.bytes", "8")),
                "retention.bytes=8");
        assertThat(change(
                        CLUSTER,
                        TIERED,
                        Map.of(ENABLE, "true", "local.retention.bytes", "9", "local.retention.ms", "-2")))
                .isEqualTo(Outcome.DONE);
    }
}
