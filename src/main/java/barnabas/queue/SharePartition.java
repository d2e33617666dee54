package barnabas.queue;

import barnabas.model.Backoff;
import barnabas.model.OpenedShare;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One partition of one share group, in one epoch of its leader. The work of a {@link QueueStep} names it, so a result
 * that comes late never reaches its successor. Only its identity may be read on other threads.
 *
 * <pre>
 * opening --OPEN is answered--> open;  opening, open --{@link #drop}--> dropped
 * </pre>
 */
public final class SharePartition {
    private static final long IDLE_MS = Duration.ofMinutes(5).toMillis();

    private final GroupContext group;
    private final PartitionId id;
    private final TopicIdPartition key;
    private final int leaderEpoch;
    private final QueueStep.Open opening;
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private boolean asked;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long usedMs;
    private @Nullable OpenPartition open;
    private boolean dropped;

    /** The beginning is chosen once, so that {@code latest} does not move on while the coordinator is away. */
    SharePartition(GroupContext group, TopicIdPartition key, LogState log) {
        this.group = group;
        this.id = new PartitionId(log.topic(), key.partition(), key.topicId());
        this.key = key;
        this.leaderEpoch = log.leaderEpoch();
        this.usedMs = group.ms();
        QueueSettings.Start start = group.settings.start();
        this.opening = new QueueStep.Open(
                this,
                start instanceof QueueSettings.Start.Earliest ? log.earliest() : log.end(group.settings),
                start instanceof QueueSettings.Start.ByDuration by ? Math.max(0, group.now.wallMs() - by.ms()) : -1);
    }

    public PartitionId id() {
        return id;
    }

    public TopicIdPartition key() {
        return key;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Null unless it is open. */
    @Nullable OpenPartition open() {
        return dropped ? null : open;
    }

    /** Its saves, which outlast it. Null if it was never open. */
    @Nullable Saves saves() {
        return open == null ? null : open.saves;
    }

    boolean isDropped() {
        return dropped;
    }

    /** Sends OPEN, if that is necessary and possible now. So it is only repeated while somebody needs the records. */
    void askToOpen() {
        if (open == null && !asked && group.hasCome(pausedUntilMs)) {
            asked = true;
            group.step.opens().add(opening);
        }
    }

    /** Returns the error if it has not opened. */
    Errors opened(OpenedShare answer, LogState log) {
        asked = false;
        ShareState state = answer.state();
        // Without a lease, the log may have grown under another leader. This one has the newest token, and would save a
        // cursor that it has wrongly set back (rule Q11).
        if (state == null || !log.ready()) {
            pausedUntilMs = group.ms() + backoff.next().toMillis();
            return state == null ? answer.error() : Errors.NOT_LEADER_OR_FOLLOWER;
        }
        open = new OpenPartition(group, this, state, SavedRecords.of(state), log.latest());
        return Errors.NONE;
    }

    void retryNow() {
        pausedUntilMs = Long.MIN_VALUE;
        backoff.reset();
        if (open != null) {
            open.saves.retryNow();
        }
    }

    void markUsed() {
        usedMs = group.ms();
    }

    /** Whether nobody has needed it for long, so that it can be dropped (rule Q21). */
    boolean isIdle() {
        return open == null
                ? !asked && group.ms() > usedMs + Saves.CONFIRMATION_TIMEOUT_MS
                : group.ms() - usedMs >= IDLE_MS && open.isAtRest();
    }

    void drop() {
        dropped = true;
        if (open != null) {
            open.saves.refuseUnsent();
            open.reportMemory(0);
        }
    }

    /** A dead letter must not cause another (rule Q28). */
    boolean hasDeadLetters() {
        String topic = group.settings.deadLetterTopic();
        return topic != null && !topic.equals(id.topic());
    }

    void settled(Settlement how, long records) {
        List<QueueStep.Settled> settled = group.step.settled();
        QueueStep.Settled last = settled.isEmpty() ? null : settled.get(settled.size() - 1);
        if (last != null && last.of().equals(this) && last.how() == how) {
            settled.set(settled.size() - 1, new QueueStep.Settled(this, how, last.records() + records));
        } else {
            settled.add(new QueueStep.Settled(this, how, records));
        }
    }

    void notice(QueueStep.Notice.Kind kind, String cause) {
        group.step.notices().add(new QueueStep.Notice(this, kind, cause));
    }

    @Override
    public String toString() {
        return id + "@" + leaderEpoch;
    }
}
