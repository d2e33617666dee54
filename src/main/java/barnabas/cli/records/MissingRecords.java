package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.TopicMetadata;
import barnabas.client.OffsetResetListener;
import barnabas.input.ShellWords;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Names the records that a command was asked for and could not read, so that its output does not pass for complete. The gaps
 * of compaction and of markers are not missing, because a fetch passes over them. Thread-safe.
 */
final class MissingRecords implements OffsetResetListener {
    private static final Duration TRANSACTIONS_WAIT = Duration.ofSeconds(10);
    private static final Duration ASK_EVERY = Duration.ofMillis(100);

    private final PrintStream err;
    private final Map<TopicPartition, Long> beginnings;
    private volatile Map<TopicPartition, Long> ends = Map.of();
    private volatile List<String> hidden = List.of();
    private volatile boolean hasLost;

    /** @param beginnings where the partitions begin when the command starts */
    MissingRecords(PrintStream err, Map<TopicPartition, Long> beginnings) {
        this.err = err;
        this.beginnings = beginnings;
    }

    /**
     * Waits for the transactions that are open below the ends of the logs, and returns how far to read. Blocks.
     *
     * @param reader has the isolation level with which the records are read
     */
    Map<TopicPartition, Long> awaitReadable(Map<TopicPartition, Long> logEnds, TopicMetadata reader)
            throws InterruptedException {
        long deadline = System.nanoTime() + TRANSACTIONS_WAIT.toNanos();
        while (true) {
            Map<TopicPartition, Long> readable = new HashMap<>(logEnds);
            reader.ends(logEnds.keySet()).forEach((partition, end) -> readable.merge(partition, end, Math::min));
            if (readable.equals(logEnds) || System.nanoTime() - deadline > 0) {
                hidden = logEnds.entrySet().stream()
                        .filter(log -> !log.getValue().equals(readable.get(log.getKey())))
                        .sorted(Comparator.comparingInt(log -> log.getKey().partition()))
                        .map(log -> "An open transaction hides the offsets " + readable.get(log.getKey()) + " to "
                                + (log.getValue() - 1) + " of " + log.getKey() + ": `barnabas why "
                                + ShellWords.last(log.getKey().toString()) + "` names it.")
                        .toList();
                ends = Map.copyOf(readable);
                return readable;
            }
            Thread.sleep(ASK_EVERY);
        }
    }

    /** What was deleted before the command started was not asked for, although a group may not have read it. */
    @Override
    public void onReset(TopicPartition partition, long from, long to) {
        long end = ends.getOrDefault(partition, Long.MAX_VALUE);
        if (to < from) {
            err.println("barnabas: " + partition + " does not have the offset " + from + ". Reading goes on at " + to
                    + ".");
            hasLost |= from <= end;
        } else if (from < end) {
            err.println("barnabas: The offsets " + from + " to " + (Math.min(to, end) - 1) + " of " + partition
                    + " were deleted or skipped before they were read.");
            hasLost |= to > beginnings.getOrDefault(partition, 0L);
        }
    }

    /**
     * @param hasEnough whether the command has got as many records as it was asked for
     * @throws CommandFailure if records are missing
     */
    void requireNone(boolean hasEnough) {
        List<String> stillHidden = hasEnough ? List.of() : hidden;
        stillHidden.forEach(sentence -> err.println("barnabas: " + sentence));
        if (hasLost || !stillHidden.isEmpty()) {
            throw CommandFailure.failed("The output is incomplete.");
        }
    }
}
