package barnabas.coordinator;

import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the results of asynchronous work back to a coordinator's actor. They are dropped if the state machine that began
 * the work is no longer served.
 */
public interface Work {
    /** Runs {@code step} on the actor, after the tasks that wait for this thread now. */
    void later(Runnable step);

    /** Runs {@code then} on the actor with the result. */
    <T> void whenDone(CompletionStage<T> work, BiConsumer<@Nullable T, @Nullable Throwable> then);
}
