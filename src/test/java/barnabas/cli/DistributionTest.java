package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.server.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the files in {@code deploy/distribution}. A script stands in for java and prints its process id and its
 * arguments.
 */
class DistributionTest {
    private static final Path DISTRIBUTION = Path.of("deploy/distribution");

    @TempDir
    private Path folder;

    @BeforeEach
    void createHomeWithASpaceInItsNameAndALinkToItsCommand() throws IOException {
        Path home = folder.resolve("my home");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib"));
        executable(home.resolve("bin/barnabas"), Files.readString(DISTRIBUTION.resolve("bin/barnabas")));
        Files.createFile(home.resolve("lib/barnabas.jar"));
        Files.createDirectories(folder.resolve("java/bin"));
        executable(folder.resolve("java/bin/java"), "#!/bin/sh\necho $$\nprintf '%s\\n' \"$@\"\n");
        Files.createDirectories(folder.resolve("elsewhere"));
        Files.createSymbolicLink(folder.resolve("elsewhere/first"), Path.of("../my home/bin/barnabas"));
        Files.createSymbolicLink(folder.resolve("elsewhere/barnabas"), Path.of("first"));
    }

    @Test
    void theCommandFindsItsFolderThroughLinksAndPassesArgumentsUnchanged() throws Exception {
        assertThat(run(Map.of(), "produce", "a  b", "*"))
                .containsSubsequence(
                        "-cp",
                        folder.toRealPath().resolve("my home/lib/barnabas.jar").toString(),
                        "barnabas.cli.Main",
                        "produce",
                        "a  b",
                        "*")
                .endsWith("*");
    }

    @Test
    void theScriptReplacesItselfWithJava() throws Exception {
        Process process = start(Map.of(), "start");
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output.lines().findFirst()).contains(Long.toString(process.pid()));
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_452, 1", "17.0.15, 1", "24, 1", "25.0.3, 0", "26, 0"})
    void theScriptRefusesAJavaThatIsTooOld(String version, int exitCode) throws Exception {
        Files.writeString(
                folder.resolve("java/release"), "JAVA_VERSION=\"" + version + "\"\nJAVA_VERSION_DATE=\"2026-04-21\"\n");
        assertThat(start(Map.of(), "--version").waitFor()).isEqualTo(exitCode);
    }

    @Test
    void theUsersOptionsComeAfterOurs() throws Exception {
        assertThat(run(Map.of("JAVA_OPTS", "-Xmx3g -Da=*"), "start"))
                .containsSubsequence("-Xmx1g", "-XX:+UseG1GC", "-Xmx3g", "-Da=*", "-cp");
    }

    @Test
    void theUsersGarbageCollectorReplacesOurs() throws Exception {
        assertThat(run(Map.of("JAVA_OPTS", "-XX:+UseZGC"), "start")).doesNotContain("-XX:+UseG1GC");
        assertThat(run(Map.of("BARNABAS_GC_OPTS", "-XX:+UseParallelGC"), "start"))
                .contains("-XX:+UseParallelGC")
                .doesNotContain("-XX:+UseG1GC");
    }

    @Test
    void optionsThatOnlyTuneTheCollectorKeepOurs() throws Exception {
        assertThat(run(Map.of("JAVA_OPTS", "-XX:+UseStringDeduplication -XX:MaxGCPauseMillis=20"), "start"))
                .contains("-XX:+UseG1GC");
    }

    @Test
    void theMemoryOutsideTheHeapOfABrokerIsLimited() throws Exception {
        assertThat(run(Map.of(), "start"))
                .contains("-XX:MaxDirectMemorySize=384m", "-Djdk.nio.maxCachedBufferSize=262144");
    }

    @Test
    void aClientCommandGetsASmallJvm() throws Exception {
        assertThat(run(Map.of(), "topic", "list"))
                .contains("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .doesNotContain("-Xmx1g");
    }

    @Test
    void anArchiveOfClassesIsUsedIfItWasMadeForThisPath() throws Exception {
        Path lib = folder.toRealPath().resolve("my home/lib");
        archive(lib, "/opt/barnabas");
        assertThat(run(Map.of(), "topic", "list")).noneMatch(argument -> argument.contains("SharedArchiveFile"));
        archive(lib, folder.toRealPath().resolve("my home").toString());
        assertThat(run(Map.of(), "topic", "list")).contains("-XX:SharedArchiveFile=" + lib.resolve("barnabas.jsa"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barnabas.data-dir = \"DATA\"",
                "barnabas {\n  # data-dir = /x\n  data-dir=DATA, broker-id = 2 }",
                "barnabas { data-dir: DATA }"
            })
    void aBrokerAlsoUsesTheArchiveInItsDataDirectory(String config) throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path file = Files.writeString(folder.resolve("node.conf"), config.replace("DATA", data.toString()));
        assertThat(run(Map.of(), "start", "--config", file.toString())).contains("-Dbarnabas.class-archive=");
        archive(data, folder.toRealPath().resolve("my home").toString());
        String option = "-XX:SharedArchiveFile=" + data.resolve("barnabas.jsa");
        assertThat(run(Map.of(), "start", "--config", file.toString())).contains(option);
        assertThat(run(Map.of(), "start", "--config=" + file)).contains(option);
        assertThat(run(Map.of("BARNABAS_DATA_DIR", data.toString()), "start", "--dev"))
                .contains(option);
    }

    @Test
    void theExampleConfigurationContainsOnlyKnownSettingsWithTheirDefaults() throws IOException {
        String example = Files.readString(DISTRIBUTION.resolve("conf/node.conf"));
        Path uncommented =
                Files.writeString(folder.resolve("node.conf"), example.replaceAll("(?m)^( +)# ([a-z.-]+ = )", "$1$2"));
        Path closed = Files.writeString(folder.resolve("closed.conf"), "barnabas.security.exposed = refuse");
        // In the same folder, because the default folder of mirrors is beside the file.
        Path unchanged = Files.writeString(folder.resolve("example.conf"), example);
        assertThat(NodeConfig.load(unchanged)).isEqualTo(NodeConfig.load(closed));
        var known = NodeConfig.load(uncommented);
        var defaults = NodeConfig.load(null);
        assertThat(known.log()).isEqualTo(defaults.log());
        assertThat(known.topics()).isEqualTo(defaults.topics());
        assertThat(known.management()).isEqualTo(defaults.management());
        assertThat(known.advertised().host()).isEqualTo("broker-1.example.org");
    }

    private List<String> run(Map<String, String> environment, String... arguments) throws Exception {
        Process process = start(environment, arguments);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        return output.lines().skip(1).toList();
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        var command = new java.util.ArrayList<String>();
        command.add(folder.resolve("elsewhere/barnabas").toString());
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeIf(name -> name.startsWith("BARNABAS_") || name.equals("JAVA_OPTS"));
        builder.environment().put("JAVA_HOME", folder.resolve("java").toString());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static void archive(Path folder, String madeFor) throws IOException {
        Files.write(folder.resolve("barnabas.jsa"), new byte[0]);
        Files.writeString(folder.resolve("barnabas.jsa.for"), madeFor + "\nJava\n");
    }

    private static void executable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
