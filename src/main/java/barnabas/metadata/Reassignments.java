package barnabas.metadata;

import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides AlterPartitionReassignments (KIP-455, KIP-860) and the end of a move, with Kafka's errors. The metadata
 * contain only the target. The partition's leader changes the membership towards it, step by step, and the committed
 * membership ends the move (rule M4). So a cancelled move is a move back to the original replicas. It too ends only
 * when the partition's log has the membership.
 */
public final class Reassignments {
    private final MetadataImage image;
    private final Assignments assignments;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final Map<List<Object>, PartitionImage> changed = new HashMap<>();

    public Reassignments(MetadataImage image) {
        this.image = image;
        this.assignments = new Assignments(image);
    }

    /** Whether what a client places is marked as {@link PartitionImage#manual}. Older versions cannot read the mark. */
    static boolean marks(MetadataImage image) {
        return image.featureLevel() >= FeatureLevel.BALANCING;
    }

    /**
     * Must be called only once, on an object of its own. The outcomes are in the order of {@code wanted}.
     *
     * @param mayChangeCount whether the number of a partition's replicas may change
     */
    public Decision<List<Outcome>> alter(List<Reassignment> wanted, boolean mayChangeCount) {
        List<Outcome> outcomes = new ArrayList<>(wanted.size());
        for (Reassignment one : wanted) {
            outcomes.add(alter(one, mayChangeCount));
        }
        return new Decision<>(records, outcomes);
    }

    private Outcome alter(Reassignment wanted, boolean mayChangeCount) {
        TopicImage topic = image.topic(wanted.topic());
        if (topic == null) {
            return Outcome.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + wanted.topic() + "'.");
        }
        PartitionImage assignment = currentAssignment(topic, wanted.partition());
        if (assignment == null) {
            return Outcome.refused(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "There is no partition '" + wanted.topic() + "-" + wanted.partition() + "'.");
        }
        List<BrokerId> target = wanted.replicas();
        if (target == null) {
            return cancel(topic, assignment);
        }
        Outcome valid = assignments.validateChange(assignment.replicas(), target);
        if (!valid.succeeded()) {
            return valid;
        }
        int count = assignment.target().size();
        if (!mayChangeCount && target.size() != count) {
            return Outcome.refused(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "The partition has " + count + " replicas, and the request does not allow a change to "
                            + target.size() + ".");
        }
        move(topic, assignment, target);
        return Outcome.DONE;
    }

    private Outcome cancel(TopicImage topic, PartitionImage assignment) {
        if (!assignment.isMoving() || assignment.target().equals(assignment.original())) {
            return Outcome.refused(Errors.NO_REASSIGNMENT_IN_PROGRESS, Errors.NO_REASSIGNMENT_IN_PROGRESS.message());
        }
        move(topic, assignment, assignment.original());
        return Outcome.DONE;
    }

    private void move(TopicImage topic, PartitionImage assignment, List<BrokerId> target) {
        addRecord(assignment, assignment.towards(topic.id(), target, null, marks(image), List.of()));
    }

    private void addRecord(PartitionImage assignment, PartitionReassigned moved) {
        boolean same = moved.replicas().equals(assignment.replicas())
                && moved.adding().equals(assignment.adding())
                && moved.removing().equals(assignment.removing())
                && moved.reason() == assignment.reason()
                && moved.manual() == assignment.manual()
                && moved.placement().equals(assignment.placement());
        if (!same) {
            records.add(moved);
            changed.put(List.of(moved.topicId(), moved.partition()), assignment.withReassignment(moved));
        }
    }

    private @Nullable PartitionImage currentAssignment(TopicImage topic, int partition) {
        PartitionImage already = changed.get(List.of(topic.id(), partition));
        return already != null ? already : topic.partition(partition);
    }

    /**
     * Ends the moves of partitions whose voters are the target. A report about an earlier epoch, or with other voters,
     * changes nothing. Must be called only once, on an object of its own. The outcomes are in the order of
     * {@code moved}.
     */
    public Decision<List<Outcome>> complete(List<ReplicasMoved> moved) {
        List<Outcome> outcomes = new ArrayList<>(moved.size());
        for (ReplicasMoved one : moved) {
            outcomes.add(complete(one));
        }
        return new Decision<>(records, outcomes);
    }

    private Outcome complete(ReplicasMoved moved) {
        TopicImage topic = image.topic(moved.topicId());
        PartitionImage assignment = topic == null ? null : currentAssignment(topic, moved.partition());
        if (topic == null || assignment == null) {
            return Outcome.refused(Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID.message());
        }
        Set<BrokerId> target = new HashSet<>(assignment.target());
        if (assignment.epoch() != moved.epoch() || !target.equals(new HashSet<>(moved.voters()))) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST, "The target of the reassignment has changed in the meantime.");
        }
        addRecord(
                assignment,
                new PartitionReassigned(
                        topic.id(),
                        moved.partition(),
                        assignment.target(),
                        List.of(),
                        List.of(),
                        null,
                        assignment.manual(),
                        assignment.placement()));
        return Outcome.DONE;
    }
}
