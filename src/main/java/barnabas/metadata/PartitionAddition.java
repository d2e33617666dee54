package barnabas.metadata;

import barnabas.metadata.MetadataRecord.PartitionsAdded;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides a CreatePartitions request, with Kafka's errors. New partitions get as many replicas as the existing ones
 * have.
 */
public final class PartitionAddition {
    private final MetadataImage image;
    private final ReplicaPlacer placer;
    private final ReplicaLimits limits;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final int existingPartitions;
    private int createdPartitions;
    /** Also those that were refused afterwards, because they have cost the controller as much. */
    private int placedPartitions;

    /** @param placement how brokers are chosen for new replicas */
    public PartitionAddition(MetadataImage image, Placement placement) {
        this.image = image;
        this.placer = new ReplicaPlacer(image, placement);
        this.limits = new ReplicaLimits(image, placement);
        this.existingPartitions = image.partitionCount();
    }

    /**
     * Must be called only once. The outcomes are in the order of {@code topics}. With {@code validateOnly} there are no
     * records.
     */
    public Decision<List<Outcome>> decide(List<MorePartitions> topics, boolean validateOnly) {
        Map<String, Long> timesNamed =
                topics.stream().collect(Collectors.groupingBy(MorePartitions::topic, Collectors.counting()));
        List<Outcome> outcomes = new ArrayList<>(topics.size());
        for (MorePartitions more : topics) {
            outcomes.add(
                    timesNamed.getOrDefault(more.topic(), 0L) > 1
                            ? Outcome.refused(Errors.INVALID_REQUEST, "The request names this topic more than once.")
                            : add(more));
        }
        return new Decision<>(validateOnly ? List.of() : records, outcomes);
    }

    /** Adds the partitions that a mirror's source has got. Call either this or {@link #decide}, and only once. */
    Decision<Outcome> decideMirrored(TopicImage topic, int totalCount) {
        Outcome outcome = add(topic, new MorePartitions(topic.name(), totalCount, List.of()));
        return new Decision<>(records, outcome);
    }

    private Outcome add(MorePartitions more) {
        TopicImage topic = image.topic(more.topic());
        if (topic == null) {
            return new Outcome(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
        }
        Outcome writable = InternalTopics.validateKeepsState(image, topic.name(), "add partitions to");
        writable = writable.succeeded() ? topic.validateNotMirrored() : writable;
        return writable.succeeded() ? add(topic, more) : writable;
    }

    private Outcome add(TopicImage topic, MorePartitions more) {
        int present = topic.partitions().size();
        Outcome count = validateCount(more, present);
        if (!count.succeeded()) {
            return count;
        }
        int replicationFactor = topic.partitions().get(0).target().size();
        Outcome placementCheck = more.assignment().isEmpty()
                ? placer.validate(replicationFactor)
                : new Assignments(image).validateNew(more.assignment(), replicationFactor);
        if (placementCheck.succeeded() && more.assignment().isEmpty()) {
            placementCheck = limits.validateRoom(
                    topic.name(), more.totalCount() - present, replicationFactor, placer.candidates(replicationFactor));
        }
        if (!placementCheck.succeeded()) {
            return placementCheck;
        }
        placedPartitions += more.totalCount() - present;
        List<PartitionImage> added = more.assignment().isEmpty()
                ? placer.place(topic.partitions(), more.totalCount() - present, replicationFactor)
                : placer.assign(present, more.assignment());
        Outcome reserved = limits.reserve(topic.name(), added);
        if (reserved.succeeded()) {
            createdPartitions += added.size();
            records.add(new PartitionsAdded(topic.id(), added));
        }
        return reserved;
    }

    private Outcome validateCount(MorePartitions more, int present) {
        if (more.totalCount() == present) {
            return Outcome.refused(
                    Errors.INVALID_PARTITIONS, "The topic has these " + present + " partitions already.");
        }
        if (more.totalCount() < present) {
            return Outcome.refused(
                    Errors.INVALID_PARTITIONS,
                    "The topic has " + present + " partitions, and cannot shrink to " + more.totalCount() + ".");
        }
        int additional = more.totalCount() - present;
        if (!more.assignment().isEmpty() && more.assignment().size() != additional) {
            return Outcome.refused(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The request adds " + additional + " partitions, and assigns replicas to "
                            + more.assignment().size() + ".");
        }
        if (additional > TopicCreation.PARTITIONS_PER_REQUEST_MAX - placedPartitions
                || additional > TopicCreation.PARTITIONS_PER_CLUSTER_MAX - createdPartitions - existingPartitions) {
            return Outcome.refused(
                    Errors.POLICY_VIOLATION,
                    "One request can add at most " + TopicCreation.PARTITIONS_PER_REQUEST_MAX
                            + " partitions, and a cluster can have " + TopicCreation.PARTITIONS_PER_CLUSTER_MAX + ".");
        }
        return Outcome.DONE;
    }
}
