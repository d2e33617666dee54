package barnabas.group;

import barnabas.group.Topics.Topic;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the subscriptions and assignments that the consumers of a classic group exchange through the
 * coordinator.
 */
final class Subscriptions {
    static final String PROTOCOL_TYPE = "consumer";

    private Subscriptions() {}

    /**
     * Null if this is not the subscription of a consumer. Clients in other languages may use a protocol and a format of
     * their own.
     */
    static @Nullable ConsumerProtocolSubscription read(byte[] metadata) {
        try {
            return ConsumerProtocol.deserializeConsumerProtocolSubscription(ByteBuffer.wrap(metadata));
        } catch (RuntimeException strange) {
            // The generated readers throw RuntimeException itself.
            return null;
        }
    }

    /**
     * The topics that the members of a classic group of consumers subscribe to. Members whose metadata cannot be read
     * have none.
     */
    static Set<String> topicsOf(ClassicGroup group) {
        Set<String> topics = new HashSet<>();
        for (ClassicMember member : group.members.values()) {
            ConsumerProtocolSubscription parsed = read(member.subscription(group.protocol()));
            if (parsed != null) {
                topics.addAll(parsed.topics());
            }
        }
        return topics;
    }

    /** Whether the members are consumers, and the metadata of all of them can be read. */
    static boolean areKnown(ClassicGroup group) {
        return PROTOCOL_TYPE.equals(group.protocolType())
                && group.members.values().stream()
                        .allMatch(member -> read(member.subscription(group.protocol())) != null);
    }

    /** The partitions that a member says it owns, without those of unknown topics. */
    static Set<TopicIdPartition> ownedOf(ConsumerProtocolSubscription subscription, Topics topics) {
        Set<TopicIdPartition> owned = new HashSet<>();
        subscription.ownedPartitions().forEach(of -> add(topics.named(of.topic()), of.partitions(), owned));
        return owned;
    }

    /** The partitions of an assignment, without those of unknown topics. Empty if the assignment cannot be read. */
    static Set<TopicIdPartition> assignedOf(byte[] assignment, Topics topics) {
        Set<TopicIdPartition> assigned = new HashSet<>();
        if (assignment.length == 0) {
            return assigned;
        }
        try {
            ConsumerProtocolAssignment given =
                    ConsumerProtocol.deserializeConsumerProtocolAssignment(ByteBuffer.wrap(assignment));
            given.assignedPartitions().forEach(of -> add(topics.named(of.topic()), of.partitions(), assigned));
            return assigned;
        } catch (RuntimeException strange) {
            return Set.of();
        }
    }

    private static void add(@Nullable Topic topic, List<Integer> partitions, Set<TopicIdPartition> to) {
        if (topic != null) {
            partitions.stream()
                    .filter(partition -> partition >= 0 && partition < topic.partitions())
                    .forEach(partition -> to.add(new TopicIdPartition(topic.id(), partition)));
        }
    }

    /** An assignment in the format of the classic protocol. */
    static byte[] assignment(Collection<TopicIdPartition> partitions, Topics topics, short version) {
        List<TopicPartition> named = new ArrayList<>();
        partitions.forEach(partition -> {
            Topic topic = topics.of(partition.topicId());
            if (topic != null) {
                named.add(new TopicPartition(topic.name(), partition.partition()));
            }
        });
        named.sort((one, other) -> one.toString().compareTo(other.toString()));
        return Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(named), version));
    }

    /** The version in which a member reads and writes; 0 if its metadata cannot be read. */
    static short versionOf(byte[] metadata) {
        return metadata.length < Short.BYTES
                ? 0
                : (short) Math.max(0, ByteBuffer.wrap(metadata).getShort());
    }
}
