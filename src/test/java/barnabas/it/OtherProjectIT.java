package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applications outside of this repository use the client and the journal. Everything is installed from a clone, as
 * their authors do it, into a Maven repository of this test.
 */
@Tag("system")
class OtherProjectIT {
    private static final Path REPOSITORY = Path.of(
            System.getProperty("barnabas.maven-repository", System.getProperty("user.home") + "/.m2/repository"));

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    @RegisterExtension
    private static final SecuredBroker secured = new SecuredBroker("groups.initial-delay = 0s");

    @TempDir
    private static Path folder;

    private static String version;

    @BeforeAll
    @Timeout(900)
    static void installFromAClone() throws Exception {
        // Hard links share the downloaded artifacts, and leave the user's repository as it is.
        run("cp", "--archive", "--link", REPOSITORY.toString(), repository().toString());
        run("rm", "--recursive", "--force", repository().resolve("barnabas").toString());
        Path clone = folder.resolve("clone");
        run("git", "clone", "--quiet", Path.of("").toAbsolutePath().toUri().toString(), clone.toString());
        maven(clone, "install", "-Dmaven.test.skip", "-Dspotless.check.skip", "-Dclass-archive.skip");
        try (Stream<Path> versions = Files.list(repository().resolve("barnabas/barnabas-client"))) {
            version = versions.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void anApplicationWritesAndReadsWithTheClient() throws Exception {
        String classPath = build("barnabas-client");
        assertThat(classPath).doesNotContain("akka-cluster");
        assertThat(java(classPath, "shop.Orders", broker.bootstrap())).isEqualTo("bread milk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.3.0", "4.4.0"})
    void codecsTransactionsTlsAndSaslWorkBesideTheApplicationsKafkaClients(String kafka) throws Exception {
        String classPath = build("barnabas-client", "-Dkafka.version=" + kafka);
        assertThat(classPath).contains("kafka-clients-" + kafka + ".jar");
        var login = new SecuredBroker.Login("SASL_SSL", "SCRAM-SHA-512");
        List<String> properties = new ArrayList<>(List.of(
                "group.id=beside-" + kafka,
                "bootstrap.servers=" + secured.clients(login).bootstrap()));
        secured.settingsOfAdmin(login).forEach((name, value) -> properties.add(name + "=" + value));
        assertThat(java(classPath, "shop.Copies", properties.toArray(String[]::new)))
                .isEqualTo("none gzip snappy lz4 zstd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.9.2", "4.0.0", "4.1.0", "4.2.0"})
    void besideAnOlderKafkaClientsTheApplicationCatchesOneSentenceAndGoesOn(String kafka) throws Exception {
        assertThat(java(build("barnabas-client", "-Dkafka.version=" + kafka), "shop.Copies"))
                .startsWith("barnabas-client needs kafka-clients 4.3 or 4.4, but the class path has version=" + kafka);
    }

    @Test
    void aPersistentActorRecoversFromTheJournal() throws Exception {
        String classPath = build("barnabas-journal");
        String journal = folder.resolve("journal").toString();
        assertThat(java(classPath, "shop.Basket", journal, "bread")).isEqualTo("bread");
        assertThat(java(classPath, "shop.Basket", journal, "milk")).isEqualTo("bread milk");
    }

    private static Path repository() {
        return folder.resolve("repository");
    }

    /** Compiles the sources that use this artifact, and returns the class path of the application. */
    private static String build(String artifact, String... options) throws Exception {
        Path project = Files.createTempDirectory(folder, artifact);
        run("cp", "--recursive", "src/test/other-project/.", project.toString());
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("compile", "-Dartifact=" + artifact, "-Dbarnabas.version=" + version));
        maven(project, arguments.toArray(String[]::new));
        return project.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(project.resolve("target/class-path"));
    }

    private static void maven(Path project, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "--batch-mode",
                "--no-transfer-progress",
                "--file",
                project.resolve("pom.xml").toString(),
                "-Dmaven.repo.local=" + repository()));
        command.addAll(List.of(arguments));
        run(command.toArray(String[]::new));
    }

    /** Runs an application, and returns the last line of its output. What comes before is the log. */
    private static String java(String classPath, String main, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx256m", "-cp", classPath, main));
        command.addAll(List.of(arguments));
        String output = run(command.toArray(String[]::new)).strip();
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    private static String run(String... command) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended;
        try {
            ended = process.waitFor(10, TimeUnit.MINUTES);
        } finally {
            process.destroyForcibly();
        }
        String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        assertThat(ended).as("%s ends: %s", List.of(command), said).isTrue();
        assertThat(process.exitValue()).as("%s: %s", List.of(command), said).isZero();
        return said;
    }
}
