package barnabas.client;

import akka.Done;
import barnabas.client.consume.ClusterReader;
import barnabas.client.consume.Locator;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The actor of a {@link MetadataClient}. Its results complete in the actor. Thread-safe. */
final class MetadataActor implements ClientActor.Client {
    private final ClientActor actor;
    private final ConsumerSettings.Resolved resolved;
    private final Duration timeout;
    /** Reading creates missing topics by default. Queries do so only if the user has asked for it. */
    private final boolean mayCreate;

    private final PendingResults pending = new PendingResults();
    private final CompletableFuture<Done> ended = new CompletableFuture<>();
    private ClientException whyEnded = closedError();
    private @Nullable ClusterReader reader;
    private volatile boolean closing;

    private MetadataActor(ClientRuntime runtime, ConsumerSettings<?, ?> settings, Duration timeout) {
        this.actor = new ClientActor(runtime);
        this.resolved = settings.withProperty(Properties.CREATE_TOPICS, "false").resolve();
        this.timeout = timeout;
        this.mayCreate = settings.getProperty(Properties.CREATE_TOPICS).equals("true");
    }

    /** @throws ClientException if a setting is invalid */
    static MetadataActor start(ClientRuntime runtime, ConsumerSettings<?, ?> settings, Duration timeout) {
        MetadataActor started = new MetadataActor(runtime, settings, timeout);
        started.actor.start(started);
        return started;
    }

    private static ClientException closedError() {
        return ClientException.giveUp("the client is closed", null);
    }

    CompletionStage<Map<String, List<PartitionInfo>>> topics() {
        return ask(reply -> reader().topics(List.of(), false, reply));
    }

    CompletionStage<Map<String, List<PartitionInfo>>> topic(String name) {
        return ask(reply -> reader().topics(List.of(name), mayCreate, reply));
    }

    CompletionStage<Map<TopicPartition, Locator.Found>> offsets(Map<TopicPartition, Long> timestamps) {
        return ask(reply -> reader().offsets(timestamps, reply));
    }

    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        return ask(reply -> reader().committed(partitions, reply));
    }

    private <T> CompletionStage<T> ask(Consumer<Reply<T>> query) {
        if (closing) {
            return CompletableFuture.failedFuture(closedError());
        }
        CompletableFuture<T> answer = pending.ask(actor, query);
        answer.whenComplete((found, failure) -> stopIfDone());
        return answer;
    }

    CompletionStage<Done> close() {
        closing = true;
        stopIfDone();
        return ended;
    }

    private void stopIfDone() {
        if (closing && pending.isEmpty()) {
            actor.execute(actor::stop);
        }
    }

    private ClusterReader reader() {
        if (reader == null) {
            reader = resolved.reader(actor, timeout, failure -> {
                whyEnded = ClientException.of(failure);
                actor.stop();
            });
        }
        return reader;
    }

    @Override
    public void onStarted() {
        reader();
    }

    @Override
    public CompletionStage<Done> drain() {
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public void onStopped(@Nullable Failure failure) {
        pending.end(failure == null ? whyEnded : ClientException.of(failure));
        if (reader != null) {
            reader.close();
        }
        ended.complete(Done.getInstance());
    }
}
