package barnabas.journal;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Runs work on a pool. Work for the same persistence id runs in the order of the requests, one after another. Different
 * ids do not wait for each other. If one piece of work fails, the next one still runs. Thread-safe.
 */
final class OrderedWork {
    private final Executor pool;
    /** The latest piece of work for each id, unless it is done. */
    private final Map<String, CompletableFuture<?>> last = new ConcurrentHashMap<>();

    OrderedWork(Executor pool) {
        this.pool = pool;
    }

    <T> CompletableFuture<T> submit(String persistenceId, Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        submit(persistenceId, work, done);
        return done;
    }

    /** @param done completed with the result. The callbacks that it has by then run BEFORE the next work for this id */
    <T> void submit(String persistenceId, Callable<T> work, CompletableFuture<T> done) {
        submit(persistenceId, work, done, pool);
    }

    /** The same, but on other threads if the work need not wait for earlier work. */
    <T> void submit(String persistenceId, Callable<T> work, CompletableFuture<T> done, Executor ifFirst) {
        CompletableFuture<?> end = new CompletableFuture<>();
        Runnable step = () -> {
            try {
                Blocking.complete(done, work);
            } finally {
                last.remove(persistenceId, end);
                end.complete(null);
            }
        };
        CompletableFuture<?> before = last.put(persistenceId, end);
        if (before == null) {
            ifFirst.execute(step);
        } else {
            before.thenRunAsync(step, pool);
        }
    }

    boolean isIdle(String persistenceId) {
        return !last.containsKey(persistenceId);
    }

    /** Completes when all requested work is done, and never fails. */
    CompletableFuture<?> idle() {
        return CompletableFuture.allOf(last.values().toArray(CompletableFuture[]::new));
    }
}
