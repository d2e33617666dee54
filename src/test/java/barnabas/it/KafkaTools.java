package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.ecosystem.Program;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/**
 * Kafka's console tools, each in its own process, from the folder to which the build copies them.
 */
public final class KafkaTools {
    private static final Path TOOLS = Path.of(System.getProperty("barnabas.kafka-tools", "target/kafka-tools"));
    private static final long ENDS_SECONDS = 60;

    private KafkaTools() {}

    /** Skips the test if the tools are missing. */
    public static void areThere() {
        Assumptions.assumeTrue(Files.isDirectory(TOOLS), "no Kafka tools in " + TOOLS + ": run mvn verify");
    }

    /** The folder with the broker, the tools and the clients of the build's version. Skips the test if it is missing. */
    public static Path jars() {
        areThere();
        return TOOLS;
    }

    /** The same for one of the versions of the execution {@code other-kafka-versions} in {@code pom.xml}. */
    public static Path jars(String version) {
        Path jars = TOOLS.resolveSibling("kafka-" + version);
        Assumptions.assumeTrue(Files.isDirectory(jars), "no Kafka in " + jars + ": run mvn verify -Pfull");
        return jars;
    }

    /**
     * Runs a tool, which must succeed, and returns its output.
     *
     * @param folder gets files with the tool's input and output
     */
    public static String run(Path folder, String input, String tool, String... arguments) throws Exception {
        return run(folder, input, command("java", TOOLS + "/*", tool), arguments);
    }

    /** The same for a program of the tests that uses the classes of Kafka's broker. */
    public static String run(Path folder, Class<?> program, String... arguments) throws Exception {
        return run(
                folder,
                "",
                command("java", TOOLS + "/*" + File.pathSeparator + classes(program), program.getName()),
                arguments);
    }

    /** Starts a process for many tools. */
    public static ToolSession session() throws Exception {
        return session(TOOLS);
    }

    /** The same with the tools of these jars. It can also run programs of the tests that use nothing else. */
    public static ToolSession session(Path jars) throws Exception {
        return new ToolSession(new ProcessBuilder(command(
                        "java",
                        jars + "/*" + File.pathSeparator + classes(ToolRunner.class),
                        ToolRunner.class.getName()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    private static Path classes(Class<?> program) throws URISyntaxException {
        return Path.of(
                program.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /**
     * The same for a program of the tests, with an older version of Kafka's clients. The program can use nothing else.
     * Java 21 runs it from its source, because the SASL of these clients needs a method that Java 24 has given up.
     */
    static String runWithOldClients(Path folder, Class<?> program, String... arguments) throws Exception {
        StringBuilder classPath = new StringBuilder(TOOLS.resolve("old") + "/*");
        try (DirectoryStream<Path> logging = Files.newDirectoryStream(TOOLS, "slf4j-*.jar")) {
            logging.forEach(jar -> classPath.append(File.pathSeparator).append(jar));
        }
        Path java = Program.install("java-21").resolve("bin/java");
        String source = "src/test/java/" + program.getName().replace('.', '/') + ".java";
        return run(folder, "", command(java.toString(), classPath.toString(), source), arguments);
    }

    private static String run(Path folder, String input, List<String> command, String... arguments) throws Exception {
        command.addAll(List.of(arguments));
        Path given = Files.writeString(folder.resolve("tool.in"), input);
        Path output = folder.resolve("tool.out");
        Process process = new ProcessBuilder(command)
                .redirectInput(given.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = process.waitFor(ENDS_SECONDS, TimeUnit.SECONDS);
        process.destroyForcibly();
        String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        assertThat(ended).as(said).isTrue();
        assertThat(process.exitValue()).as(said).isZero();
        return said;
    }

    private static List<String> command(String java, String classPath, String main) {
        return new ArrayList<>(List.of(java, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", classPath, main));
    }
}
