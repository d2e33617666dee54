package barnabas.queue;

import barnabas.model.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the dead records of one share partition, AFTER they have left a trace: their dead letters (rule Q30), or
 * else an event. Those that are out of attempts and have no letter are kept as failed (rule Q40).
 */
final class DeadRecords {
    private static final int BATCH_MAX = 500;
    private static final Duration DROP_PAUSE_MAX = Duration.ofSeconds(5);

    private final GroupContext context;
    private final SharePartitionRef partition;
    private final OpenRecords records;
    private final FailedRecords failed;
    private final Saves saves;
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));
    private final Backoff dropPauses = new Backoff(Duration.ofMillis(100), DROP_PAUSE_MAX);
    private long nextDropMs = Long.MIN_VALUE;
    private boolean writing;
    private long pausedUntilMs = Long.MIN_VALUE;
    private @Nullable String failure;

    DeadRecords(
            GroupContext context, SharePartitionRef partition, OpenRecords records, FailedRecords failed, Saves saves) {
        this.context = context;
        this.partition = partition;
        this.records = records;
        this.failed = failed;
        this.saves = saves;
    }

    /** Why dead letters cannot be written; null if they can. */
    @Nullable String failure() {
        return records.dead().isEmpty() ? null : failure;
    }

    void writeOrDropNext() {
        if (writing || records.dead().isEmpty()) {
            return;
        }
        String topic = context.settings().deadLetterTopic();
        // A dead letter must not cause another (rule Q28).
        if (topic == null || topic.equals(partition.id().topic())) {
            failure = null;
            dropIfDue();
        } else if (context.isDueElseSetTimer(pausedUntilMs)) {
            List<DeadRecord> batch = savedAsDead(BATCH_MAX);
            writing = !batch.isEmpty();
            if (writing) {
                context.step().letters().add(new QueueStep.Letters(partition, batch, context.settings()));
            }
        }
    }

    /** The pause grows while records keep dying, so that they share events. It ends before they fill the partition. */
    private void dropIfDue() {
        int openMax = context.host().hasMemory()
                ? context.limits().openMax()
                : context.limits().openMaxWithoutMemory();
        boolean isDue = records.count(Run.State.DEAD) >= openMax / 2 || context.isDueElseSetTimer(nextDropMs);
        List<DeadRecord> due = isDue ? savedAsDead(Integer.MAX_VALUE) : List.of();
        if (due.isEmpty()) {
            return;
        }
        if (nextDropMs < context.nowMs() - DROP_PAUSE_MAX.toMillis()) {
            dropPauses.reset();
        }
        nextDropMs = context.nowMs() + dropPauses.next().toMillis();
        for (boolean kept : List.of(true, false)) {
            List<DeadRecord> alike =
                    due.stream().filter(record -> isKept(record) == kept).toList();
            if (alike.isEmpty()) {
                continue;
            }
            context.step().dropped().add(new QueueStep.Dropped(partition, alike, kept));
            if (kept) {
                alike.forEach(record -> failed.add(record.offset()));
            } else {
                context.reportOutcome(partition, Settlement.DROPPED, alike.size());
            }
        }
        finish(due);
    }

    private boolean isKept(DeadRecord record) {
        return record.cause() == DeadCause.OUT_OF_ATTEMPTS && context.settings().keepsFailed();
    }

    private void finish(List<DeadRecord> reported) {
        for (DeadRecord record : reported) {
            records.splitToRange(record.offset(), record.offset())
                    .forEach(run -> records.finish(run, saves.markChangedUrgently()));
        }
    }

    /** A record has to be saved as dead BEFORE its letter is written. Otherwise the next leader would deliver it. */
    private List<DeadRecord> savedAsDead(int recordsMax) {
        List<DeadRecord> batch = new ArrayList<>();
        for (Run run : records.dead()) {
            boolean saved = run.diedInChange <= saves.savedChange();
            for (long offset = run.first; saved && offset <= run.last && batch.size() < recordsMax; offset++) {
                batch.add(new DeadRecord(offset, run.failedAttempts, run.cause));
            }
        }
        return batch;
    }

    void onWritten(List<DeadRecord> letters, @Nullable String cause) {
        writing = false;
        finish(letters);
        failure = cause;
        if (cause == null) {
            backoff.reset();
        } else {
            pausedUntilMs = context.nowMs() + backoff.next().toMillis();
            context.reportNotice(partition, QueueStep.Notice.Kind.DEAD_LETTERS_BLOCKED, cause);
        }
    }

    /** The operator may have mended the cause. */
    void retryNow() {
        pausedUntilMs = Long.MIN_VALUE;
        backoff.reset();
    }
}
