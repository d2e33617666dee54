package barnabas.client.net;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a client knows about the cluster: the brokers, the topics, and each partition's leader with its epoch. A leader
 * of an older epoch than the known one is ignored (KIP-320), unless the topic has a new id.
 */
public final class Metadata {
    public static final int NO_EPOCH = -1;

    /**
     * A partition's leader and its epoch.
     *
     * @param nodeId the broker's id; -1 if there is no leader
     */
    public record Leader(int nodeId, int epoch) {
        public static final Leader NONE = new Leader(-1, NO_EPOCH);

        public boolean isKnown() {
            return nodeId >= 0;
        }
    }

    /** A topic's leaders, in the order of its partitions. */
    public record Topic(Uuid id, List<Leader> leaders) {
        public Topic {
            leaders = List.copyOf(leaders);
        }

        private Topic with(int partition, Leader leader) {
            List<Leader> changed = new ArrayList<>(leaders);
            changed.set(partition, leader);
            return new Topic(id, changed);
        }
    }

    private final Map<Integer, Node> nodes = new HashMap<>();
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<String, Errors> errors = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private long updateCount;

    /** Applies a response. Topics that it does not contain stay as they are. */
    public void update(MetadataResponseData response) {
        updateCount++;
        nodes.clear();
        response.brokers()
                .forEach(broker -> nodes.put(
                        broker.nodeId(), new Node(broker.nodeId(), broker.host(), broker.port(), broker.rack())));
        response.topics().stream().filter(topic -> topic.name() != null).forEach(this::update);
    }

    private void update(MetadataResponseTopic response) {
        String name = response.name();
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            errors.put(name, error);
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                forget(name);
            }
            return;
        }
        errors.remove(name);
        Topic known = topics.get(name);
        List<Leader> before = known != null && known.id().equals(response.topicId()) ? known.leaders() : List.of();
        Leader[] leaders = new Leader[response.partitions().size()];
        Arrays.fill(leaders, Leader.NONE);
        for (MetadataResponsePartition partition : response.partitions()) {
            int index = partition.partitionIndex();
            if (index >= 0 && index < leaders.length) {
                Leader announced = new Leader(partition.leaderId(), partition.leaderEpoch());
                Leader old = index < before.size() ? before.get(index) : Leader.NONE;
                leaders[index] = announced.epoch() != NO_EPOCH && announced.epoch() < old.epoch() ? old : announced;
            }
        }
        if (known != null) {
            names.remove(known.id());
        }
        topics.put(name, new Topic(response.topicId(), List.of(leaders)));
        names.put(response.topicId(), name);
    }

    private void forget(String name) {
        Topic known = topics.remove(name);
        if (known != null) {
            names.remove(known.id());
        }
    }

    /**
     * Applies a leader that the response to another request names (KIP-951).
     *
     * @param node the leader's address, or null if the response does not contain it
     * @return whether the metadata has changed
     */
    public boolean updateLeader(TopicPartition partition, Leader leader, @Nullable Node node) {
        Topic topic = topics.get(partition.topic());
        if (topic == null
                || !leader.isKnown()
                || partition.partition() >= topic.leaders().size()
                || leader.epoch() <= topic.leaders().get(partition.partition()).epoch()) {
            return false;
        }
        if (node != null) {
            nodes.put(node.id(), node);
        } else if (!nodes.containsKey(leader.nodeId())) {
            return false;
        }
        topics.put(partition.topic(), topic.with(partition.partition(), leader));
        return true;
    }

    /** The number of responses so far. */
    public long updateCount() {
        return updateCount;
    }

    public @Nullable Node node(int id) {
        return nodes.get(id);
    }

    public Collection<Node> nodes() {
        return nodes.values();
    }

    public @Nullable Topic topic(String name) {
        return topics.get(name);
    }

    /** The name of a topic, or null if the id is unknown. */
    public @Nullable String name(Uuid topicId) {
        return names.get(topicId);
    }

    /**
     * The error of this topic in the last response. {@link Errors#NONE} if the topic was there or was never requested.
     */
    public Errors error(String topic) {
        return errors.getOrDefault(topic, Errors.NONE);
    }

    /** Must be called for a topic that is no longer requested, because its error may have gone by the next time. */
    void forgetError(String topic) {
        errors.remove(topic);
    }

    /** The leader, or {@link Leader#NONE} if none is known. */
    public Leader leader(TopicPartition partition) {
        Topic topic = topics.get(partition.topic());
        if (topic == null || partition.partition() >= topic.leaders().size()) {
            return Leader.NONE;
        }
        return topic.leaders().get(partition.partition());
    }

    /** The number of partitions, or 0 if the topic is unknown. */
    public int partitionCount(String topic) {
        Topic known = topics.get(topic);
        return known == null ? 0 : known.leaders().size();
    }
}
