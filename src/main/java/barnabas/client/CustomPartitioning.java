package barnabas.client;

import barnabas.client.net.Brokers;
import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.produce.OutgoingRecord;
import barnabas.client.produce.ProduceOptions;
import barnabas.client.produce.UnplacedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Lets the class that {@code partitioner.class} names choose the partitions. That is the application's code, and it
 * needs the topic's metadata. So {@link #place} runs in a thread that may block, and the other methods run in the
 * writer's actor.
 */
final class CustomPartitioning {
    private static final Duration LOOKUP_PAUSE = Duration.ofMillis(20);

    private final Partitioner partitioner;
    private final Loop loop;
    private final ProduceOptions options;
    private final PendingResults pending = new PendingResults();
    private final Set<String> topics = new HashSet<>();
    private @Nullable Brokers brokers;
    private volatile Cluster cluster = Cluster.empty();

    CustomPartitioning(Partitioner partitioner, Loop loop, ProduceOptions options) {
        this.partitioner = partitioner;
        this.loop = loop;
        this.options = options;
    }

    /** Gives each record without a partition one, or refuses the envelope. */
    <K, V, P> void place(Slot<K, V, P> slot) {
        try {
            for (Slot<K, V, P>.Part part : slot.parts()) {
                if (slot.failure() == null && part.record().partition() == null) {
                    part.outgoing(part.outgoing().withPartition(choose(part.record(), part.outgoing())));
                }
            }
        } catch (RuntimeException failed) {
            slot.refuse(
                    ClientException.unwrapped(failed) instanceof ClientException known
                            ? known
                            : ClientException.giveUp("the partitioner has failed: " + failed, failed));
        }
    }

    private int choose(ProducerRecord<?, ?> record, OutgoingRecord serialized) {
        String topic = record.topic();
        if (!cluster.topics().contains(topic)) {
            CompletableFuture<String> known = pending.open();
            loop.execute(() -> lookUp(topic, loop.nowMs(), known));
            known.join();
        }
        int partition = partitioner.partition(
                topic, record.key(), serialized.key(), record.value(), serialized.value(), cluster);
        if (partition < 0) {
            throw ClientException.giveUp("the partitioner has chosen partition=" + partition + " of " + topic, null);
        }
        return partition;
    }

    private void lookUp(String topic, long sinceMs, CompletableFuture<String> known) {
        Brokers all = Objects.requireNonNull(brokers, "the writer has not started");
        if (all.metadata().topic(topic) != null) {
            topics.add(topic);
            onMetadata(all);
            known.complete(topic);
            return;
        }
        Failure refusal = UnplacedRecords.refusal(
                options, topic, loop.nowMs() - sinceMs, all.metadata().error(topic));
        if (refusal == null) {
            all.addTopics(Set.of(topic));
            all.refreshSoon();
            loop.after(LOOKUP_PAUSE, () -> lookUp(topic, sinceMs, known));
        } else {
            all.removeTopic(topic);
            known.completeExceptionally(ClientException.of(refusal));
        }
    }

    /** The client keeps only the leaders, so the partitions have no replicas here. */
    void onMetadata(Brokers all) {
        brokers = all;
        Metadata metadata = all.metadata();
        List<PartitionInfo> partitions = new ArrayList<>();
        for (String name : topics) {
            Metadata.Topic topic = metadata.topic(name);
            for (int i = 0; topic != null && i < topic.leaders().size(); i++) {
                Node leader = metadata.node(topic.leaders().get(i).nodeId());
                partitions.add(new PartitionInfo(name, i, leader, new Node[0], new Node[0]));
            }
        }
        cluster = new Cluster(null, metadata.nodes(), partitions, Set.of(), Set.of());
    }

    void onStopped(ClientException reason) {
        pending.end(reason);
    }
}
