package barnabas.metadata;

import barnabas.model.Eras;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A topic. Its partitions are in the order of their numbers. {@code configs} has the configuration values that were set
 * for it, without defaults.
 *
 * @param origin null unless a mirror has created the topic, and still exists
 * @param growsTo the default replication factor, if the topic got fewer replicas for lack of brokers; otherwise 0
 */
public record TopicImage(
        Uuid id,
        String name,
        List<PartitionImage> partitions,
        Map<String, String> configs,
        @Nullable MirroredTopic origin,
        int growsTo) {
    public TopicImage {
        partitions = PartitionList.copyOf(partitions);
        configs = Map.copyOf(configs);
    }

    /** A topic that no mirror has created. */
    public TopicImage(Uuid id, String name, List<PartitionImage> partitions, Map<String, String> configs) {
        this(id, name, partitions, configs, null, 0);
    }

    /** Null if there is no partition with this number. */
    public @Nullable PartitionImage partition(int number) {
        return number < 0 || number >= partitions.size() ? null : partitions.get(number);
    }

    /** Whether the topic is the copy of a mirror, and is not promoted yet. */
    public boolean isMirrored() {
        return origin != null && partitions.get(0).isMirrored();
    }

    /** The numbers of the partitions that a mirror has created. Those that were added after the promotion are not among them. */
    public List<Integer> copiedPartitions() {
        return partitions.stream()
                .filter(partition -> partition.firstEpochOfEra() >= Eras.FIRST_MIRRORED)
                .map(PartitionImage::partition)
                .toList();
    }

    /** Why its mirror does not copy a partition any more; null if there is no such stop. */
    public @Nullable String stopOf(int partition) {
        return origin == null ? null : origin.stops().get(partition);
    }

    /** Refuses a change if the topic is mirrored (rule Y9). */
    public Outcome validateNotMirrored() {
        return origin != null && isMirrored()
                ? Outcome.refused(Errors.POLICY_VIOLATION, MirroredTopic.readOnly(name, origin.mirror()))
                : Outcome.DONE;
    }

    TopicImage withPartition(int number, PartitionImage changed) {
        return withPartitions(PartitionList.copyOf(partitions).with(number, changed));
    }

    TopicImage withPartitions(List<PartitionImage> changed) {
        return new TopicImage(id, name, changed, configs, origin, growsTo);
    }

    TopicImage withConfigs(Map<String, String> changed) {
        return new TopicImage(id, name, partitions, changed, origin, growsTo);
    }

    TopicImage withOrigin(@Nullable MirroredTopic changed) {
        return new TopicImage(id, name, partitions, configs, changed, growsTo);
    }

    TopicImage withStop(int partition, String reason) {
        return origin == null ? this : withOrigin(origin.withStop(partition, reason));
    }

    TopicImage withEra(MetadataRecord.EraBegun begun) {
        PartitionImage before = partition(begun.partition());
        return before == null
                ? this
                : withPartition(begun.partition(), before.inEra(begun.firstEpoch(), begun.voters()));
    }

    TopicImage promoted() {
        return withPartitions(partitions.stream()
                .map(partition -> partition.inEra(Eras.FIRST_PROMOTED))
                .toList());
    }
}
