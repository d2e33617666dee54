package barnabas.partition;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows a partition's replica on this broker through its incarnations, and reports changes. Used by one actor. Only
 * {@code changed} runs on the replica's thread.
 */
public final class ReplicaWatch {
    private static final Duration CHECK_WITHOUT_REPLICA = Duration.ofMillis(50);
    private static final Duration CHECK_WITH_REPLICA = Duration.ofMillis(500);

    private final Supplier<@Nullable Replica> find;
    private final Runnable changed;
    private @Nullable Replica watched;
    private Replica.@Nullable Waiting waiting;

    /**
     * @param find returns null while there is no replica
     * @param changed sends a message to the actor, which then calls {@link #rearm}
     */
    public ReplicaWatch(Supplier<@Nullable Replica> find, Runnable changed) {
        this.find = find;
        this.changed = changed;
    }

    /**
     * Must be called after {@code changed} has run, so that the next {@link #refresh} registers for the next change.
     */
    public void rearm() {
        waiting = null;
    }

    /** Returns the current replica, or null. Changes after this call are reported. */
    public @Nullable Replica refresh() {
        Replica current = find.get();
        if (!Objects.equals(current, watched)) {
            close();
            watched = current;
        }
        if (current != null && waiting == null) {
            waiting = current.awaitChange(changed);
        }
        return current;
    }

    /**
     * When to call {@link #refresh} without a report. A new replica is not reported, and neither is the end of a lease
     * (rule T2).
     */
    public Duration checkInterval() {
        return watched == null ? CHECK_WITHOUT_REPLICA : CHECK_WITH_REPLICA;
    }

    /** Ends the reports. */
    public void close() {
        if (waiting != null) {
            waiting.cancel();
            waiting = null;
        }
    }
}
