package barnabas.client;

import akka.Done;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** See {@link Consumer#createNoopControl}. */
final class NoopControl implements Consumer.Control {
    private static <T> CompletionStage<T> refused() {
        return CompletableFuture.failedFuture(ClientException.retry("this control does not belong to a source"));
    }

    @Override
    public CompletionStage<Done> stop() {
        return refused();
    }

    @Override
    public CompletionStage<Done> shutdown() {
        return refused();
    }

    @Override
    public <T> CompletionStage<T> drainAndShutdown(CompletionStage<T> streamCompletion, Executor executor) {
        return refused();
    }

    @Override
    public CompletionStage<Done> isShutdown() {
        return refused();
    }

    @Override
    public CompletionStage<Map<MetricName, Metric>> getMetrics() {
        return refused();
    }
}
