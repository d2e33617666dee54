package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ClientDocsTest {
    private static final Pattern SHOWN = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMPILED = Pattern.compile("// begin\n(.*?)// end", Pattern.DOTALL);

    private static List<String> blocks(Pattern pattern, Path file) throws Exception {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1).replaceAll("\\s+", ""))
                .toList();
    }

    @Test
    void everyExampleIsCompiled() throws Exception {
        List<String> shown = blocks(SHOWN, Path.of("docs/guides/client.md")).stream()
                .filter(block -> !block.startsWith("import")) // GuidesIT runs whole programs
                .toList();
        List<String> compiled = blocks(COMPILED, Path.of("src/test/java/barnabas/docs/ClientExamples.java"));
        assertThat(shown).containsExactlyInAnyOrderElementsOf(compiled).hasSizeGreaterThan(10);
    }

    @Test
    void theExampleOfTheReadmeIsPartOfACompiledOne() throws Exception {
        List<String> compiled = blocks(COMPILED, Path.of("src/test/java/barnabas/docs/ClientExamples.java"));

        assertThat(blocks(SHOWN, Path.of("README.md")))
                .singleElement()
                .satisfies(shown -> assertThat(compiled).anyMatch(example -> example.contains(shown)));
    }

    @Test
    void everySourceAndSinkIsDocumented() throws Exception {
        String docs = Files.readString(Path.of("docs/guides/client.md"));
        for (String type : List.of("Consumer", "Producer", "Transactional")) {
            String source = Files.readString(Path.of("src/main/java/barnabas/client/" + type + ".java"));
            Matcher methods = Pattern.compile("\\b(\\w+(?:Source|Sink|Flow|Context))\\(\\s")
                    .matcher(source);
            assertThat(methods.results().map(match -> match.group(1)).distinct())
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(docs).contains(name));
        }
    }

    @Test
    void theExampleOfALongJobIsTheOneThatATestRuns() throws Exception {
        assertThat(blocks(COMPILED, Path.of("src/test/java/barnabas/it/queue/LongJobExample.java")))
                .hasSize(1)
                .isSubsetOf(blocks(SHOWN, Path.of("docs/guides/queues.md")));
    }

    @Test
    void theDependenciesHaveTheVersionThatThisBuildInstalls() throws Exception {
        String version = Files.readAllLines(Path.of("pom.xml")).stream()
                .filter(line -> line.contains("<version>"))
                .findFirst()
                .orElseThrow();

        assertThat(Path.of("README.md")).content().contains(version.strip());
        assertThat(Path.of("docs/guides/client.md")).content().contains(version.strip());
        assertThat(Path.of("docs/guides/testing.md"))
                .content()
                .contains(version.strip(), "barnabas-testkit:" + version.strip().replaceAll("<.*?>", ""));
    }
}
