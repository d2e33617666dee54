package barnabas.partition;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.Backoff;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.replication.ReplicationLinks.AnnouncedLeader;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a log that is open although a part of it cannot be read (rule L8). The replica hands over its leadership. As
 * soon as the other replicas can do without it, it copies the whole log again. Until then, it serves what can be read.
 * Used by the replica's actor only.
 */
final class Repair {
    /** The next step of the repair. */
    enum Step {
        WAIT,
        HAND_OVER,
        SET_ASIDE
    }

    /** At most this many different reasons are reported for one log. */
    private static final int REPORTED_MAX = 100;

    private final ActorContext<?> context;
    private final ReplicaContext shared;
    private final PartitionId id;
    private final Set<String> reported = new HashSet<>();
    private final Backoff pause = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private @Nullable String damage;

    Repair(ActorContext<?> context, ReplicaContext shared, PartitionId id) {
        this.context = context;
        this.shared = shared;
        this.id = id;
    }

    /**
     * A part of the log could not be read.
     *
     * @param cause damage, or a disk error, which may be temporary
     */
    void reportReadFailure(Throwable cause) {
        String reason = ReplicaEvent.reason(cause);
        if (ReplicaEvent.isDamage(cause)) {
            damage = reason;
        }
        if (reported.size() < REPORTED_MAX && reported.add(reason)) {
            context.getLog().error("partition={} part of the log cannot be read: {}", id, reason);
            shared.events()
                    .emit(Event.of(EventKind.LOG_DAMAGED, shared.clock().millis(), reason)
                            .at(id.topic(), id.partition()));
        }
    }

    /** Why the log has to be copied again; null if that is not necessary. */
    @Nullable String damage() {
        return damage;
    }

    /** The damaged log is out of the way, and is copied from another replica. */
    void done() {
        damage = null;
        reported.clear();
        pause.reset();
    }

    /** The pause before the next look. Each one is longer than the one before. */
    Duration pause() {
        return pause.next();
    }

    /** Whether another broker leads, from which the log could be copied. */
    boolean isLedElsewhere() {
        return shared.links()
                .leader(id.topicIdPartition())
                .filter(led -> !led.broker().equals(shared.brokerId()))
                .isPresent();
    }

    Step next(int voters) {
        return next(shared.brokerId(), shared.links().leader(id.topicIdPartition()), voters, damage != null);
    }

    /**
     * Decides on the next step. A log that is set aside does not count until it is complete again. So the other
     * replicas must be a majority without this one, provided that there are enough of them.
     */
    static Step next(BrokerId self, Optional<AnnouncedLeader> leader, int voters, boolean damaged) {
        if (leader.isEmpty()) {
            return Step.WAIT;
        }
        Set<BrokerId> others = new HashSet<>(leader.get().inSync());
        others.remove(self);
        if (leader.get().broker().equals(self)) {
            return others.isEmpty() ? Step.WAIT : Step.HAND_OVER;
        }
        int needed = Math.min(voters / 2 + 1, voters - 1);
        return damaged && others.size() >= needed ? Step.SET_ASIDE : Step.WAIT;
    }
}
