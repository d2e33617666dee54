package barnabas.queue;

import barnabas.model.Backoff;
import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A last delivery is the final attempt of a record. This class keeps it apart from all other records of this broker
 * (rule Q39), so it goes only to a member without locks. A busy member may never be without locks, so one session at a
 * time is drained: it gets no new records.
 */
final class LastDeliveries {
    /** What a fetch may lock. */
    enum Admission {
        ANYTHING,
        NO_LAST_DELIVERY,
        NOTHING
    }

    /** A member that drains its records of other brokers keeps fetching here. After this silence, another is chosen. */
    private static final long SILENCE_MS_MAX = 2000;

    /** @param deadlineMs from then on, another session may take its place, because this one may have a long job */
    private record Drain(ShareSession session, TopicIdPartition partition, long deadlineMs) {}

    private final GroupContext context;
    private final SharePartitions partitions;
    /** They grow, or sessions that all have long jobs would take turns for ever. */
    private final Backoff drainTimes = new Backoff(Duration.ofSeconds(5), Duration.ofHours(1));

    private @Nullable Drain drain;
    /** Until then, the drained member counts as busy with records of other brokers. */
    private long busyElsewhereUntilMs;

    LastDeliveries(GroupContext context, SharePartitions partitions) {
        this.context = context;
        this.partitions = partitions;
    }

    /** Call this BEFORE a fetch tries the partitions of its session. */
    void onFetch(PendingRequest fetch, ShareSession session) {
        if (isDraining(session)) {
            updateBusyElsewhere(fetch);
        }
    }

    Admission admission(PendingRequest fetch, ShareSession session) {
        if (isDraining(session) || context.lockCounts().holdsLastDelivery(fetch.member())) {
            return Admission.NOTHING;
        }
        return fetch.declinesLastDeliveries() || context.lockCounts().hasLocks(fetch.member())
                ? Admission.NO_LAST_DELIVERY
                : Admission.ANYTHING;
    }

    /** A fetch may not take the last delivery of a partition. Its session is drained, unless another one is. */
    void onSkipped(PendingRequest fetch, ShareSession session, TopicIdPartition partition) {
        endDrainIfDone();
        boolean mayBegin = drain == null
                || (context.nowMs() >= drain.deadlineMs() && !drain.session().equals(session));
        if (mayBegin && !context.lockCounts().holdsLastDelivery(fetch.member())) {
            drain = new Drain(
                    session, partition, context.nowMs() + drainTimes.next().toMillis());
            updateBusyElsewhere(fetch);
            if (fetch.declinesLastDeliveries()) {
                fetch.shortenDeadlineTo(context.nowMs()); // the member must learn that it is chosen
            }
        }
        boolean isDraining = isDraining(session);
        if (isDraining) {
            // Otherwise the member would take other records first, as soon as it is empty.
            session.beginNextTurnAt(partition);
        }
        fetch.setHint(isDraining ? LastDeliveryHint.DRAIN : LastDeliveryHint.WAITING);
    }

    private void updateBusyElsewhere(PendingRequest fetch) {
        busyElsewhereUntilMs = fetch.declinesLastDeliveries() ? context.nowMs() + SILENCE_MS_MAX : Long.MIN_VALUE;
    }

    private boolean isDraining(ShareSession session) {
        endDrainIfDone();
        return drain != null && drain.session().equals(session);
    }

    private void endDrainIfDone() {
        if (drain == null) {
            return;
        }
        OpenPartition open = partitions.findOpen(drain.partition());
        boolean isNeeded =
                open != null && open.hasLastDeliveryReady() && drain.session().has(drain.partition());
        boolean isBusy = context.lockCounts().hasLocks(drain.session().member())
                || !context.isDueElseSetTimer(busyElsewhereUntilMs);
        if (!isNeeded || !isBusy) {
            drain = null;
            drainTimes.reset();
        }
    }
}
