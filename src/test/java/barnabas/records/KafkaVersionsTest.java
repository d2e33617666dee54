package barnabas.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import barnabas.client.ClientException;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerSettings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client beside other versions of kafka-clients, in a class loader. {@code OtherProjectIT} runs its streams. */
class KafkaVersionsTest {
    private static final String KAFKA = "org.apache.kafka.";
    private static final Path CLASSES = Path.of("target/classes");

    /** Loads Barnabas, its tests and Kafka anew, and shares all other libraries. */
    private static URLClassLoader beside(String version) throws IOException {
        Path jar = Path.of("target/kafka-clients/kafka-clients-" + version + ".jar");
        assumeTrue(Files.exists(jar), "there is no " + jar + ": run mvn test-compile");
        ClassLoader libraries = new ClassLoader(KafkaVersionsTest.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(KAFKA) || name.startsWith("barnabas.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }

            @Override
            public URL getResource(String name) {
                return name.startsWith("kafka/") ? null : super.getResource(name);
            }
        };
        URL tests = Path.of("target/test-classes").toUri().toURL();
        return new URLClassLoader(
                new URL[] {jar.toUri().toURL(), CLASSES.toUri().toURL(), tests}, libraries);
    }

    /** What these classes, and those of Barnabas that they use, miss in the loader's Kafka. */
    private static List<String> unlinked(Collection<String> roots, URLClassLoader loader) throws Exception {
        List<String> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>(roots);
        Deque<String> waiting = new ArrayDeque<>(roots);
        while (!waiting.isEmpty()) {
            String name = waiting.remove();
            Class<?> caller = Class.forName(name, false, loader);
            ClassReferences references = ClassReferences.of(CLASSES.resolve(name.replace('.', '/') + ".class"));
            for (String used : references.classes()) {
                if (used.startsWith("barnabas.") && seen.add(used)) {
                    waiting.add(used);
                } else if (used.startsWith(KAFKA) && loader.findResource(used.replace('.', '/') + ".class") == null) {
                    missing.add(name + " uses " + used);
                }
            }
            for (ClassReferences.Member member : references.members()) {
                try {
                    if (member.owner().startsWith(KAFKA)) {
                        member.link(caller);
                    }
                } catch (ReflectiveOperationException | TypeNotPresentException absent) {
                    missing.add(name + " uses " + member);
                }
            }
        }
        return missing;
    }

    @Test
    void everyClassAndMemberThatTheClientUsesIsInThePreviousVersion() throws Exception {
        try (URLClassLoader loader = beside("4.3.2");
                Stream<Path> files = Files.walk(CLASSES.resolve("barnabas/client"))) {
            List<String> client = files.map(file -> CLASSES.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replace(".class", "").replace('/', '.'))
                    .toList();
            assertThat(client).contains(ConsumerSettings.class.getName());
            assertThat(unlinked(client, loader)).isEmpty();
            assertThat(unlinked(List.of(Recompression.class.getName()), loader))
                    .as("the check finds what only the broker uses")
                    .anyMatch(line -> line.endsWith(".ByteBufferOutputStream"))
                    .anyMatch(line -> line.contains("wrapForOutput"));
            assertThat(createSettings(loader)).containsExactly("created", "created");
        }
    }

    @Test
    void besideAnOlderVersionCreatingSettingsThrowsOneSentence() throws Exception {
        try (URLClassLoader loader = beside("3.9.2")) {
            String sentence = "barnabas-client needs kafka-clients 4.3 or 4.4, but the class path has version=3.9.2:"
                    + " set the version of org.apache.kafka:kafka-clients in your build";
            assertThat(createSettings(loader)).containsExactly(sentence, sentence);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.2.0", "4.5.0", "4.30.0", "5.3.0"})
    void otherReleasesAreRefusedEvenIfTheKnownMembersAreThere(String version) {
        assertThat(KafkaClients.refusalOf(version, true)).get().asString().contains("version=" + version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.3.0", "4.4.12", "8.3.0-vendor", "unknown"})
    void aUsableReleaseOrAVendorsBuildNeedsTheKnownMembers(String version) {
        assertThat(KafkaClients.refusalOf(version, true)).isEmpty();
        assertThat(KafkaClients.refusalOf(version, false)).isPresent();
    }

    private static String[] createSettings(ClassLoader loader) throws Exception {
        Object program = loader.loadClass(CreatesSettings.class.getName())
                .getConstructor()
                .newInstance();
        return (String[]) ((Callable<?>) program).call();
    }

    /** Returns what happened to the settings of a consumer, and to those of a producer. */
    public static final class CreatesSettings implements Callable<String[]> {
        @Override
        public String[] call() {
            Config section = ConfigFactory.empty();
            return new String[] {
                outcome(() -> ConsumerSettings.create(section, Optional.empty(), Optional.empty())),
                outcome(() -> ProducerSettings.create(section, Optional.empty(), Optional.empty()))
            };
        }

        private static String outcome(Runnable create) {
            try {
                create.run();
                return "created";
            } catch (ClientException refused) {
                return refused.getMessage();
            }
        }
    }
}
