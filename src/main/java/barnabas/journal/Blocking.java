package barnabas.journal;

import akka.actor.ActorContext;
import akka.actor.ActorPath;
import akka.event.LoggingAdapter;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Runs blocking disk operations on their own pool, and returns the futures that Akka expects. */
final class Blocking {
    private static final Duration CLOSING_MAX = Duration.ofSeconds(10);

    private final Executor pool;

    Blocking(Executor pool) {
        this.pool = pool;
    }

    <T> Future<T> run(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        pool.execute(() -> complete(done, work));
        return FutureConverters.asScala(done);
    }

    /**
     * Completes the future with the result of the work. Catches everything, including errors, so that the future always
     * completes. Serializers written in Scala can throw checked exceptions that they do not declare.
     */
    static <T> void complete(CompletableFuture<T> done, Callable<T> work) {
        try {
            done.complete(work.call());
        } catch (Throwable failure) {
            done.completeExceptionally(failure);
            if (failure instanceof VirtualMachineError fatal) {
                throw fatal; // Akka ends the process
            }
        }
    }

    /**
     * Waits until the files of a plugin are closed. Its actor calls this when it stops. Until then the files are
     * locked, and an actor system that is started again in this process could not use them.
     */
    static void awaitClosed(CompletableFuture<?> closed, ActorContext plugin) {
        limited(closed, plugin).join();
    }

    /** Completes when the files are closed, or have failed to close, or that has taken too long. */
    static CompletableFuture<Void> limited(CompletableFuture<?> closed, ActorContext plugin) {
        LoggingAdapter log = plugin.system().log();
        ActorPath journal = plugin.self().path();
        return closed.copy()
                .orTimeout(CLOSING_MAX.toSeconds(), TimeUnit.SECONDS)
                .thenAccept(done -> {})
                .exceptionally(failure -> {
                    log.warning("journal={} was not closed cleanly: {}", journal, failure.toString());
                    return null;
                });
    }
}
