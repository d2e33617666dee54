package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.config.KafkaName;
import barnabas.config.KafkaUnit;
import barnabas.config.TopicConfigs;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.junit.jupiter.api.Test;

class KafkaNamesTest {
    private static NodeConfig of(String text) {
        return NodeConfig.of(ConfigFactory.parseString("barnabas {\n" + text + "\n}"));
    }

    @Test
    void aFileCanUseKafkasNamesAndUnits() {
        NodeConfig config = of("""
                node.id = 7
                num.partitions = 12
                log.retention.hours = 24
                log.segment.bytes = 1048576
                log.flush = os
                group.consumer.session.timeout.ms = 50000
                auto.create.topics.enable = false
                """);

        assertThat(config.brokerId().value()).isEqualTo(7);
        assertThat(config.topics().defaultPartitions()).isEqualTo(12);
        assertThat(config.topics().autoCreate()).isFalse();
        assertThat(config.log().retentionMs()).isEqualTo(Duration.ofDays(1).toMillis());
        assertThat(config.log().segmentBytes()).isEqualTo(1 << 20);
        assertThat(config.groups().settings().consumer().sessionTimeout()).hasSeconds(50);
        assertThat(of("log.retention.ms = -1").log().retentionMs()).isEqualTo(-1);
    }

    @Test
    void oneSettingUnderTwoNamesIsAnError() {
        assertThatThrownBy(() -> of("log.retention.hours = 24, log.retention-age = 7d"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("'barnabas.log.retention.hours'")
                .hasMessageContaining("'barnabas.log.retention-age' are one setting");
        assertThatThrownBy(() -> of("log.retention.hours = 24, log.retention.ms = 1000"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("are one setting");
    }

    @Test
    void aNameThatHoconCannotRepresentIsRefusedWithOurs() {
        assertThatThrownBy(() -> of("max.connections = 5"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("write 'barnabas.limits.connections'");
        assertThatThrownBy(() -> of("max.connections.per.ip = 5"))
                .hasMessageContaining("write 'barnabas.limits.connections-per-ip'");
    }

    @Test
    void noNameHidesAnother() {
        Config defaults =
                ConfigFactory.parseResources("application.conf").resolve().getConfig("barnabas");
        for (KafkaName name : KafkaNames.ALL) {
            assertThat(defaults.hasPath(name.own())).as(name.own()).isTrue();
            assertThat(KafkaNames.ALL).noneMatch(other -> other.kafka().startsWith(name.kafka() + "."));
            for (int dot = name.kafka().indexOf('.');
                    dot > 0;
                    dot = name.kafka().indexOf('.', dot + 1)) {
                String section = name.kafka().substring(0, dot);
                assertThat(!defaults.hasPath(section)
                                || defaults.getValue(section).unwrapped() instanceof Map)
                        .as(name.kafka() + " would replace " + section)
                        .isTrue();
            }
        }
    }

    /** Several of a broker's settings can give a topic its default, each in a unit of its own. */
    @Test
    void unitsAreThoseOfKafka() {
        Map<String, String> inMillis = new HashMap<>();
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach((topic, synonyms) -> {
            if (TopicConfigs.names().contains(topic)) {
                synonyms.forEach(synonym ->
                        inMillis.put(synonym.name(), synonym.converter().apply("3")));
            }
        });
        List<KafkaName> times = KafkaNames.ALL.stream()
                .filter(name -> inMillis.containsKey(name.kafka()) && name.unit() != KafkaUnit.AS_IS)
                .toList();

        assertThat(times).extracting(KafkaName::kafka).contains("log.retention.hours", "log.roll.hours");
        assertThat(times)
                .allSatisfy(name -> assertThat(ConfigFactory.parseMap(
                                        Map.of("time", name.unit().toConfigValue("3")))
                                .getDuration("time")
                                .toMillis())
                        .hasToString(inMillis.get(name.kafka())));
    }
}
