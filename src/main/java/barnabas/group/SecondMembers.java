package barnabas.group;

import barnabas.model.TopicIdPartition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Gives each partition of a share group a second member, so that one slow record does not stop it (rule Q5). */
final class SecondMembers {
    private SecondMembers() {}

    /** Changes {@code targets}. Each partition goes to the subscriber with the fewest partitions. */
    static void addTo(Map<String, Set<TopicIdPartition>> targets, ConsumerState state, Topics topics) {
        Map<TopicIdPartition, Integer> memberCounts = new TreeMap<>(
                Comparator.comparing(TopicIdPartition::topicId).thenComparingInt(TopicIdPartition::partition));
        targets.values().forEach(assigned -> assigned.forEach(each -> memberCounts.merge(each, 1, Integer::sum)));
        targets.replaceAll((member, assigned) -> new HashSet<>(assigned));
        memberCounts.forEach((partition, members) -> {
            Topics.Topic topic = topics.of(partition.topicId());
            if (members == 1 && topic != null) {
                state.members().stream()
                        .filter(member -> member.topics().contains(topic.name()))
                        .map(member -> Objects.requireNonNull(targets.get(member.id())))
                        .filter(assigned -> !assigned.contains(partition))
                        .min(Comparator.comparingInt(Set::size))
                        .ifPresent(assigned -> assigned.add(partition));
            }
        });
    }
}
