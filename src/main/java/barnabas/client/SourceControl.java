package barnabas.client;

import akka.Done;
import barnabas.client.SourceEnding.Wait;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** The control of a source. The application has it before the source's actor exists. Thread-safe. */
final class SourceControl implements Consumer.Control {
    private final CallbackQueue results = CallbackQueue.forResults();
    private final CompletableFuture<RunningSource> source = new CompletableFuture<>();
    private final CompletableFuture<Done> stopRequested = new CompletableFuture<>();
    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private final CompletableFuture<Done> ended = new CompletableFuture<>();

    void connect(RunningSource started) {
        started.stopped().thenAcceptAsync(stopped::complete, results);
        started.ended().thenAcceptAsync(ended::complete, results);
        source.complete(started);
    }

    /** The task runs if the application stops the source before its actor exists. */
    void onEarlyStop(Runnable task) {
        stopRequested.thenRun(() -> {
            if (!source.isDone()) {
                task.run();
            }
        });
    }

    void onNeverStarted() {
        results.execute(() -> source.completeExceptionally(ClientException.giveUp("the source has ended", null)));
        results.execute(() -> stopped.complete(Done.getInstance()));
        results.execute(() -> ended.complete(Done.getInstance()));
    }

    @Override
    public CompletionStage<Done> stop() {
        stopRequested.complete(Done.getInstance());
        source.thenAccept(RunningSource::stop);
        return stopped;
    }

    @Override
    public CompletionStage<Done> shutdown() {
        return shutdown(Wait.FOR_WORK);
    }

    private CompletionStage<Done> shutdown(Wait wait) {
        stopRequested.complete(Done.getInstance());
        source.thenAccept(started -> started.shutdown(wait));
        return ended;
    }

    @Override
    public <T> CompletionStage<T> drainAndShutdown(CompletionStage<T> streamCompletion, Executor executor) {
        CompletionStage<Done> drained = stop().thenCompose(done -> streamCompletion.handle((value, failure) -> done))
                .thenCompose(done -> shutdown(Wait.FOR_COMMITTERS));
        CompletableFuture<T> result = new CompletableFuture<>();
        drained.thenRun(() -> streamCompletion.whenCompleteAsync(
                (value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                },
                executor));
        return result;
    }

    @Override
    public CompletionStage<Done> isShutdown() {
        return ended;
    }

    @Override
    public CompletionStage<Map<MetricName, Metric>> getMetrics() {
        return results.relay(source.thenCompose(RunningSource::metrics));
    }
}
