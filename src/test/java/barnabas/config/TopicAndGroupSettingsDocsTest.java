package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.docs.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.junit.jupiter.api.Test;

class TopicAndGroupSettingsDocsTest {
    private static final Page TOPICS = Page.at("docs/reference/topic-settings.md");
    private static final Page GROUPS = Page.at("docs/reference/group-settings.md");
    private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");

    @Test
    void everyTopicSettingWithAnEffectIsListedWithItsDefaultAndTheBrokersName() throws IOException {
        assertThat(TOPICS.rows(3))
                .containsExactlyInAnyOrderElementsOf(Settings.OF_TOPIC.values().stream()
                        .filter(setting -> !isOnlyStored(setting))
                        .map(setting -> List.of(
                                setting.topicName(),
                                defaultOf(setting.topicKey()),
                                Objects.toString(setting.brokerName(), "")))
                        .toList());
    }

    @Test
    void theTopicSettingsWithoutAnEffectAreListed() throws IOException {
        String section = Files.readString(Path.of("docs/reference/compatibility.md"))
                .split("## Settings without an effect", 2)[1]
                .split("\n## ", 2)[0];

        assertThat(NAME.matcher(section).results().map(match -> match.group(1)).filter(Settings.OF_TOPIC::containsKey))
                .containsExactlyInAnyOrderElementsOf(Settings.OF_TOPIC.values().stream()
                        .filter(TopicAndGroupSettingsDocsTest::isOnlyStored)
                        .map(Setting::topicName)
                        .toList());
    }

    @Test
    void everyGroupSettingIsListedWithItsDefault() throws IOException {
        assertThat(GROUPS.rows(2))
                .containsExactlyInAnyOrderElementsOf(Settings.OF_GROUP.values().stream()
                        .map(setting -> List.of(setting.groupName(), defaultOf(setting.groupKey())))
                        .toList());
    }

    private static boolean isOnlyStored(Setting<?> setting) {
        return setting.topicKey().documentation.startsWith("Stored");
    }

    private static String defaultOf(ConfigKey key) {
        return Objects.equals(key.defaultValue, Long.MAX_VALUE)
                ? "max"
                : ConfigDef.convertToString(key.defaultValue, key.type);
    }
}
