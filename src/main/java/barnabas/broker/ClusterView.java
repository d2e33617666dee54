package barnabas.broker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import barnabas.broker.Leaders.Leader;
import barnabas.metadata.FeatureSupport;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as this broker knows it, and the way to the actors of its brokers. Nothing here blocks. Thread-safe.
 *
 * @param actors finds an actor by its broker and its name, as {@link BrokerActors#find} does
 */
public record ClusterView(
        BrokerId self,
        MetadataCache metadata,
        Leaders leaders,
        FeatureSupport features,
        BiFunction<BrokerId, String, @Nullable ActorRef<?>> actors,
        Scheduler scheduler) {

    public MetadataImage image() {
        return metadata.image();
    }

    /** The brokers that have registered, and were not removed. */
    public Set<BrokerId> registered() {
        return image().brokers().keySet();
    }

    /** The registered brokers that are online. */
    public List<BrokerId> online() {
        return registered().stream().filter(leaders::isAlive).toList();
    }

    /** The leader of a partition, null if it has none or does not exist. */
    public @Nullable Leader leader(String name, int partition) {
        TopicImage topic = image().topic(name);
        return topic == null ? null : leaders.leader(topic, partition);
    }

    /** Whether the topic exists and has a partition without a leader. */
    public boolean lacksLeader(String name) {
        TopicImage topic = image().topic(name);
        return topic != null
                && topic.partitions().stream()
                        .anyMatch(partition -> leaders.leader(topic, partition.partition()) == null);
    }

    /** The broker that leads the metadata log, null while none is known. */
    public @Nullable BrokerId controller() {
        Leader leader = leaders.leader(PartitionId.METADATA);
        return leader == null ? null : leader.broker();
    }
}
