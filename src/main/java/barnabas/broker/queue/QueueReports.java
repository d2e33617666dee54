package barnabas.broker.queue;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.queue.DeadCause;
import barnabas.queue.DeadRecord;
import barnabas.queue.OffsetRange;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStep;
import barnabas.queue.Scan;
import barnabas.queue.Settlement;
import barnabas.queue.SharePartitionRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** Turns what happens to the records of one share group into metrics and events (rule Q38). */
record QueueReports(String group, QueueContext context) {
    private static final Map<Settlement, String> LABELS = Arrays.stream(Settlement.values())
            .collect(Collectors.toUnmodifiableMap(how -> how, how -> how.name().toLowerCase(Locale.ROOT)));

    /** The cause of an event has room for so many ranges of offsets. */
    private static final int RANGES_SHOWN = 10;

    void onSaved(WorkResult.Saved saved) {
        if (saved.error() == Errors.NONE) {
            context.meters().queues().saved(saved.tookNanos());
        }
    }

    void onSettled(QueueStep.Settled settled) {
        String label = Objects.requireNonNull(LABELS.get(settled.how()));
        context.meters().queues().count(group, settled.partition().id().topic(), label, settled.records());
    }

    void onScanned(Scan scan, Scan.Result result, QueueSettings settings) {
        if (!scan.isAtCursor() || !settings.delayHeaders()) {
            return;
        }
        if (result.badTimes() > 0) {
            context.meters().queues().ignoredDelay(group, scan.partition().id().topic(), result.badTimes());
        }
        for (String cause : result.suspectDelays()) {
            context.events().emit(event(EventKind.SHARE_DELAY_SUSPECT, scan.partition(), cause));
        }
    }

    /** Rule Q40. */
    void onDropped(QueueStep.Dropped dropped) {
        List<DeadRecord> records = dropped.records();
        long rejected = records.stream()
                .filter(record -> record.cause() == DeadCause.REJECTED)
                .count();
        String cause = (dropped.kept() ? "" : rejected + " rejected and ") + (records.size() - rejected)
                + " out of attempts, at the offsets " + describeOffsets(records);
        context.events()
                .emit(event(
                                dropped.kept() ? EventKind.SHARE_RECORDS_FAILED : EventKind.SHARE_RECORDS_DROPPED,
                                dropped.partition(),
                                cause)
                        .with("records", records.size())
                        .with("firstOffset", records.get(0).offset())
                        .with("lastOffset", records.getLast().offset()));
    }

    private static String describeOffsets(List<DeadRecord> records) {
        List<OffsetRange> ranges = new ArrayList<>();
        records.forEach(record -> OffsetRange.append(ranges, record.offset(), record.offset()));
        return ranges.stream()
                .limit(RANGES_SHOWN)
                .map(range -> range.size() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last())
                .collect(Collectors.joining(", ", "", ranges.size() > RANGES_SHOWN ? " and more" : ""));
    }

    void onNotice(QueueStep.Notice notice) {
        EventKind kind = switch (notice.kind()) {
            case RECORDS_EXPIRED -> EventKind.SHARE_RECORDS_EXPIRED;
            case PARTITION_FULL -> EventKind.SHARE_PARTITION_FULL;
            case DEAD_LETTERS_BLOCKED -> EventKind.DEAD_LETTERS_BLOCKED;
        };
        context.events().emit(event(kind, notice.partition(), notice.cause()));
    }

    private Event event(EventKind kind, SharePartitionRef partition, String cause) {
        return Event.of(kind, context.clock().millis(), cause)
                .at(partition.id().topic(), partition.id().partition())
                .ofGroup(group);
    }
}
