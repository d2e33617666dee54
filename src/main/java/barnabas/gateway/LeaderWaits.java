package barnabas.gateway;

import barnabas.broker.Leaders;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/**
 * Lets responses wait until partitions have leaders. A client that found no leader would try again only after its
 * back-off, which can be a second. In Kafka, the controller names the leaders. Here each partition elects its own, some
 * milliseconds after its topic is committed or its leader is lost. Thread-safe.
 */
public final class LeaderWaits {
    /**
     * The longest wait. Partitions whose replicas are offline elect no leader, and a client should not wait until
     * thousands of partitions have elected theirs.
     */
    static final Duration WAIT_MAX = Duration.ofSeconds(1);

    /**
     * Short, because later responses on the connection have to wait too. It covers the turn of the second candidate on
     * a busy machine (rule T5).
     */
    static final Duration ELECTION_MAX = Duration.ofMillis(500);

    /** The longest wait for the echo of a leader's broker. It usually takes one round trip. */
    static final Duration ECHO_MAX = Duration.ofMillis(100);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Leaders leaders;
    private final BiConsumer<Duration, Runnable> delay;
    private final LongSupplier nanoTime;

    /** @param delay runs a step once after the given time, on any thread */
    public LeaderWaits(Leaders leaders, BiConsumer<Duration, Runnable> delay, LongSupplier nanoTime) {
        this.leaders = leaders;
        this.delay = delay;
        this.nanoTime = nanoTime;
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
        return awaitLeaders(waiting, atMost.compareTo(WAIT_MAX) < 0 ? atMost : WAIT_MAX)
                .thenApply(done -> topics);
    }

    /**
     * Waits for the partitions of these topics that have just lost a broker, and still have a majority to elect a
     * leader (rule C8).
     */
    public CompletionStage<Void> awaitElections(List<TopicImage> topics) {
        return pingLeaders(topics).thenCompose(pinged -> awaitElectionsAfterLoss(topics));
    }

    /**
     * A client asks as soon as its leader's process dies, which can be milliseconds BEFORE this broker notices that. If
     * it got the dead leader, it would ask again only after its back-off.
     */
    private CompletionStage<Void> pingLeaders(List<TopicImage> topics) {
        CompletableFuture<Void> echoes = CompletableFuture.allOf(leadingBrokers(topics).stream()
                .map(broker -> leaders.ping(broker).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
        if (echoes.isDone()) {
            return echoes;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        delay.accept(ECHO_MAX, () -> done.complete(null));
        // Another task builds the response. Otherwise the link's actor would do that.
        echoes.thenRun(() -> delay.accept(Duration.ZERO, () -> done.complete(null)));
        return done;
    }

    private Set<BrokerId> leadingBrokers(List<TopicImage> topics) {
        Set<BrokerId> brokers = new HashSet<>();
        for (TopicImage topic : topics) {
            for (PartitionImage partition : topic.partitions()) {
                Leaders.Leader leader = leaders.leader(topic, partition.partition());
                if (leader != null) {
                    brokers.add(leader.broker());
                }
            }
        }
        return brokers;
    }

    private CompletionStage<Void> awaitElectionsAfterLoss(List<TopicImage> topics) {
        Set<BrokerId> lost = leaders.justLost();
        Deque<PartitionId> waiting = new ArrayDeque<>();
        for (TopicImage topic : lost.isEmpty() ? List.<TopicImage>of() : topics) {
            topic.partitions().stream()
                    .filter(partition -> !Collections.disjoint(partition.replicas(), lost) && hasMajority(partition))
                    .forEach(
                            partition -> waiting.add(new PartitionId(topic.name(), partition.partition(), topic.id())));
        }
        return awaitLeaders(waiting, ELECTION_MAX);
    }

    /** Whether enough replicas are online to elect a leader. */
    boolean hasMajority(PartitionImage partition) {
        return 2 * partition.replicas().stream().filter(leaders::isAlive).count()
                > partition.replicas().size();
    }

    /** @param waiting this method removes the partitions from it as they get leaders */
    CompletionStage<Void> awaitLeaders(Deque<PartitionId> waiting, Duration atMost) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        poll(waiting, nanoTime.getAsLong() + atMost.toNanos(), done);
        return done;
    }

    /**
     * A broker that was just lost does not count. Its announcements outlast its link (rule T4), and a third broker
     * relays them until it notices the loss too.
     */
    private boolean hasLeader(PartitionId partition, Set<BrokerId> lost) {
        Leaders.Leader leader = leaders.leader(partition);
        return leader != null && !lost.contains(leader.broker());
    }

    private void poll(Deque<PartitionId> waiting, long deadline, CompletableFuture<Void> done) {
        Set<BrokerId> lost = waiting.isEmpty() ? Set.of() : leaders.justLost();
        while (!waiting.isEmpty() && hasLeader(waiting.getFirst(), lost)) {
            waiting.removeFirst();
        }
        if (waiting.isEmpty() || deadline - nanoTime.getAsLong() < POLL_INTERVAL.toNanos()) {
            done.complete(null);
        } else {
            delay.accept(POLL_INTERVAL, () -> poll(waiting, deadline, done));
        }
    }
}
