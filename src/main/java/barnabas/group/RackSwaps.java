package barnabas.group;

import barnabas.group.Topics.Topic;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Improves target assignments, so that more partitions are read from a replica in the consumer's own rack. This is the
 * aim of KIP-881, which Kafka's server-side assignors leave out. Two members swap one partition each, so the number of
 * partitions of each member does not change.
 */
final class RackSwaps {
    private static final Comparator<TopicIdPartition> IN_ORDER =
            Comparator.comparing(TopicIdPartition::topicId).thenComparingInt(TopicIdPartition::partition);

    /**
     * Limit on the pairs that are compared. If a group is so large that they are not enough, it keeps the swaps that
     * were found before.
     */
    private static final int PAIRS_MAX = 1_000_000;

    /** A member whose rack is known, and its target assignment. */
    private record Reader(ConsumerMember member, Set<String> topics, Set<TopicIdPartition> partitions) {}

    private final Topics topics;
    private final List<Reader> readers = new ArrayList<>();
    private int pairs;

    private RackSwaps(Topics topics) {
        this.topics = topics;
    }

    /** @param targets the target assignments of all members. Those of members with a known rack are changed */
    static void improve(ConsumerState state, Topics topics, Map<String, Set<TopicIdPartition>> targets) {
        RackSwaps swaps = new RackSwaps(topics);
        state.members().stream()
                .filter(member -> member.rackId() != null)
                .sorted(Comparator.comparing(ConsumerMember::id))
                .forEach(member -> {
                    Set<TopicIdPartition> own = new HashSet<>(targets.getOrDefault(member.id(), Set.of()));
                    targets.put(member.id(), own);
                    swaps.readers.add(new Reader(member, state.topicsOf(member), own));
                });
        swaps.readers.forEach(swaps::improve);
    }

    private void improve(Reader one) {
        for (TopicIdPartition remote : inOrder(one.partitions())) {
            if (!isInRack(one, remote)) {
                swapWithBest(one, remote);
            }
        }
    }

    /**
     * Swaps a partition with the first member that gives the greatest gain for both together. The gain is greatest if
     * the other partition is not in the rack of its present owner either.
     */
    private void swapWithBest(Reader one, TopicIdPartition remote) {
        Reader with = null;
        TopicIdPartition against = null;
        int gained = 0;
        for (Reader other : readers) {
            if (!isInRack(other, remote) || !isSubscribed(other, remote)) {
                continue;
            }
            for (TopicIdPartition offered : inOrder(other.partitions())) {
                if (gained == 2 || pairs++ > PAIRS_MAX) {
                    break;
                }
                int gain = 1 + rackScore(one, offered) - rackScore(other, offered);
                if (gain > gained && isSubscribed(one, offered)) {
                    with = other;
                    against = offered;
                    gained = gain;
                }
            }
        }
        if (with != null && against != null) {
            one.partitions().remove(remote);
            with.partitions().remove(against);
            one.partitions().add(against);
            with.partitions().add(remote);
        }
    }

    private static List<TopicIdPartition> inOrder(Collection<TopicIdPartition> partitions) {
        return partitions.stream().sorted(IN_ORDER).toList();
    }

    private int rackScore(Reader reader, TopicIdPartition partition) {
        return isInRack(reader, partition) ? 1 : 0;
    }

    private boolean isInRack(Reader reader, TopicIdPartition partition) {
        Topic topic = topicOf(partition);
        return topic != null
                && topic.racks()
                        .get(partition.partition())
                        .contains(reader.member().rackId());
    }

    private boolean isSubscribed(Reader reader, TopicIdPartition partition) {
        Topic topic = topicOf(partition);
        return topic != null && reader.topics().contains(topic.name());
    }

    private @Nullable Topic topicOf(TopicIdPartition partition) {
        Topic topic = topics.of(partition.topicId());
        return topic == null || partition.partition() >= topic.partitions() ? null : topic;
    }
}
