package barnabas.client;

import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells a stage, from any thread, that something it shares with the client's actor has changed. At most one such
 * message waits for the stage, however long the application blocks it.
 *
 * <p>The message carries nothing. A busy stream handles up to 1,000 events before it looks at its mailbox, so the stage
 * also reads the shared state at each push and pull.
 */
final class Wakeup implements Runnable {
    private final AtomicBoolean sent = new AtomicBoolean();
    private final AsyncCallback<Runnable> callback;
    private final Runnable reaction;

    /** @param reaction runs in the stage */
    Wakeup(GraphStageLogic stage, Runnable reaction) {
        this.reaction = reaction;
        this.callback = stage.createAsyncCallback(task -> {
            sent.set(false);
            task.run();
        });
    }

    @Override
    public void run() {
        if (!sent.get() && sent.compareAndSet(false, true)) {
            callback.invoke(reaction);
        }
    }
}
