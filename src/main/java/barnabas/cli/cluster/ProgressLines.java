package barnabas.cli.cluster;

import java.util.function.Consumer;

/** Prints a line on the progress when it has changed, every five seconds at most. */
final class ProgressLines {
    private static final long EVERY_MS = 5_000;

    private final Consumer<String> out;
    private String last = "";
    private long dueMs = Long.MIN_VALUE;

    ProgressLines(Consumer<String> out) {
        this.out = out;
    }

    void report(String line, long nowMs) {
        if (!line.equals(last) && nowMs >= dueMs) {
            out.accept(line);
            last = line;
            dueMs = nowMs + EVERY_MS;
        }
    }
}
