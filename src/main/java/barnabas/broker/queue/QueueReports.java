package barnabas.broker.queue;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.PartitionId;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStep;
import barnabas.queue.Scan;
import barnabas.queue.Settlement;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Turns what happens to the records of one share group into metrics and events (rule Q38). */
record QueueReports(String group, QueueContext context) {
    private static final Map<Settlement, String> LABELS = Arrays.stream(Settlement.values())
            .collect(Collectors.toUnmodifiableMap(how -> how, how -> how.name().toLowerCase(Locale.ROOT)));

    void settled(QueueStep.Settled settled) {
        String label = Objects.requireNonNull(LABELS.get(settled.how()));
        context.meters().queues().count(group, settled.of().id().topic(), label, settled.records());
    }

    void scanned(Scan scan, Scan.Result result, QueueSettings settings) {
        if (result.badTimes() > 0 && settings.delayHeaders()) {
            context.meters().queues().ignoredDelay(group, scan.of().id().topic(), result.badTimes());
        }
    }

    void notice(QueueStep.Notice notice) {
        EventKind kind =
                switch (notice.kind()) {
                    case RECORDS_EXPIRED -> EventKind.SHARE_RECORDS_EXPIRED;
                    case PARTITION_FULL -> EventKind.SHARE_PARTITION_FULL;
                    case DEAD_LETTERS_BLOCKED -> EventKind.DEAD_LETTERS_BLOCKED;
                };
        PartitionId partition = notice.of().id();
        context.events()
                .emit(Event.of(kind, context.clock().millis(), notice.cause())
                        .at(partition.topic(), partition.partition())
                        .ofGroup(group));
    }
}
