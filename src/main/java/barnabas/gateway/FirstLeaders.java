package barnabas.gateway;

import barnabas.broker.Leaders;
import barnabas.metadata.CreatedTopic;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;

/**
 * Waits until new topics have leaders. In Kafka, the controller names the leaders when it creates the topic, so clients
 * can use it at once. Here each partition elects its leader some milliseconds after the topic is committed. A client
 * that found no leader would try again only after its back-off, which can be a second. Thread-safe.
 */
public final class FirstLeaders {
    /**
     * The longest wait. Partitions whose replicas are offline elect no leader, and a client should not wait until
     * thousands of partitions have elected theirs.
     */
    static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Leaders leaders;
    private final BiConsumer<Duration, Runnable> delay;

    /** @param delay runs a step once after the given time, on any thread */
    public FirstLeaders(Leaders leaders, BiConsumer<Duration, Runnable> delay) {
        this.leaders = leaders;
        this.delay = delay;
    }

    /**
     * Returns the same topics as soon as this broker knows a leader for every partition, or after a second. It does not
     * wait for topics that were refused or only validated.
     *
     * @param atMost how long the client waits; there is no longer wait here
     */
    public CompletionStage<List<CreatedTopic>> await(List<CreatedTopic> topics, Duration atMost) {
        Deque<PartitionId> waiting = new ArrayDeque<>();
        for (CreatedTopic topic : topics) {
            boolean exists = !topic.topicId().equals(Uuid.ZERO_UUID);
            for (int partition = 0; exists && partition < topic.partitions(); partition++) {
                waiting.add(new PartitionId(topic.name(), partition, topic.topicId()));
            }
        }
        CompletableFuture<List<CreatedTopic>> withLeaders = new CompletableFuture<>();
        poll(waiting, atMost.compareTo(WAIT_MAX) < 0 ? atMost : WAIT_MAX, () -> withLeaders.complete(topics));
        return withLeaders;
    }

    private void poll(Deque<PartitionId> waiting, Duration left, Runnable done) {
        while (!waiting.isEmpty() && leaders.leader(waiting.getFirst()) != null) {
            waiting.removeFirst();
        }
        if (waiting.isEmpty() || left.compareTo(POLL_INTERVAL) < 0) {
            done.run();
        } else {
            delay.accept(POLL_INTERVAL, () -> poll(waiting, left.minus(POLL_INTERVAL), done));
        }
    }
}
