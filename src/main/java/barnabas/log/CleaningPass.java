package barnabas.log;

import java.io.IOException;

/**
 * Lets one compaction pass write into a log's folder until the pass is cancelled. The log cancels it BEFORE it is reset
 * or closed, and waits only for the step that is under way.
 */
final class CleaningPass {
    /** Work in the folder. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException;
    }

    private boolean cancelled;

    /**
     * Runs work in the folder.
     *
     * @throws CleaningEndedException if the permission was revoked
     */
    synchronized <T> T runUnlessCancelled(Work<T> work) throws IOException {
        if (cancelled) {
            throw new CleaningEndedException("the log was closed, deleted or reset");
        }
        return work.run();
    }

    synchronized void cancel() {
        cancelled = true;
    }

    synchronized boolean isCancelled() {
        return cancelled;
    }
}
