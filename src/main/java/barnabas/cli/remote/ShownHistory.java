package barnabas.cli.remote;

import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One of several histories of a partition, in JSON (rule U29).
 *
 * @param newest the time of its newest record, or null
 */
record ShownHistory(
        int partition,
        int history,
        int histories,
        long start,
        long end,
        @Nullable String newest) {

    /** The histories of the partitions that have more than one. */
    static List<ShownHistory> allOf(List<StoredPartition> partitions) {
        return partitions.stream()
                .filter(partition -> partition.histories().size() > 1)
                .flatMap(partition -> partition.histories().stream().map(history -> of(partition, history)))
                .toList();
    }

    static ShownHistory of(StoredPartition partition, StoredHistory history) {
        return new ShownHistory(
                partition.number(),
                history.number(),
                partition.histories().size(),
                history.logStart(),
                history.endOffset(),
                history.newestMs() < 0
                        ? null
                        : Instant.ofEpochMilli(history.newestMs()).toString());
    }

    /** A line for each. */
    static String describe(String prefix, List<ShownHistory> histories) {
        return histories.stream()
                .map(each -> prefix + "partition " + each.partition + " has history " + each.history + " of "
                        + each.histories + (each.history == each.histories ? ", the newest" : "") + ": offsets "
                        + each.start + "-" + (each.end - 1)
                        + (each.newest == null ? "" : ", with records up to " + each.newest) + ".\n")
                .collect(Collectors.joining());
    }
}
