package barnabas.client;

import akka.actor.ActorRef;
import barnabas.client.SourceSpec.ManualOffsets;
import barnabas.client.consume.Start;
import barnabas.client.net.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tells the application which partitions a source gets and gives up. It is called in the source's actor, runs the
 * application's code elsewhere, and continues in the actor.
 */
final class RebalanceCallbacks {
    private final Loop loop;
    private final Subscription subscription;
    private final @Nullable ActorRef listener;
    private final @Nullable PartitionAssignmentHandler handler;
    private final @Nullable ManualOffsets offsets;
    private final RestrictedConsumer consumer;
    private final Consumer<Throwable> failed;
    private final CallbackQueue queue = CallbackQueue.inOrder();

    /** @param failed gets what a callback has thrown */
    RebalanceCallbacks(Loop loop, SourceSpec<?, ?> spec, RestrictedConsumer consumer, Consumer<Throwable> failed) {
        this.loop = loop;
        this.subscription = spec.subscription();
        this.listener = subscription instanceof AutoSubscription shared ? shared.listener() : null;
        this.handler = subscription instanceof AutoSubscription shared ? shared.handler() : null;
        this.offsets = spec.offsets();
        this.consumer = consumer;
        this.failed = failed;
    }

    /** @param then gets the starting offsets that the application has stored */
    void notifyAssigned(Set<TopicPartition> partitions, Consumer<Map<TopicPartition, Start>> then) {
        Set<TopicPartition> named = Set.copyOf(partitions);
        notifyListener(new TopicPartitionsAssigned(subscription, scalaSet(named)));
        if (handler == null && offsets == null) {
            then.accept(Map.of());
            return;
        }
        CompletionStage<Map<TopicPartition, Start>> starts = CompletableFuture.supplyAsync(() -> onAssign(named), queue)
                .thenCompose(stored -> stored)
                .thenApply(RebalanceCallbacks::starts);
        starts.whenComplete((found, failure) -> loop.execute(() -> {
            if (failure == null) {
                then.accept(found);
            } else {
                failed.accept(ClientException.unwrapped(failure));
            }
        }));
    }

    private CompletionStage<Map<TopicPartition, Long>> onAssign(Set<TopicPartition> partitions) {
        if (handler != null) {
            handler.onAssign(partitions, consumer);
        }
        return offsets == null
                ? CompletableFuture.completedFuture(Map.of())
                : offsets.onAssign().apply(partitions);
    }

    private static Map<TopicPartition, Start> starts(Map<TopicPartition, @Nullable Long> stored) {
        Map<TopicPartition, Start> starts = new HashMap<>();
        stored.forEach((partition, offset) -> {
            if (offset != null) {
                starts.put(partition, new Start.AtOffset(offset, -1));
            }
        });
        return starts;
    }

    void notifyRevoked(Set<TopicPartition> partitions, Runnable then) {
        runRevocationCallbacks(partitions, each -> each.onRevoke(partitions, consumer), then);
    }

    void notifyLost(Set<TopicPartition> partitions) {
        Set<TopicPartition> named = Set.copyOf(partitions);
        runRevocationCallbacks(named, each -> each.onLost(named, consumer), () -> {});
    }

    private void runRevocationCallbacks(
            Set<TopicPartition> partitions, Consumer<PartitionAssignmentHandler> call, Runnable then) {
        notifyListener(new TopicPartitionsRevoked(subscription, scalaSet(partitions)));
        if (handler == null && offsets == null) {
            then.run();
            return;
        }
        Runnable callbacks = () -> {
            if (handler != null) {
                call.accept(handler);
            }
            if (offsets != null) {
                offsets.onRevoke().accept(partitions);
            }
        };
        continueAfter(CompletableFuture.runAsync(callbacks, queue), then);
    }

    /** @param limit after this time, {@code then} runs although the handler has not returned */
    void notifyStopped(Set<TopicPartition> partitions, Duration limit, Runnable then) {
        if (!partitions.isEmpty()) {
            notifyListener(new TopicPartitionsRevoked(subscription, scalaSet(partitions)));
        }
        PartitionAssignmentHandler called = handler;
        if (called == null) {
            then.run();
        } else {
            Runnable callbacks = () -> {
                called.onStop(partitions, consumer);
                if (!partitions.isEmpty()) {
                    called.onRevoke(partitions, consumer);
                }
            };
            continueAfter(
                    CompletableFuture.runAsync(callbacks, queue).orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS),
                    then);
        }
    }

    private void continueAfter(CompletionStage<?> callback, Runnable then) {
        callback.whenComplete((done, failure) -> loop.execute(() -> {
            if (failure != null) {
                failed.accept(ClientException.unwrapped(failure));
            }
            then.run();
        }));
    }

    private void notifyListener(ConsumerRebalanceEvent event) {
        if (listener != null) {
            listener.tell(event, ActorRef.noSender());
        }
    }

    private static scala.collection.immutable.Set<TopicPartition> scalaSet(Set<TopicPartition> partitions) {
        return CollectionConverters.asScala(partitions).toSet();
    }
}
