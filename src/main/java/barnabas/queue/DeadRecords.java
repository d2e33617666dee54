package barnabas.queue;

import barnabas.model.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Has the dead letters of one share partition written, one batch at a time, and then finishes them (rule Q30). */
final class DeadRecords {
    private static final int BATCH_MAX = 500;

    private final GroupContext group;
    private final SharePartition owner;
    private final OpenRecords records;
    private final Saves saves;
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));
    private boolean writing;
    private long pausedUntilMs = Long.MIN_VALUE;
    private @Nullable String failure;

    DeadRecords(GroupContext group, SharePartition owner, OpenRecords records, Saves saves) {
        this.group = group;
        this.owner = owner;
        this.records = records;
        this.saves = saves;
    }

    /** Why dead letters cannot be written; null if they can. */
    @Nullable String failure() {
        return records.dead().isEmpty() ? null : failure;
    }

    void writeNext() {
        if (writing || records.dead().isEmpty()) {
            return;
        }
        if (!owner.hasDeadLetters()) {
            List.copyOf(records.dead()).forEach(run -> records.finish(run, saves.change()));
        } else if (group.hasCome(pausedUntilMs)) {
            List<DeadRecord> batch = nextBatch();
            writing = !batch.isEmpty();
            if (writing) {
                group.step.letters().add(new QueueStep.Letters(owner, batch, group.settings));
            }
        }
    }

    /** A record has to be saved as dead BEFORE its letter is written. Otherwise the next leader would deliver it. */
    private List<DeadRecord> nextBatch() {
        List<DeadRecord> batch = new ArrayList<>();
        for (Run run : records.dead()) {
            boolean saved = run.diedInChange <= saves.savedChange();
            for (long offset = run.first; saved && offset <= run.last && batch.size() < BATCH_MAX; offset++) {
                batch.add(new DeadRecord(offset, run.attempts, run.cause));
            }
        }
        return batch;
    }

    void written(List<DeadRecord> letters, @Nullable String cause) {
        writing = false;
        for (DeadRecord letter : letters) {
            records.within(letter.offset(), letter.offset()).forEach(run -> records.finish(run, saves.urgentChange()));
        }
        failure = cause;
        if (cause == null) {
            backoff.reset();
        } else {
            pausedUntilMs = group.ms() + backoff.next().toMillis();
            owner.notice(QueueStep.Notice.Kind.DEAD_LETTERS_BLOCKED, cause);
        }
    }

    /** The operator may have mended the cause. */
    void retryNow() {
        pausedUntilMs = Long.MIN_VALUE;
        backoff.reset();
    }
}
