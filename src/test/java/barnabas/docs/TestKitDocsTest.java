package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestKitDocsTest {
    @Test
    void eachExampleIsATestThatOtherProjectITRuns() throws IOException {
        List<String> tests = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/testkit-projects"))) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith("Test.java")).toList()) {
                tests.add(Files.readString(file));
            }
        }

        assertThat(Page.at("docs/guides/testing.md").blocks())
                .filteredOn(block -> block.language().equals("java"))
                .hasSize(3)
                .allSatisfy(example -> assertThat(tests).anyMatch(test -> test.endsWith(example.text())));
    }
}
