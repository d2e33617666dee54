package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.GuideProject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestKitDocsTest {
    @Test
    void eachExampleIsAFileOfAProjectThatOtherProjectITRuns() throws IOException {
        List<String> files = new ArrayList<>(GuideProject.PLAIN.files().values());
        files.addAll(GuideProject.SPRING.files().values());

        assertThat(Page.at(GuideProject.PAGE.toString()).blocks())
                .map(Page.Block::text)
                .isNotEmpty()
                .isEqualTo(files);
    }
}
