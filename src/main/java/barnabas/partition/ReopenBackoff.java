package barnabas.partition;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.model.Backoff;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the time in which a replica's log is not open although it should be. Reports each reason once, and
 * determines the pauses between the attempts to open the log. Used by the replica's actor only.
 */
final class ReopenBackoff {
    private final ActorContext<?> context;
    private final Events events;
    private final InstantSource clock;
    private final PartitionId id;
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

    /** The reason for the outage; null if there is none. */
    private @Nullable String reason;

    private long sinceMs;

    ReopenBackoff(ActorContext<?> context, ReplicaContext shared, PartitionId id) {
        this.context = context;
        this.events = shared.events();
        this.clock = shared.clock();
        this.id = id;
    }

    /**
     * The log has failed, or could not be opened. If several attempts fail for the same reason, only the first is
     * reported.
     *
     * @param damaged whether the log can no longer be used as it is (rule L8)
     * @return the pause before the next attempt
     */
    Duration failed(String reason, boolean damaged) {
        if (!reason.equals(this.reason)) {
            context.getLog()
                    .error(
                            damaged
                                    ? "partition={} is offline because its log is damaged. It neither votes nor leads"
                                            + " until it has copied the log from a leader: {}"
                                    : "partition={} is offline. The broker keeps trying to open its log: {}",
                            id,
                            reason);
            emit(Event.of(EventKind.REPLICA_OFFLINE, clock.millis(), reason));
        }
        if (this.reason == null) {
            sinceMs = clock.millis();
        }
        this.reason = reason;
        return backoff.next();
    }

    /**
     * A leader has contradicted committed records (rule A1). The log stays closed until an operator has decided which
     * records are right.
     */
    void reportContradiction() {
        String reason = "the leader's log contradicts records that were committed here. Nothing is changed until an"
                + " operator stops the broker and decides with `barnabas cluster recover` which records are right";
        context.getLog().error("partition={} stays offline: {}", id, reason);
        emit(Event.of(EventKind.REPLICA_OFFLINE, clock.millis(), reason));
    }

    /** The log is open, for the first time or again. */
    void reportOnline() {
        if (reason != null) {
            long now = clock.millis();
            emit(Event.of(EventKind.REPLICA_ONLINE, now, "its log is open again after: " + reason)
                    .took(now - sinceMs));
            reason = null;
        }
    }

    /**
     * Resets the pauses. This happens after a write, not when the log is opened: on a full disk, a log opens and fails
     * again and again.
     */
    void written() {
        backoff.reset();
    }

    private void emit(Event event) {
        events.emit(event.at(id.topic(), id.partition()));
    }
}
