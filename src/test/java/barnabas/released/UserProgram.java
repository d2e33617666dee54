package barnabas.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;

/**
 * A program that was written against the client of a release. Its folder has the source, the class files of that time,
 * and what it prints.
 */
record UserProgram(Path folder) {
    private static final String NAME = "ClientProgram";
    private static final long END_MAX_SECONDS = 60;
    private static final String RUN_BEGINS = "--- the next program begins\n";

    /** The programs of all releases. */
    static List<UserProgram> all() {
        return Released.recorded("program").stream().map(UserProgram::new).toList();
    }

    /** Writes its class files, and what it prints, beside its source. */
    void record(String broker, Path scratch) throws IOException, InterruptedException {
        compile(folder);
        Files.writeString(
                printed(), run(broker, List.of(new Run(this, folder)), scratch).getFirst());
    }

    /** Compiles it against today's client. Returns the errors of the compiler, which are empty if there are none. */
    String compile(Path into) {
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        complaints,
                        "-Xlint:-deprecation",
                        "-proc:none",
                        "-g:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        into.toString(),
                        folder.resolve(NAME + ".java").toString());
        return result == 0 ? "" : complaints.toString(StandardCharsets.UTF_8);
    }

    String prints() throws IOException {
        return Files.readString(printed());
    }

    private Path printed() {
        return folder.resolve(NAME + ".txt");
    }

    /** @param classes a folder with class files of the program */
    record Run(UserProgram program, Path classes) {}

    /**
     * Runs programs with today's client, and with the library's settings of their releases. They share one process,
     * because loading the client takes longer than a program does.
     *
     * @param scratch a temporary folder
     * @return what each has printed
     */
    static List<String> run(String broker, List<Run> runs, Path scratch) throws IOException, InterruptedException {
        Path silent = Files.writeString(scratch.resolve("logback.xml"), "<configuration/>");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                // As in docs/guides/client.md. Java would print warnings about Akka and the codecs.
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dlogback.configurationFile=" + silent,
                "-cp",
                System.getProperty("java.class.path"),
                UserProgram.class.getName(),
                broker));
        for (Run run : runs) {
            command.add(run.program().folder().resolveSibling("library.conf").toString());
            command.add(run.classes().toString());
        }
        Path output = scratch.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(END_MAX_SECONDS * runs.size(), TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        String printed = Files.readString(output);
        assertThat(printed).startsWith(RUN_BEGINS);
        return List.of(printed.substring(RUN_BEGINS.length()).split(RUN_BEGINS, -1));
    }

    /** The arguments are a broker's address, and for each run a file with settings and a folder of class files. */
    public static void main(String[] arguments) throws Exception {
        for (int i = 1; i < arguments.length; i += 2) {
            System.out.print(RUN_BEGINS);
            System.setProperty("config.file", arguments[i]);
            ConfigFactory.invalidateCaches();
            URL classes = Path.of(arguments[i + 1]).toUri().toURL();
            try (URLClassLoader loader = new URLClassLoader(new URL[] {classes})) {
                // Topics and groups that no other run has seen.
                String[] given = {arguments[0], "run-" + UUID.randomUUID()};
                loader.loadClass(NAME).getMethod("main", String[].class).invoke(null, (Object) given);
            }
        }
    }
}
