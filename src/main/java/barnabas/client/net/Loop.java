package barnabas.client.net;

import akka.actor.Cancellable;
import java.time.Duration;

/**
 * An event loop that runs the tasks of one client one after the other, so that its classes need no locks. In a running
 * stream, this is {@link ClientActor}.
 */
public interface Loop {
    /** Runs the task later, in the order of the calls. A loop that has ended drops the task. Thread-safe. */
    void execute(Runnable task);

    /** Runs the task in this loop after the delay, unless it is cancelled first. */
    Cancellable after(Duration delay, Runnable task);

    /** A monotonic clock in milliseconds. It is unrelated to the time of day. */
    long nowMs();
}
