package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RetriableCommitFailedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A group whose members join, leave and commit all the time. Each commit uses a larger offset than all attempts before
 * it, by any member. So the stored offset must never be smaller than an acknowledged one.
 */
final class CommittingGroup extends ChangingGroup {
    private static final Duration POLL = Duration.ofMillis(20);

    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    /** The partitions of a member whose request to leave was lost wait for its session. */
    static final Duration LOST_MEMBER_STALL = SESSION_TIMEOUT.plusSeconds(3);

    private record Claim(int generation, int partition) {}

    private final Cluster cluster;
    private final String group;
    private final String topic;
    private final Map<String, Object> settings = new HashMap<>();
    private final AtomicLongArray tried;
    private final AtomicLongArray acked;
    private final AckGaps gaps;
    private final ConcurrentMap<Claim, Member> claims = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> refusals = new ConcurrentHashMap<>();
    private final Anomalies anomalies = new Anomalies();
    private volatile boolean losesMembers;

    private CommittingGroup(Cluster cluster, String name, String protocol, String topic, int partitions) {
        this.cluster = cluster;
        this.group = name + "-" + protocol;
        this.topic = topic;
        this.tried = new AtomicLongArray(partitions);
        this.acked = new AtomicLongArray(partitions);
        this.gaps = new AckGaps(partitions);
        settings.put("group.id", group);
        settings.put("group.protocol", protocol);
    }

    /** Its members have the default timeouts, so they depend on a broker's refusal to leave it in time. */
    static CommittingGroup patient(Cluster cluster, String protocol, String topic, int partitions) {
        return new CommittingGroup(cluster, "patient", protocol, topic, partitions);
    }

    /** Its members have short timeouts and sessions. */
    static CommittingGroup impatient(Cluster cluster, String protocol, String topic, int partitions) {
        CommittingGroup group = new CommittingGroup(cluster, "impatient", protocol, topic, partitions);
        group.settings.put("request.timeout.ms", 2000);
        group.settings.put("default.api.timeout.ms", 4000);
        group.settings.put("retry.backoff.ms", 50);
        group.settings.put("retry.backoff.max.ms", 100);
        if (protocol.equals("classic")) {
            group.settings.put("session.timeout.ms", (int) SESSION_TIMEOUT.toMillis());
            group.settings.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer.RangeAssignor");
        }
        return group;
    }

    private final class Committer extends Member {
        Committer() {
            super("committing");
        }

        @Override
        public void run() {
            try (Consumer<byte[], byte[]> consumer = cluster.clients().consumer(settings)) {
                consumer.subscribe(List.of(topic));
                while (!isLeaving()) {
                    poll(consumer);
                    commit(consumer);
                }
                if (losesMembers) {
                    consumer.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP)
                            .withTimeout(Duration.ZERO));
                }
            } catch (KafkaException unexpected) {
                anomalies.add("a member failed: " + unexpected);
            }
        }

        /**
         * A member that gets a partition asks for its committed offset. With the consumer protocol, a poll throws if
         * that request fails after {@code default.api.timeout.ms}, as it can when two faults take the majority. The
         * next poll asks again, and the test limits the time until commits continue.
         */
        private void poll(Consumer<byte[], byte[]> consumer) {
            try {
                consumer.poll(POLL);
            } catch (TimeoutException noCoordinator) {
                refusals.merge("TimeoutException in poll", 1, Integer::sum);
            }
        }

        private void commit(Consumer<byte[], byte[]> consumer) {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (TopicPartition partition : consumer.assignment()) {
                claim(consumer.groupMetadata().generationId(), partition.partition());
                offsets.put(partition, new OffsetAndMetadata(tried.incrementAndGet(partition.partition())));
            }
            if (offsets.isEmpty()) {
                return;
            }
            try {
                consumer.commitSync(offsets);
                offsets.forEach((partition, offset) -> {
                    acked.accumulateAndGet(partition.partition(), offset.offset(), Math::max);
                    gaps.acked(partition.partition(), System.nanoTime());
                });
            } catch (CommitFailedException
                    | RebalanceInProgressException
                    | RetriableCommitFailedException
                    | TimeoutException refused) {
                refusals.merge(refused.getClass().getSimpleName(), 1, Integer::sum);
            }
        }

        private void claim(int generation, int partition) {
            Member holder = claims.putIfAbsent(new Claim(generation, partition), this);
            if (holder != null && holder != this) {
                anomalies.add("partition=" + partition + " has two owners in generation=" + generation);
            }
        }
    }

    @Override
    protected Member newMember() {
        return new Committer();
    }

    /** The acknowledged offsets of all partitions. */
    private long[] acked() {
        long[] now = new long[acked.length()];
        for (int partition = 0; partition < now.length; partition++) {
            now[partition] = acked.get(partition);
        }
        return now;
    }

    Availability.Client asClient(Duration stallMin) {
        return new Availability.Client(group, Availability.requestTimeout(settings), stallMin, gaps::allAckedSince);
    }

    /** The oldest member ends without a word to its coordinator. */
    void loseOne() throws InterruptedException {
        losesMembers = true;
        removeOldest();
        losesMembers = false;
    }

    /** Waits until each partition has had another commit. */
    void awaitCommits(String after, Duration atMost) {
        long begun = System.nanoTime();
        await(group + " commits offsets of all partitions after " + after)
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> gaps.allAckedSince(begun));
    }

    boolean hasCommittedSince(long nanos) {
        return gaps.allAckedSince(nanos);
    }

    /** The longest time between two commits of a partition since the last call. */
    long longestGapMs() {
        return gaps.lap().millis();
    }

    /** Compares the stored offsets with those that were acknowledged before this request. */
    void check() throws Exception {
        long[] before = acked();
        Map<TopicPartition, OffsetAndMetadata> kept = cluster.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get(20, TimeUnit.SECONDS);
        for (int partition = 0; partition < before.length; partition++) {
            OffsetAndMetadata offset = kept.get(new TopicPartition(topic, partition));
            if (before[partition] > 0 && (offset == null || offset.offset() < before[partition])) {
                anomalies.add("partition=" + partition + " acked=" + before[partition] + " stored=" + offset);
            }
        }
    }

    List<String> anomalies() {
        return anomalies.toList();
    }

    @Override
    public String toString() {
        return group + " acked=" + acked + " tried=" + tried + " refused=" + refusals + " generations="
                + claims.keySet().stream()
                        .mapToInt(Claim::generation)
                        .distinct()
                        .count();
    }
}
