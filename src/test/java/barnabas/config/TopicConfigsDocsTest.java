package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.TopicConfig;
import org.junit.jupiter.api.Test;

class TopicConfigsDocsTest {
    private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");

    @Test
    void theDocumentationListsTheSettingsThatHaveNoEffect() throws IOException {
        String page = Files.readString(Path.of("docs/reference/compatibility.md")).replaceAll("\\s+", " ");
        int list = page.indexOf("These settings are stored");
        assertThat(NAME.matcher(page.substring(list, page.indexOf("Of `flush.messages`")))
                        .results()
                        .map(match -> match.group(1)))
                .containsExactlyInAnyOrderElementsOf(Settings.OF_TOPIC.values().stream()
                        .map(Setting::topicKey)
                        .filter(key -> key.documentation.startsWith("Stored"))
                        .map(key -> key.name)
                        // It cannot be true.
                        .filter(name -> !name.equals(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG))
                        .toList());
    }
}
