package barnabas.metadata;

import static barnabas.metadata.Clusters.brokers;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.BalanceMode;
import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.ConfigChanges.Op;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the balancer's settings get into the metadata (rules W1, W9). */
class BalancePolicyTest {
    private static final String MODE = "barnabas.balance.mode";
    private static final String DRAINING = "barnabas.balance.draining";
    private static final FeatureSupport UPGRADED = broker -> OptionalInt.of(FeatureLevel.NEWEST);
    private static final BalancePolicy DEFAULTS = new BalancePolicy(BalanceMode.OFF, Set.of(), Set.of(), 50L << 20);

    private MetadataImage image = Clusters.withTopic(Clusters.of(1, 2, 3), "orders", 1, Map.of());

    private Outcome change(Target target, String name, String key, Op op, String value) {
        Decision<List<Outcome>> decision = new ConfigUpdates(image, Map.of(), UPGRADED)
                .decide(List.of(new ConfigChanges(target, name, List.of(new Change(key, op, value)), false)), false);
        image = Clusters.after(image, decision);
        return decision.answer().get(0);
    }

    @Test
    void brokersAreAppendedToAListAndSubtractedFromIt() {
        change(Target.BROKER, "", DRAINING, Op.APPEND, "3");
        change(Target.BROKER, "", DRAINING, Op.APPEND, "1,3");
        assertThat(BalancePolicy.of(image).usable(image)).isEqualTo(brokers(2));

        change(Target.BROKER, "", DRAINING, Op.SUBTRACT, "3,1");
        assertThat(BalancePolicy.of(image)).isEqualTo(DEFAULTS);
    }

    @ParameterizedTest
    @CsvSource({
        "'', draining, two, use the ids of brokers",
        "'', draining, -1, use the ids of brokers",
        "'', draining, 02, use the ids of brokers",
        "'', draining, '1,,2', use the ids of brokers",
        "'', no-leaders, 2147483648, use the ids of brokers",
        "'', no-leaders, '1,9', there is no broker 9",
        "'', mode, always, 'off, repair, on'",
        "'', bytes-per-second, 0, at least 1",
        "'', settle, 1s, can only be set in the configuration file",
        "'', mod, on, is not a setting",
        "2, mode, on, can only be set for all brokers"
    })
    void aBadValueIsRefusedWithItsReason(String broker, String key, String value, String reason) {
        Outcome outcome = change(Target.BROKER, broker, "barnabas.balance." + key, Op.SET, value);

        assertThat(outcome.error()).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(outcome.message()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, '', barnabas.balance.mode, on",
        "BROKER, '', barnabas.balance.draining, 1",
        "BROKER, '', barnabas.balance.no-leaders, 1",
        "BROKER, '', barnabas.balance.bytes-per-second, 1",
        "TOPIC, orders, barnabas.replication.factor, 3",
        "TOPIC, orders, barnabas.leader.racks, 'a,b'"
    })
    void aSettingNeedsTheFeatureLevel(Target target, String name, String key, String value) {
        image = image.replay(new FeatureLevelRaised(2));
        assertThat(change(target, name, key, Op.SET, value).message())
                .startsWith(key + " needs feature level 3")
                .contains("barnabas cluster finalize");

        image = image.replay(new FeatureLevelRaised(3));
        assertThat(change(target, name, key, Op.SET, value)).isEqualTo(Outcome.DONE);
    }

    @Test
    void whatAnOlderVersionHasStoredNeverTakesEffectAndBlocksNothing() {
        image = Clusters.withSetting(image.replay(new FeatureLevelRaised(2)), MODE, "on");
        image = Clusters.withSetting(image, DRAINING, "the old ones");
        assertThat(BalancePolicy.of(image)).isEqualTo(DEFAULTS);
        assertThat(BalancePolicy.of(image.replay(new FeatureLevelRaised(3))).draining())
                .isEmpty();
        assertThat(change(Target.BROKER, "", "max.connections", Op.SET, "5")).isEqualTo(Outcome.DONE);

        image = Clusters.after(image, FeatureLevelChange.raise(image, brokers(1), 3, UPGRADED));

        assertThat(image.clusterConfigs()).containsOnlyKeys("max.connections");
    }

    @Test
    void aNewClusterHasItsInitialModeUnlessAFounderIsTooOld() {
        assertThat(BalancePolicy.of(formed(UPGRADED)).mode()).isEqualTo(BalanceMode.REPAIR);
        assertThat(formed(broker -> OptionalInt.of(broker.value() == 2 ? 2 : 3)).clusterConfigs())
                .isEmpty();
    }

    @Test
    void theOldAlterConfigsKeepsTheBalancersSettingsUnlessItNamesThem() {
        change(Target.BROKER, "", MODE, Op.SET, "on");
        change(Target.BROKER, "", DRAINING, Op.SET, "3");
        change(Target.BROKER, "", "max.connections", Op.SET, "5");
        ConfigChanges replacement =
                new ConfigChanges(Target.BROKER, "", List.of(new Change(DRAINING, Op.SET, "2")), true);

        image = Clusters.after(image, new ConfigUpdates(image, Map.of(), UPGRADED).decide(List.of(replacement), false));

        assertThat(image.clusterConfigs()).isEqualTo(Map.of(MODE, "on", DRAINING, "2"));
    }

    @Test
    void aReplicationFactorNeedsAsManyBrokers() {
        assertThat(change(Target.TOPIC, "orders", "barnabas.replication.factor", Op.SET, "4")
                        .message())
                .endsWith("needs as many brokers, and the cluster has 3.");
    }

    @Test
    void theDiskLimitCanBeChangedFromFeatureLevelFourOn() {
        String key = "barnabas.balance.disk-limit";
        image = Clusters.atLevel(FeatureLevel.BALANCING, image);
        assertThat(change(Target.BROKER, "", key, Op.SET, "0.95").message()).contains("needs feature level 4");

        image = image.replay(new FeatureLevelRaised(4));
        assertThat(BalancePolicy.diskLimit(image, 0.7)).isEqualTo(0.7);
        assertThat(change(Target.BROKER, "", key, Op.SET, "95").error()).isEqualTo(Errors.INVALID_CONFIG);
        change(Target.BROKER, "", key, Op.SET, "0.95");
        assertThat(BalancePolicy.diskLimit(image, 0.7)).isEqualTo(0.95);
    }

    private static MetadataImage formed(FeatureSupport founders) {
        return Clusters.after(
                Clusters.atLevel(FeatureLevel.FIRST, Clusters.of(1)),
                new Decision<>(FeatureLevelChange.ofNewCluster(brokers(1, 2), founders, BalanceMode.REPAIR), ""));
    }
}
