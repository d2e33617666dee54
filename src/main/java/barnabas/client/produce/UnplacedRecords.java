package barnabas.client.produce;

import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Metadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Records that wait, in order, because they cannot be assigned to a partition yet. Either the topic has no metadata
 * yet, or the metadata does not contain the record's partition, which may be new. No clock, no I/O.
 */
public final class UnplacedRecords {
    /** How long a topic may be missing. Another broker may have created it a moment ago. */
    private static final long UNKNOWN_TOPIC_MS = 2000;

    private record Waiting(OutgoingRecord record, long sinceMs) {}

    /** A record that has waited in vain. */
    record Refused(OutgoingRecord record, Failure failure) {}

    private final Map<String, ArrayDeque<Waiting>> byTopic = new HashMap<>();
    private final ProduceOptions options;

    UnplacedRecords(ProduceOptions options) {
        this.options = options;
    }

    void add(OutgoingRecord record, long nowMs) {
        byTopic.computeIfAbsent(record.topic(), any -> new ArrayDeque<>()).add(new Waiting(record, nowMs));
    }

    boolean isEmpty() {
        return byTopic.isEmpty();
    }

    boolean hasRecordsFor(String topic) {
        return byTopic.containsKey(topic);
    }

    Set<String> topics() {
        return Set.copyOf(byTopic.keySet());
    }

    /** Removes the records whose partition exists, now that the topic has this many, and returns them. */
    List<OutgoingRecord> take(String topic, int partitions) {
        ArrayDeque<Waiting> waiting = byTopic.getOrDefault(topic, new ArrayDeque<>());
        List<OutgoingRecord> taken = waiting.stream()
                .map(Waiting::record)
                .filter(record -> record.fits(partitions))
                .toList();
        waiting.removeIf(each -> each.record().fits(partitions));
        if (waiting.isEmpty()) {
            byTopic.remove(topic);
        }
        return taken;
    }

    /** Removes all records and returns them. */
    List<OutgoingRecord> takeAll() {
        List<OutgoingRecord> all = byTopic.values().stream()
                .flatMap(waiting -> waiting.stream().map(Waiting::record))
                .toList();
        byTopic.clear();
        return all;
    }

    /** Removes the records for which there is no point in waiting any longer, and returns them. */
    List<Refused> expire(long nowMs, Metadata metadata) {
        List<Refused> refused = new ArrayList<>();
        for (String topic : topics()) {
            Errors error = metadata.error(topic);
            ArrayDeque<Waiting> waiting = byTopic.getOrDefault(topic, new ArrayDeque<>());
            while (!waiting.isEmpty() && nowMs - waiting.getFirst().sinceMs() >= metadataTimeoutMs(options, error)) {
                Waiting first = waiting.removeFirst();
                long waitedMs = nowMs - first.sinceMs();
                int partitions = metadata.partitionCount(topic);
                refused.add(new Refused(
                        first.record(),
                        error == Errors.NONE && partitions > 0
                                ? noPartition(first.record(), waitedMs, partitions)
                                : failure(topic, waitedMs, error)));
            }
            if (waiting.isEmpty()) {
                byTopic.remove(topic);
            }
        }
        return refused;
    }

    /** Why a record should not wait any longer for the metadata of its topic, or null if it should. */
    public static @Nullable Failure refusal(ProduceOptions options, String topic, long waitedMs, Errors error) {
        return waitedMs < metadataTimeoutMs(options, error) ? null : failure(topic, waitedMs, error);
    }

    private static long metadataTimeoutMs(ProduceOptions options, Errors error) {
        if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
            return 0;
        }
        return error == Errors.UNKNOWN_TOPIC_OR_PARTITION && !options.createTopics()
                ? UNKNOWN_TOPIC_MS
                : options.topicTimeoutMs();
    }

    private static Failure noPartition(OutgoingRecord record, long waitedMs, int partitions) {
        String message = "topic=" + record.topic() + " has partitions=" + partitions + ", not " + record.partition()
                + ", after ms=" + waitedMs;
        return Failure.of(Remedy.GIVE_UP, message, new UnknownTopicOrPartitionException(message));
    }

    private static Failure failure(String topic, long waitedMs, Errors error) {
        boolean hasError = error != Errors.NONE;
        boolean isTransient =
                error.exception() instanceof RetriableException && error != Errors.UNKNOWN_TOPIC_OR_PARTITION;
        String message =
                "topic=" + topic + " has no metadata after ms=" + waitedMs + (hasError ? " error=" + error : "");
        return Failure.of(
                hasError && !isTransient ? Remedy.GIVE_UP : Remedy.RETRY,
                message,
                hasError ? error.exception(message) : new TimeoutException(message));
    }
}
