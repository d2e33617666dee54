package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.ecosystem.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the examples of the manual with the distribution, and some commands of operators. */
@Tag("system")
class GuidesIT {
    private static final Pattern CLASS = Pattern.compile("public class (\\w+) ");
    private static final String SEPARATOR = "end-of-example";

    @RegisterExtension
    static final BrokerProcess BROKER = BrokerProcess.create();

    static {
        BROKER.enableSchemaRegistry();
    }

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"use-cases", "topics", "queues", "transactions", "client"})
    void aGuidePrintsWhatItShows(String name) throws Exception {
        follow(Page.at("docs/guides/" + name + ".md"), Shell.of(BROKER, folder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "connect"})
    void aPageThatStartsBrokersPrintsWhatItShows(String name) throws Exception {
        follow(Page.at("docs/operating/" + name + ".md"), new Shell(folder, Map.of()));
    }

    @Test
    @Tag("ecosystem")
    void theGuideOfSchemasPrintsWhatItShows() throws Exception {
        Path clients = Program.install("schema-clients");
        Map<String, String> variables = Map.of(
                "BARNABAS_BOOTSTRAP", BROKER.bootstrap(),
                "BARNABAS_SCHEMAS", BROKER.schemaRegistry().toString(),
                "NODE_PATH", clients.resolve("node_modules").toString(),
                "PATH",
                        Program.install("python").resolve("bin") + ":" + clients.resolve("bin") + ":"
                                + System.getenv("PATH"));

        follow(Page.at("docs/guides/schemas.md"), new Shell(folder, variables));
    }

    @Test
    void allUseCasesAreFound() throws IOException {
        assertThat(Page.at("docs/guides/use-cases.md").blocks())
                .filteredOn(block -> block.language().equals("out"))
                .hasSize(7);
    }

    private void follow(Page page, Shell shell) throws Exception {
        StringBuilder script = new StringBuilder();
        List<String> shown = new ArrayList<>();
        for (Page.Block block : page.blocks()) {
            switch (block.language()) {
                case "java" -> saveIfProgram(block.text());
                case "sh" -> script.append(block.text());
                case "out" -> {
                    script.append("echo " + SEPARATOR + "\n");
                    shown.add(block.text());
                }
                case "xml" -> {} // ClientDocsTest checks the dependency
                default -> throw new AssertionError("unknown language=" + block.language());
            }
        }
        List<String> printed = List.of(shell.run(script.toString()).split(SEPARATOR + "\n", -1));

        assertThat(printed.subList(0, shown.size()))
                .isNotEmpty()
                .zipSatisfy(shown, (output, end) -> assertThat(output).endsWith(end));
    }

    private void saveIfProgram(String code) throws IOException {
        Matcher name = CLASS.matcher(code);
        if (name.find()) {
            Files.writeString(folder.resolve(name.group(1) + ".java"), code);
        }
    }

    @Test
    void theDoctorFindsNoProblemsOfAHealthyBroker() throws Exception {
        assertThat(run("barnabas doctor")).contains("ok   broker 1: 127.0.0.1:").endsWith("No problems found.\n");
    }

    @Test
    void topPrintsOnceWithoutATerminal() throws Exception {
        assertThat(run("barnabas top")).startsWith("BROKER  CPU").containsPattern("\n1 +\\d+%");
    }

    @Test
    void whyExplainsWhatHappenedToAPartition() throws Exception {
        assertThat(run("""
                        barnabas topic create castle
                        barnabas why castle-0
                        barnabas events --topic castle --format json
                        """))
                .contains("castle-0 is led by broker 1 in epoch 1; replicas [1], in sync [1].\n")
                .contains("broker 1  leads in epoch 1, after ")
                .contains(": it is the only replica")
                .contains("\"kind\":\"topic-created\",\"topic\":\"castle\"");
    }

    @Test
    void followedEventsArePrinted() throws Exception {
        assertThat(run("""
                        told=$(mktemp)
                        barnabas events --follow --kind topic-created >"$told" &
                        n=0
                        until grep -q topic-created "$told" || [ $n -ge 20 ]; do
                          n=$((n + 1))
                          barnabas topic create "followed-$n"
                        done
                        kill $!
                        cat "$told"
                        rm "$told"
                        """))
                .containsPattern("broker 1  followed-\\d+: topic-created, after \\d+ ms: requested by a client");
    }

    private String run(String script) throws Exception {
        return Shell.of(BROKER, folder).run(script);
    }
}
