package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.ConfigEntry.Source;
import barnabas.config.ConfigEntry.Synonym;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class ConfigDescriptionsTest {
    private static final BrokerConfigLayers BROKER = new BrokerConfigLayers(
            Map.of("log.retention.ms", "2"),
            Map.of("log.retention.ms", "3"),
            Map.of("log.retention.ms", "4", "broker.id", "1"));

    @Test
    void aSettingOfATopicListsTheValuesOfAllLayersNearestFirst() {
        ConfigEntry retention = find(ConfigDescriptions.topic(Map.of("retention.ms", "1"), BROKER), "retention.ms");

        assertThat(retention.value()).isEqualTo("1");
        assertThat(retention.source()).isEqualTo(Source.TOPIC);
        assertThat(retention.readOnly()).isFalse();
        assertThat(retention.synonyms())
                .containsExactly(
                        new Synonym("retention.ms", "1", Source.TOPIC),
                        new Synonym("log.retention.ms", "2", Source.BROKER),
                        new Synonym("log.retention.ms", "3", Source.CLUSTER),
                        new Synonym("log.retention.ms", "4", Source.NODE),
                        new Synonym("log.retention.ms", "604800000", Source.DEFAULT));
    }

    /** Tools such as kafka-topics parse the described values as numbers. */
    @Test
    void valuesAreDescribedInNormalizedForm() {
        List<ConfigEntry> entries = ConfigDescriptions.topic(
                Map.of(
                        "min.insync.replicas", " 1",
                        "retention.ms", "+5000",
                        "preallocate", "TRUE",
                        "cleanup.policy", "compact, delete,compact"),
                new BrokerConfigLayers(Map.of(), Map.of("log.retention.ms", " 3"), Map.of()));

        assertThat(find(entries, "min.insync.replicas").value()).isEqualTo("1");
        assertThat(find(entries, "retention.ms").value()).isEqualTo("5000");
        assertThat(find(entries, "retention.ms").synonyms().get(1).value()).isEqualTo("3");
        assertThat(find(entries, "preallocate").value()).isEqualTo("true");
        assertThat(find(entries, "cleanup.policy").value()).isEqualTo("compact,delete");
    }

    @Test
    void aSettingOfAGroupListsTheValuesOfGroupNodeAndDefault() {
        ConfigEntry session = find(
                ConfigDescriptions.group(
                        Map.of("consumer.session.timeout.ms", "50000"),
                        Map.of("group.consumer.session.timeout.ms", "46000")),
                "consumer.session.timeout.ms");

        assertThat(session.value()).isEqualTo("50000");
        assertThat(session.source()).isEqualTo(Source.GROUP);
        assertThat(session.readOnly()).isFalse();
        assertThat(session.synonyms())
                .containsExactly(
                        new Synonym("consumer.session.timeout.ms", "50000", Source.GROUP),
                        new Synonym("group.consumer.session.timeout.ms", "46000", Source.NODE),
                        new Synonym("group.consumer.session.timeout.ms", "45000", Source.DEFAULT));
    }

    @Test
    void theDescriptionOfAnUnusedSettingSaysSo() {
        assertThat(find(ConfigDescriptions.topic(Map.of(), BROKER), "preallocate")
                        .documentation())
                .startsWith("Stored, not used.");
    }

    @Test
    void theDescriptionsOfFlushSettingsNameTheValuesThatHaveAnEffect() {
        List<ConfigEntry> entries = ConfigDescriptions.topic(Map.of(), BROKER);

        assertThat(find(entries, "flush.messages").documentation())
                .isEqualTo("Any limit means `barnabas.flush=acked`.")
                .isEqualTo(find(entries, "flush.ms").documentation());
    }

    @Test
    void onlyTheTopicDefaultsOfABrokerCanBeChanged() {
        List<ConfigEntry> entries = ConfigDescriptions.broker(BROKER);

        assertThat(find(entries, "broker.id").readOnly()).isTrue();
        assertThat(find(entries, "broker.id").source()).isEqualTo(Source.NODE);
        assertThat(find(entries, "log.retention.ms").readOnly()).isFalse();
        assertThat(find(entries, "log.retention.ms").value()).isEqualTo("2");
    }

    /** It could be a password. */
    @Test
    void theValueOfAnUnknownKeyIsNotShown() {
        BrokerConfigLayers noted =
                new BrokerConfigLayers(Map.of("tool.note", "secret"), Map.of("tool.note", "secret"), Map.of());

        ConfigEntry note = find(ConfigDescriptions.broker(noted), "tool.note");
        assertThat(note.value()).isNull();
        assertThat(note.type()).isEqualTo(ConfigDef.Type.PASSWORD);
        assertThat(note.synonyms())
                .containsExactly(
                        new Synonym("tool.note", null, Source.BROKER), new Synonym("tool.note", null, Source.CLUSTER));
        assertThat(find(ConfigDescriptions.clusterDefaults(noted.cluster()), "tool.note")
                        .value())
                .isNull();
    }

    @Test
    void clusterDefaultsContainOnlySettingsThatHaveAValue() {
        assertThat(ConfigDescriptions.clusterDefaults(BROKER.cluster()))
                .extracting(ConfigEntry::name, ConfigEntry::value, ConfigEntry::source)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("log.retention.ms", "3", Source.CLUSTER));
    }

    private static ConfigEntry find(List<ConfigEntry> entries, String name) {
        return entries.stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
