package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.server.EmbeddedBrokers;
import barnabas.server.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of {@code docs/guides/use-cases.md} against a broker, and some commands of operators. */
@Tag("system")
class UseCasesIT {
    private static final Pattern SHOWN =
            Pattern.compile("## ([^\n]+)\n(?:(?!\n## ).)*?```sh\n(.*?)```\n\n```out\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PROGRAM =
            Pattern.compile("```java\n((?:(?!```).)*?public class (\\w+) .*?)```", Pattern.DOTALL);
    private static final int SECONDS_MAX = 60;

    @TempDir
    private static Path dir;

    /** A script that fails must not leave its programs running. */
    private static final String ENDS_ITS_JOBS = "trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n";

    private static Node broker;

    @BeforeAll
    static void startABroker() throws IOException {
        broker = Node.start(EmbeddedBrokers.config(
                dir.resolve("data"), "barnabas { groups.offsets-partitions = 2, management.writable = true }"));
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        writeCommand("java", "'" + java + "' -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        writeCommand("barnabas", "java barnabas.cli.Main");
    }

    /** The scripts of the manual find this command first. */
    private static void writeCommand(String name, String program) throws IOException {
        Path command = Files.writeString(dir.resolve(name), "#!/bin/sh\nexec " + program + " \"$@\"\n");
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterAll
    static void stop() throws Exception {
        EmbeddedBrokers.stop(broker);
    }

    @TestFactory
    Stream<DynamicTest> everyUseCaseRunsAsDocumented() throws IOException {
        String page = Files.readString(Path.of("docs/guides/use-cases.md"));
        var shown = SHOWN.matcher(page).results().toList();
        assertThat(shown).hasSize(7);
        for (MatchResult program : PROGRAM.matcher(page).results().toList()) {
            Files.writeString(dir.resolve(program.group(2) + ".java"), program.group(1));
        }
        return shown.stream().map(UseCasesIT::useCase);
    }

    private static DynamicTest useCase(MatchResult shown) {
        return DynamicTest.dynamicTest(
                shown.group(1), () -> assertThat(run(shown.group(2))).endsWith(shown.group(3)));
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
        assertThat(
                        run(
                                """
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
        assertThat(
                        run(
                                """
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

    private static String run(String script) throws Exception {
        Path out = dir.resolve("out");
        ProcessBuilder shell = new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", ENDS_ITS_JOBS + script)
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        shell.directory(dir.toFile());
        shell.environment().put("PATH", dir + ":" + System.getenv("PATH"));
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell.environment().put("LC_ALL", "C.UTF-8");
        shell.environment().put("BARNABAS_BOOTSTRAP", broker.kafka().toString());
        shell.environment().put("BARNABAS_MANAGEMENT", broker.management().toString());
        Process process = shell.start();
        boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String said = Files.readString(out, StandardCharsets.UTF_8);
        assertThat(ended).as("the commands ended: %s", said).isTrue();
        return said;
    }
}
