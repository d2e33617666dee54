package barnabas.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Says which records a change of a topic's settings would delete at once. */
public record RecordLosses(TopicSettings before, TopicSettings after) {
    private static final int TOPICS_NAMED_MAX = 20;

    /**
     * What a leader has reported of a partition.
     *
     * @param firstKept the first offset that the new retention time keeps
     * @param bytes the size on the leader's disk; null if it is unknown
     */
    public record Partition(
            long start, long firstKept, long end, @Nullable Long bytes) {}

    /** Whether the change deletes anything from some topic. If not, nobody needs to ask the leaders. */
    public boolean arePossible() {
        return shortensTime() || lowersSize() || compactsMore() || leavesStore();
    }

    /** The time from which the new retention keeps records; null if it keeps all that the former one has kept. */
    public @Nullable Long keptFromMs(long nowMs) {
        return shortensTime() ? Math.max(0, nowMs - after.retentionMs()) : null;
    }

    boolean shortensTime() {
        return limit(after, after.retentionMs()) < limit(before, before.retentionMs());
    }

    private boolean lowersSize() {
        return limit(after, after.retentionBytes()) < limit(before, before.retentionBytes());
    }

    private boolean compactsMore() {
        return after.cleanup().compacts()
                && (!before.cleanup().compacts()
                        || after.compaction().minCompactionLagMs()
                                < before.compaction().minCompactionLagMs());
    }

    private boolean leavesStore() {
        return before.tiering().enabled() && !after.tiering().enabled();
    }

    private static long limit(TopicSettings settings, long retention) {
        return settings.cleanup().deletes() && retention >= 0 ? retention : Long.MAX_VALUE;
    }

    /** Says what would be deleted. {@code unknown} counts the further partitions, of which nothing is known. */
    public List<String> describe(List<Partition> partitions, int unknown) {
        List<Partition> filled =
                partitions.stream().filter(each -> each.end() > each.start()).toList();
        List<String> losses = new ArrayList<>();
        long expired = filled.stream()
                .mapToLong(each -> each.firstKept() - each.start())
                .sum();
        if (shortensTime() && expired > 0) {
            losses.add(String.format(
                    Locale.ROOT,
                    "Retention will delete the records that are older than %s. The topic has about %,d of them.",
                    Units.withUnit(TopicConfig.RETENTION_MS_CONFIG, Long.toString(after.retentionMs())),
                    expired));
        }
        if (lowersSize() && filled.stream().anyMatch(this::mayBeTooLarge)) {
            losses.add("Retention will delete the oldest records of each partition that is larger than "
                    + Units.withUnit(TopicConfig.RETENTION_BYTES_CONFIG, Long.toString(after.retentionBytes())) + ".");
        }
        if (compactsMore() && !filled.isEmpty()) {
            losses.add("Compaction will delete records that have a newer one with the same key, or that have no key.");
        }
        if (leavesStore() && !filled.isEmpty()) {
            losses.add("The records that are only in the store will be deleted.");
        }
        if (arePossible() && unknown > 0) {
            losses.add("The change may delete records of partitions that cannot be checked now: " + unknown + " of "
                    + (partitions.size() + unknown) + ".");
        }
        return losses;
    }

    /**
     * What a change of the defaults would delete.
     *
     * @param byTopic the sentences of {@link #describe} for each topic
     * @param hasHidden whether there may be further topics, which the user may not see
     */
    public static List<String> ofDefaults(SortedMap<String, List<String>> byTopic, boolean hasHidden) {
        List<String> affected = byTopic.entrySet().stream()
                .filter(topic -> !topic.getValue().isEmpty())
                .map(topic -> "Topic '" + topic.getKey() + "': " + String.join(" ", topic.getValue()))
                .toList();
        List<String> losses = new ArrayList<>(affected.subList(0, Math.min(TOPICS_NAMED_MAX, affected.size())));
        if (affected.size() > losses.size()) {
            losses.add("Further topics that may lose records: " + (affected.size() - losses.size()) + ".");
        }
        if (hasHidden) {
            losses.add("The change may delete records of topics that this user cannot check.");
        }
        return losses;
    }

    /** The retention of a tiered topic also counts what is in the store. */
    private boolean mayBeTooLarge(Partition partition) {
        return partition.bytes() == null || before.tiering().enabled() || partition.bytes() > after.retentionBytes();
    }
}
