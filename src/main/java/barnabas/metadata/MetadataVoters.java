package barnabas.metadata;

import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides which brokers are to be the voters of the metadata log (rule M2). The leader of the log then changes the
 * membership, one voter at a time (rule M3).
 */
public final class MetadataVoters {
    /**
     * The number of voters in a cluster that has grown from one broker, and the number of replicas of its internal
     * topics.
     */
    static final int TARGET_COUNT = 3;

    private MetadataVoters() {}

    /** The voters that were chosen, or else the brokers that have formed the cluster. */
    public static List<BrokerId> of(MetadataImage image, List<BrokerId> initialVoters) {
        return image.metadataVoters().isEmpty() ? initialVoters : image.metadataVoters();
    }

    /** Adds a voter. Refused if the broker is not registered, is draining, or votes already. */
    public static Decision<Outcome> add(MetadataImage image, List<BrokerId> initialVoters, BrokerId broker) {
        List<BrokerId> voters = new ArrayList<>(of(image, initialVoters));
        if (voters.contains(broker)) {
            return Decision.withoutRecords(
                    Outcome.refused(Errors.DUPLICATE_VOTER, "Broker " + broker + " is already a voter."));
        }
        Outcome valid = validateNew(image, broker);
        if (!valid.succeeded()) {
            return Decision.withoutRecords(valid);
        }
        voters.add(broker);
        return new Decision<>(List.of(new MetadataVotersChosen(voters)), Outcome.DONE);
    }

    /** Whether a broker can become a voter. Returns {@link Outcome#DONE}, or the reason why not. */
    static Outcome validateNew(MetadataImage image, BrokerId broker) {
        if (!hasDataDirectory(image, broker)) {
            return Outcome.refused(Errors.BROKER_ID_NOT_REGISTERED, "No broker with id " + broker + " is registered.");
        }
        return BalancePolicy.of(image).draining().contains(broker)
                ? Outcome.refused(
                        Errors.INVALID_REQUEST,
                        "Broker " + broker + " is draining: run 'barnabas cluster drain " + broker
                                + " --cancel' first.")
                : Outcome.DONE;
    }

    /** Removes a voter. Refused if the broker does not vote, or if it is the only voter. */
    public static Decision<Outcome> remove(MetadataImage image, List<BrokerId> initialVoters, BrokerId broker) {
        List<BrokerId> voters = new ArrayList<>(of(image, initialVoters));
        if (!voters.remove(broker)) {
            return Decision.withoutRecords(
                    Outcome.refused(Errors.VOTER_NOT_FOUND, "Broker " + broker + " is not a voter."));
        }
        if (voters.isEmpty()) {
            return Decision.withoutRecords(Outcome.refused(
                    Errors.INVALID_REQUEST, "Broker " + broker + " is the only voter: add another one first."));
        }
        return new Decision<>(List.of(new MetadataVotersChosen(voters)), Outcome.DONE);
    }

    /**
     * The changes that follow when a cluster that one broker has formed reaches three brokers. It gets three voters,
     * and three replicas of each partition of an internal topic. This happens once. Afterwards the operator decides.
     * Empty in all other cases.
     */
    public static List<MetadataRecord> changesAtThreeBrokers(MetadataImage image, List<BrokerId> initialVoters) {
        List<BrokerId> usable = BalancePolicy.of(image).usable(image);
        List<BrokerId> others = usable.stream()
                .filter(broker -> !initialVoters.contains(broker) && hasDataDirectory(image, broker))
                .toList();
        boolean chosen = !image.metadataVoters().isEmpty();
        if (chosen
                || initialVoters.size() != 1
                || !usable.contains(initialVoters.get(0))
                || !hasDataDirectory(image, initialVoters.get(0))
                || others.size() + 1 < TARGET_COUNT) {
            return List.of();
        }
        List<BrokerId> voters = new ArrayList<>(initialVoters);
        voters.addAll(others.subList(0, TARGET_COUNT - 1));
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataVotersChosen(voters));
        records.addAll(internalTopicReassignments(image, voters));
        return records;
    }

    private static boolean hasDataDirectory(MetadataImage image, BrokerId broker) {
        BrokerImage registered = image.brokers().get(broker);
        return registered != null && !registered.directory().equals(Uuid.ZERO_UUID);
    }

    private static List<MetadataRecord> internalTopicReassignments(MetadataImage image, List<BrokerId> brokers) {
        List<MetadataRecord> more = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition :
                    InternalTopicNames.isInternal(topic.name()) ? topic.partitions() : List.<PartitionImage>of()) {
                List<BrokerId> replicas = new ArrayList<>(partition.target());
                brokers.stream()
                        .filter(broker -> replicas.size() < TARGET_COUNT && !replicas.contains(broker))
                        .forEach(replicas::add);
                if (replicas.size() > partition.target().size()) {
                    more.add(partition.towards(topic.id(), replicas, null, partition.manual(), partition.placement()));
                }
            }
        }
        return more;
    }
}
