package barnabas.released;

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
    private static final long END_MAX_SECONDS = 120;

    /** The programs of all releases. */
    static List<UserProgram> all() {
        return Released.recorded("program").stream().map(UserProgram::new).toList();
    }

    /** Writes its class files, and what it prints, beside its source. */
    void record(String broker, Path scratch) throws IOException, InterruptedException {
        compile(folder);
        Files.writeString(printed(), run(broker, List.of(folder), scratch));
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

    /**
     * Runs it with today's client, and with the library's settings of its release.
     *
     * @param classes folders with its class files, each of which is run
     * @param scratch a temporary folder
     */
    String run(String broker, List<Path> classes, Path scratch) throws IOException, InterruptedException {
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
                "-Dconfig.file=" + folder.resolveSibling("library.conf"),
                "-cp",
                System.getProperty("java.class.path"),
                UserProgram.class.getName(),
                broker));
        classes.forEach(each -> command.add(each.toString()));
        Path output = scratch.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(END_MAX_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        return Files.readString(output);
    }

    /**
     * Runs the program in a process of its own, once for each folder of class files. The arguments are a broker's
     * address and these folders.
     */
    public static void main(String[] arguments) throws Exception {
        for (int i = 1; i < arguments.length; i++) {
            URL classes = Path.of(arguments[i]).toUri().toURL();
            try (URLClassLoader loader = new URLClassLoader(new URL[] {classes})) {
                // Topics and groups that no other run has seen.
                String[] given = {arguments[0], "run-" + UUID.randomUUID()};
                loader.loadClass(NAME).getMethod("main", String[].class).invoke(null, (Object) given);
            }
        }
    }
}
