package barnabas.it.clients;

import barnabas.it.ecosystem.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A process with four producers and a consumer of one library, on a topic of its own. Its arguments are the brokers,
 * the topic, the age of the records' timestamps, and the age at which it renews its metadata, or 0 for its default.
 *
 * <ul>
 *   <li>For each line {@code FROM TO} of its input, each producer sends the values {@code NAME:FROM} and so on, a pair
 *       every 20 ms. Keys contain the topic's name, so that each run spreads them differently. An awaited
 *       producer also waits for the results of each pair.
 *   <li>It prints {@code acked VALUE} or {@code failed VALUE CAUSE} for each, and {@code read VALUE} for each record
 *       that the consumer gets.
 * </ul>
 */
record ContractClient(Library library, String topic, Program program) implements AutoCloseable {
    static final List<String> PRODUCERS =
            List.of("keys-awaited", "keys-overlapping", "nokeys-awaited", "nokeys-overlapping");

    private static final int REMARKS_MAX = 40;

    static ContractClient start(Library library, Situation situation, String bootstrap, String topic, Path folder)
            throws Exception {
        List<String> arguments = List.of(
                bootstrap, topic, Long.toString(situation.recordAgeMs()), Long.toString(situation.metadataAgeMs()));
        return new ContractClient(library, topic, library.start(folder.resolve(topic), arguments));
    }

    /** A program that has ended sends nothing, which the findings show. */
    void send(int from, int to) throws IOException {
        if (program.isAlive()) {
            program.write(List.of(from + " " + to));
        }
    }

    /** The values of the lines that begin with {@code acked}, {@code failed} or {@code read}. */
    Set<String> reported(String word) {
        return program.lines().stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.split(" ", -1)[1])
                .collect(Collectors.toSet());
    }

    /** The first failures, and what the library has logged first. */
    String remarks() {
        return program.lines().stream()
                .filter(line -> !line.startsWith("acked ") && !line.startsWith("read "))
                .limit(REMARKS_MAX)
                .collect(Collectors.joining("\n", library.label() + " has printed:\n", ""));
    }

    @Override
    public void close() throws InterruptedException {
        program.close();
    }
}
