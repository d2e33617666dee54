package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.Consumer;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * The package {@code barnabas.it.streams} and those below it, compiled against Alpakka Kafka with only the imports
 * changed. The other test classes and their libraries stay available. Barnabas itself and Kafka 4 do not.
 */
public final class AlpakkaBuild {
    static final Path TESTS = Path.of("src/test/java");

    private static final Path PORTABLE = TESTS.resolve("barnabas/it/streams");
    /** The tests start and break their brokers with these packages, which need nothing else of Barnabas. */
    private static final List<Path> TEST_KIT = List.of(
            Path.of("src/main/java/barnabas/testkit/process"), Path.of("src/main/java/barnabas/testkit/network"));

    private static final Pattern IMPORT =
            Pattern.compile("^(import (?:static )?)barnabas\\.client\\.(\\w+)", Pattern.MULTILINE);

    private final String classPath;

    private AlpakkaBuild(String classPath) {
        this.classPath = classPath;
    }

    /**
     * Installs Alpakka Kafka unless it is there, and compiles.
     *
     * @param folder an empty one, for the changed sources and their classes
     */
    public static AlpakkaBuild compile(Path folder) throws Exception {
        Path libraries = Program.install("alpakka-kafka").resolve("lib");
        Path classes = Files.createDirectories(folder.resolve("classes")).toAbsolutePath();
        String classPath = Stream.concat(Stream.concat(Stream.of(classes), files(libraries).stream()), shared())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath, "-d", classes.toString()));
        try (ZipFile alpakka =
                new ZipFile(Program.find(libraries, "akka-stream-kafka*").toFile())) {
            for (Path source : sources()) {
                Path copy = folder.resolve(TESTS.relativize(source));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, withImportsOf(alpakka, Files.readString(source)));
                arguments.add(copy.toString());
            }
        }
        for (Path testKitPackage : TEST_KIT) {
            files(testKitPackage).forEach(source -> arguments.add(source.toString()));
        }
        var messages = new ByteArrayOutputStream();
        int exitCode =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));
        assertThat(exitCode)
                .as("the sources compile against Alpakka Kafka:%n%s", messages.toString(StandardCharsets.UTF_8))
                .isZero();
        return new AlpakkaBuild(classPath);
    }

    static List<Path> sources() throws IOException {
        return files(PORTABLE).stream()
                .filter(file -> file.toString().endsWith(".java"))
                // Alpakka Kafka has no share source.
                .filter(file -> !file.getFileName().toString().startsWith("Share"))
                .toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Stream<Path> shared() throws Exception {
        Path barnabas = origin(Consumer.class);
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> !entry.equals(barnabas))
                .filter(entry -> !entry.getFileName().toString().startsWith("kafka-"));
    }

    private static String withImportsOf(ZipFile alpakka, String source) {
        return IMPORT.matcher(source)
                .replaceAll(found -> alpakka.getEntry("akka/kafka/javadsl/" + found.group(2) + ".class") == null
                        ? "$1akka.kafka.$2"
                        : "$1akka.kafka.javadsl.$2");
    }

    /** The same with the release of kafka-clients that our client uses, in place of the one that Alpakka names. */
    AlpakkaBuild withOurKafkaClients() throws URISyntaxException {
        return new AlpakkaBuild(origin(KafkaProducer.class) + File.pathSeparator + classPath);
    }

    private static Path origin(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** The command that runs a main class of this build. The caller appends the arguments. */
    public List<String> command(List<String> javaOptions, String mainClass) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
        // As in logback-test.xml.
        command.add("-Dorg.slf4j.simpleLogger.log.org.apache.kafka.clients=error");
        command.addAll(javaOptions);
        command.addAll(List.of("-cp", classPath, mainClass));
        return command;
    }
}
