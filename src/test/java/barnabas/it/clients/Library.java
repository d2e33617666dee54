package barnabas.it.clients;

import barnabas.it.ecosystem.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The client libraries of the contract. */
enum Library {
    JAVA,
    LIBRDKAFKA,
    KAFKA_PYTHON,
    KAFKAJS,
    PLATFORMATIC;

    private static final Path PROGRAMS = Program.SOURCES.resolve("contract");
    private static final String NODE_HEAP = "--max-old-space-size=256";

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Installs the library unless it is there, and starts its program. */
    Program start(Path output, List<String> arguments) throws Exception {
        return switch (this) {
            case JAVA ->
                run(
                        output,
                        Map.of("CLASSPATH", System.getProperty("java.class.path")),
                        List.of(
                                "java",
                                "-Xmx128m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                JavaClientProgram.class.getName()),
                        arguments);
            case LIBRDKAFKA -> python(output, "librdkafka.py", arguments);
            case KAFKA_PYTHON -> python(output, "kafka_python.py", arguments);
            case KAFKAJS -> node(output, "kafkajs", "kafkajs.js", arguments);
            case PLATFORMATIC -> node(output, "platformatic-kafka", "platformatic.js", arguments);
        };
    }

    static Program python(Path output, String program, List<String> arguments) throws Exception {
        String python = Program.install("python").resolve("bin/python").toString();
        return run(
                output,
                Map.of(),
                List.of(python, "-B", PROGRAMS.resolve(program).toString()),
                arguments);
    }

    private static Program node(Path output, String library, String program, List<String> arguments) throws Exception {
        return run(
                output,
                Map.of(
                        "NODE_PATH",
                        Program.install(library).resolve("node_modules").toString()),
                List.of("node", NODE_HEAP, PROGRAMS.resolve(program).toString()),
                arguments);
    }

    private static Program run(
            Path output, Map<String, String> environment, List<String> start, List<String> arguments) {
        List<String> command = new ArrayList<>(start);
        command.addAll(arguments);
        return Program.start(output, environment, command);
    }
}
