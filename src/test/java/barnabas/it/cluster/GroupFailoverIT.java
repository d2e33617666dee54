package barnabas.it.cluster;

import static barnabas.it.Clients.describeGroup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The coordinator dies while a member commits. Acknowledged offsets are kept, and the group continues. */
@Tag("cluster")
@Tag("shared-cluster")
class GroupFailoverIT {
    @RegisterExtension
    private static final SharedCluster shared = new SharedCluster();

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int ROUNDS = 3;

    /** The longest time without a commit when a coordinator dies. */
    private static final long GAP_MAX_MS = 1500;

    private final AtomicLong acked = new AtomicLong();
    private final AtomicLong longestGapMs = new AtomicLong();
    private final AtomicBoolean ending = new AtomicBoolean();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<Integer> generations = new ArrayList<>();

    private Cluster cluster;
    private String group;

    @AfterEach
    void close() {
        ending.set(true);
    }

    /** Commits increasing offsets, each as soon as the previous one is acknowledged. */
    private void commitContinuously(String protocol) {
        try (Consumer<byte[], byte[]> consumer = cluster.clients()
                .consumer(Map.of(
                        "group.id", group,
                        "group.protocol", protocol,
                        "default.api.timeout.ms", 20_000,
                        "request.timeout.ms", 2000,
                        "retry.backoff.ms", 50,
                        "retry.backoff.max.ms", 100))) {
            consumer.subscribe(List.of(TOPIC));
            long last = System.nanoTime();
            while (!ending.get()) {
                consumer.poll(Duration.ofMillis(5));
                if (consumer.assignment().isEmpty()) {
                    continue;
                }
                generations.add(consumer.groupMetadata().generationId());
                consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(acked.get() + 1)));
                long now = System.nanoTime();
                if (acked.incrementAndGet() > 1) {
                    longestGapMs.accumulateAndGet((now - last) / 1_000_000, Math::max);
                }
                last = now;
            }
        } catch (KafkaException e) {
            failure.set(e);
        }
    }

    private Node coordinator() throws Exception {
        return cluster.node(describeGroup(cluster.admin(), group).coordinator().id());
    }

    private void awaitAcks(long more) {
        long from = acked.get();
        await("commits continue").atMost(Duration.ofSeconds(40)).until(() -> {
            assertThat(failure.get()).isNull();
            return acked.get() >= from + more;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void commitsContinueSoonAfterEachDeathOfTheCoordinator(String protocol) throws Exception {
        assertThat(killCoordinator(protocol)).allSatisfy(gap -> assertThat(gap).isLessThanOrEqualTo(GAP_MAX_MS));
    }

    /** Returns the longest time without a commit of each round, in milliseconds. */
    private List<Long> killCoordinator(String protocol) throws Exception {
        List<Long> gaps = new ArrayList<>();
        cluster = shared.take();
        group = "castle-" + protocol;
        cluster.createTopic(TOPIC, 1, Map.of());
        cluster.awaitInSync("__consumer_offsets", Duration.ofSeconds(60));
        Thread member = new Thread(() -> commitContinuously(protocol), "member");
        member.start();
        for (int round = 0; round < ROUNDS; round++) {
            awaitAcks(50);
            longestGapMs.set(0);
            Node died = coordinator();
            died.kill();
            long before = acked.get();
            awaitAcks(50);
            System.out.println(protocol + " round=" + round + " broker=" + died.id() + " longest gap of commits ms="
                    + longestGapMs);
            gaps.add(longestGapMs.get());
            var offset = cluster.admin()
                    .listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get(20, TimeUnit.SECONDS)
                    .get(PARTITION);
            assertThat(offset.offset()).isGreaterThanOrEqualTo(before);
            died.start();
            cluster.awaitInSync("__consumer_offsets", Duration.ofSeconds(60));
        }
        ending.set(true);
        member.join();
        assertThat(failure.get()).isNull();
        assertThat(generations).as("generations without a rebalance").containsOnly(1);
        return gaps;
    }
}
