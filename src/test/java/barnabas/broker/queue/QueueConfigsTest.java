package barnabas.broker.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueSettings.Start;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueConfigsTest {
    private static QueueSettings of(Map<String, String> node, Map<String, String> own) {
        return new QueueConfigs(node, 1).of(Clusters.EMPTY.replay(new GroupConfigChanged("workers", own)), "workers");
    }

    @Test
    void aGroupWithoutSettingsHasKafkasDefaults() {
        assertThat(of(Map.of(), Map.of()))
                .isEqualTo(new QueueSettings(
                        new Start.Latest(),
                        false,
                        30_000,
                        5,
                        2000,
                        true,
                        false,
                        -1,
                        60_000,
                        0,
                        false,
                        null,
                        false,
                        true));
    }

    @Test
    void failedRecordsAreKeptOnlyWhenAllLeadersKnowThem() {
        assertThat(new QueueConfigs(Map.of(), 1)
                        .of(Clusters.atLevel(5, Clusters.EMPTY), "workers")
                        .keepsFailed())
                .isFalse();
    }

    @Test
    void eachSettingOfAGroupReachesItsField() {
        Map<String, String> own = Map.ofEntries(
                Map.entry("share.auto.offset.reset", "by_duration:PT2S"),
                Map.entry("share.isolation.level", "read_committed"),
                Map.entry("share.record.lock.duration.ms", "16000"),
                Map.entry("share.delivery.count.limit", "3"),
                Map.entry("share.partition.max.record.locks", "150"),
                Map.entry("share.renew.acknowledge.enable", "false"),
                Map.entry("barnabas.share.order", "key"),
                Map.entry("barnabas.share.backoff.ms", "7"),
                Map.entry("barnabas.share.backoff.max.ms", "8"),
                Map.entry("barnabas.share.delay.ms", "9"),
                Map.entry("barnabas.share.delay.headers", "TRUE"),
                Map.entry("errors.deadletterqueue.topic.name", " dlq.a "),
                Map.entry("errors.deadletterqueue.copy.record.enable", "true"));

        assertThat(of(Map.of(), own))
                .isEqualTo(new QueueSettings(
                        new Start.ByDuration(2000),
                        true,
                        16_000,
                        3,
                        150,
                        false,
                        true,
                        7,
                        8,
                        9,
                        true,
                        "dlq.a",
                        true,
                        true));
    }

    @Test
    void theBrokersValueAppliesUnlessTheGroupHasAReadableOne() {
        Map<String, String> node = Map.of("group.share.delivery.count.limit", "7");

        assertThat(of(node, Map.of()).deliveryLimit()).isEqualTo(7);
        assertThat(of(node, Map.of("share.delivery.count.limit", "3")).deliveryLimit())
                .isEqualTo(3);
        assertThat(of(node, Map.of("share.delivery.count.limit", "many")).deliveryLimit())
                .isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({
        "lock-duration = 2s, it is 2s and must be at least 15s; groups.share.lock-duration-min",
        "locks = 5000, it is 5000 and must be at most 4000",
        "delivery-limit-min = 6, it is 6 and must be at most 5",
        "'session-timeout = 5s, session-timeout-min = 1s', it must be above groups.share.heartbeat-interval"
    })
    void aBrokerDoesNotStartWithDefaultsOutsideTheirBounds(String setting, String message) {
        assertThatThrownBy(() ->
                        NodeConfig.of(ConfigFactory.parseString("barnabas.groups.share { " + setting + " }"), Map.of()))
                .hasMessageContaining("bad value of 'barnabas.groups.share.")
                .hasMessageContaining(message);
    }
}
