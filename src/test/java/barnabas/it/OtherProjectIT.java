package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.disk.Programs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications outside of this repository use the client, the journal and the test kit. */
@Tag("system")
class OtherProjectIT {
    private static final String SMALL_HEAP = "-DargLine=-Xmx256m";

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    @RegisterExtension
    private static final SecuredBroker secured = new SecuredBroker("groups.initial-delay = 0s");

    @TempDir
    private static Path folder;

    private static OtherProjects projects;

    @BeforeAll
    @Timeout(900)
    static void installFromAClone() throws Exception {
        projects = new OtherProjects(folder, folder.resolve("caches with a space"));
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

    /** Each class has a JVM of its own, and they run side by side. */
    @ParameterizedTest
    @ValueSource(strings = {"3.9.2", "4.4.0"})
    void theTestKitWorksBesideTheApplicationsKafkaClients(String kafka) throws Exception {
        Path project = GuideProject.PLAIN.writeInto(projects.copy("testkit-projects/plain"));
        assertThat(projects.maven(project, "test", "-Dkafka.version=" + kafka, "-DforkCount=3", SMALL_HEAP))
                .contains("Tests run: 5, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void theTestKitWorksInATestOfSpringBoot(@TempDir Path project) throws Exception {
        assertThat(projects.maven(GuideProject.SPRING.writeInto(project), "test", SMALL_HEAP))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void theTestKitWorksWithGradle(@TempDir Path project) throws Exception {
        Programs.assumeInstalled("gradle");

        projects.gradle(GuideProject.PLAIN.writeInto(project), "test");

        for (String test : List.of("OrdersTest", "FailoverTest", "LoginTest")) {
            assertThat(project.resolve("build/test-results/test/TEST-shop." + test + ".xml"))
                    .content()
                    .contains("tests=\"1\" skipped=\"0\" failures=\"0\" errors=\"0\"");
        }
    }

    @ParameterizedTest
    @CsvSource({"barnabas-client, barnabas/client/Consumer.html", "barnabas-testkit, barnabas/testkit/Broker.html"})
    void theJavadocIsInstalledBesideTheLibrary(String artifact, String page) throws Exception {
        try (JarFile javadoc =
                new JarFile(projects.installed(artifact, "-javadoc.jar").toFile())) {
            assertThat(javadoc.getEntry(page)).isNotNull();
        }
    }

    /** Compiles the sources that use this artifact, and returns the class path of the application. */
    private static String build(String artifact, String... options) throws Exception {
        Path project = projects.copy("other-project");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("compile", "-Dartifact=" + artifact));
        projects.maven(project, arguments.toArray(String[]::new));
        return project.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(project.resolve("target/class-path"));
    }

    /** Runs an application, and returns the last line of its output. What comes before is the log. */
    private static String java(String classPath, String main, String... arguments) throws Exception {
        String output = projects.java(classPath, main, arguments).strip();
        return output.substring(output.lastIndexOf('\n') + 1);
    }
}
