package barnabas.client;

import java.util.ArrayDeque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a source's actor has for one stage, and how the stage should end. Thread-safe. */
final class Inbox<T> {
    private final ArrayDeque<T> items = new ArrayDeque<>();
    private @Nullable Runnable wakeup;
    private volatile boolean ended;
    private @Nullable Throwable failure;

    /** Returns false if the inbox already has its stage. */
    synchronized boolean attach(Runnable newWakeup) {
        if (wakeup != null) {
            return false;
        }
        wakeup = newWakeup;
        return true;
    }

    synchronized void add(T item) {
        if (!ended) {
            items.add(item);
            wake();
        }
    }

    synchronized void removeIf(Predicate<T> obsolete) {
        items.removeIf(obsolete);
    }

    synchronized @Nullable T poll() {
        return items.poll();
    }

    /** Drops all items. The stage completes, or fails if there is a failure. Only the first call counts. */
    synchronized void end(@Nullable Throwable reason) {
        if (!ended) {
            failure = reason;
            ended = true;
            items.clear();
            wake();
        }
    }

    boolean isEnded() {
        return ended;
    }

    synchronized @Nullable Throwable failure() {
        return failure;
    }

    private void wake() {
        if (wakeup != null) {
            wakeup.run();
        }
    }
}
