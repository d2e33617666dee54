package barnabas.queue;

import barnabas.model.Backoff;
import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** One partition of one share group, in one epoch of its leader. It asks the coordinator for its state (rule Q11). */
final class SharePartition {
    private static final long UNUSED_MS_MAX = Duration.ofMinutes(5).toMillis();

    private final GroupContext context;
    private final SharePartitionRef ref;
    private final QueueStep.Open openRequest;
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private boolean isOpenInFlight;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long lastUsedMs;
    private @Nullable OpenPartition open;

    /** The beginning is chosen once, so that {@code latest} does not move on while the coordinator is away. */
    SharePartition(GroupContext context, TopicIdPartition partition, LogState log) {
        this.context = context;
        this.ref = new SharePartitionRef(partition, log);
        this.lastUsedMs = context.nowMs();
        QueueSettings.Start start = context.settings().start();
        this.openRequest = new QueueStep.Open(
                ref,
                start instanceof QueueSettings.Start.Earliest
                        ? log.earliestOffset()
                        : log.readableEnd(context.settings()),
                start instanceof QueueSettings.Start.ByDuration by
                        ? Math.max(0, context.now().wallMs() - by.ms())
                        : -1);
    }

    SharePartitionRef ref() {
        return ref;
    }

    @Nullable OpenPartition ifOpen() {
        return open;
    }

    /** Only requests call this, so OPEN is repeated only while somebody needs the records. */
    void sendOpenIfDue() {
        if (open == null && !isOpenInFlight && context.isDueElseSetTimer(pausedUntilMs)) {
            isOpenInFlight = true;
            context.step().opens().add(openRequest);
        }
    }

    /** Returns the error if it has not opened. */
    Errors onOpened(OpenedShare answer, LogState log) {
        isOpenInFlight = false;
        ShareState state = answer.state();
        // Without a lease, the log may have grown under another leader. This one has the newest token, and would save a
        // cursor that it has wrongly set back (rule Q11).
        if (state == null || !log.canServe()) {
            pausedUntilMs = context.nowMs() + backoff.next().toMillis();
            return state == null ? answer.error() : Errors.NOT_LEADER_OR_FOLLOWER;
        }
        open = new OpenPartition(context, ref, state, SavedRecords.of(state), log.latestOffset());
        return Errors.NONE;
    }

    void retryNow() {
        pausedUntilMs = Long.MIN_VALUE;
        backoff.reset();
        if (open != null) {
            open.saves().retryNow();
        }
    }

    void markUsed() {
        lastUsedMs = context.nowMs();
    }

    /** Whether nobody has needed it for long, so that it can be dropped (rule Q21). */
    boolean isUnused() {
        long unusedMs = context.nowMs() - lastUsedMs;
        return open == null
                ? !isOpenInFlight && unusedMs > Saves.CONFIRMATION_TIMEOUT_MS
                : unusedMs >= UNUSED_MS_MAX && open.isIdle();
    }
}
