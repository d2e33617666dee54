package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static java.util.stream.Collectors.toMap;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;

/**
 * Consumer groups of both protocols: with offsets and no members, and with members that are still there when the broker
 * dies.
 */
final class RecordedDataGroups implements AutoCloseable {
    private static final String TOPIC = "codecs";
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Map<String, Object> CLASSIC =
            Map.of("group.protocol", "classic", "session.timeout.ms", 1_800_000, "heartbeat.interval.ms", 300);
    private static final Map<String, Object> CONSUMER = Map.of("group.protocol", "consumer");

    private final Clients clients;
    private final Admin admin;
    private final List<Consumer<byte[], byte[]>> members = new ArrayList<>();

    RecordedDataGroups(Clients clients, Admin admin) {
        this.clients = clients;
        this.admin = admin;
    }

    /** Groups whose members have left. */
    void commit(int run) throws Exception {
        for (String protocol : List.of("classic", "consumer")) {
            try (Consumer<byte[], byte[]> consumer =
                    member(protocol + "-left-" + run, Map.of("group.protocol", protocol))) {
                consumer.subscribe(List.of(TOPIC));
                awaitAssigned(List.of(consumer), PARTITIONS);
                consumer.commitSync(consumer.assignment().stream()
                        .collect(toMap(
                                partition -> partition,
                                partition -> new OffsetAndMetadata(
                                        partition.partition() + run, Optional.of(1), "committed in run " + run))));
            }
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(
                new TopicPartition(TOPIC, 0),
                new OffsetAndMetadata(7),
                new TopicPartition(TOPIC, 1),
                new OffsetAndMetadata(8));
        for (String group : List.of("without-members-" + run, "deleted")) {
            get(admin.alterConsumerGroupOffsets(group, offsets).all());
        }
        get(admin.deleteConsumerGroupOffsets("without-members-" + run, Set.of(new TopicPartition(TOPIC, 1)))
                .all());
        get(admin.deleteConsumerGroups(List.of("deleted")).all());
    }

    /** Groups whose members stay. */
    void join() {
        Consumer<byte[], byte[]> one = stay("classic", with(CLASSIC, "group.instance.id", "one"));
        Consumer<byte[], byte[]> two = stay("classic", with(CLASSIC, "group.instance.id", "two"));
        subscribe(one, two);
        Consumer<byte[], byte[]> pattern = stay("consumer-pattern", CONSUMER);
        pattern.subscribe(new SubscriptionPattern("cod.*"));
        awaitAssigned(List.of(pattern), PARTITIONS);
        subscribe(stay("consumer", with(CONSUMER, "group.instance.id", "three")), stay("consumer", CONSUMER));
        // A member of the classic protocol in a group of the other one (KIP-848).
        subscribe(stay("both-protocols", CONSUMER), stay("both-protocols", CLASSIC));
    }

    private static Map<String, Object> with(Map<String, Object> settings, String name, Object value) {
        Map<String, Object> more = new HashMap<>(settings);
        more.put(name, value);
        return more;
    }

    private Consumer<byte[], byte[]> member(String group, Map<String, Object> settings) {
        return clients.consumer(with(settings, "group.id", group));
    }

    private Consumer<byte[], byte[]> stay(String group, Map<String, Object> settings) {
        Consumer<byte[], byte[]> member = member(group, settings);
        members.add(member);
        return member;
    }

    private static void subscribe(Consumer<byte[], byte[]> one, Consumer<byte[], byte[]> two) {
        one.subscribe(List.of(TOPIC));
        awaitAssigned(List.of(one), PARTITIONS);
        two.subscribe(List.of(TOPIC));
        await("each has some partitions").atMost(TIMEOUT).until(() -> {
            one.poll(Duration.ofMillis(50));
            two.poll(Duration.ofMillis(50));
            return !one.assignment().isEmpty()
                    && !two.assignment().isEmpty()
                    && one.assignment().size() + two.assignment().size() == PARTITIONS;
        });
        one.commitSync(TIMEOUT);
        two.commitSync(TIMEOUT);
    }

    private static void awaitAssigned(List<Consumer<byte[], byte[]>> consumers, int partitions) {
        await("partitions are assigned").atMost(TIMEOUT).until(() -> {
            consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(50)));
            return consumers.stream()
                            .mapToInt(consumer -> consumer.assignment().size())
                            .sum()
                    == partitions;
        });
    }

    /** Closes the members. Call this only after the broker was killed, so that its data still contain them. */
    @Override
    public void close() {
        members.forEach(member -> member.close(CloseOptions.timeout(Duration.ZERO)));
    }
}
