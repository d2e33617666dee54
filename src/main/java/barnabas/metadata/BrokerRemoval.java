package barnabas.metadata;

import barnabas.metadata.MetadataRecord.BrokerRemoved;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides whether the cluster may forget a broker (rule W10). The id is not barred: a broker that starts with it
 * registers like a new one, and deletes the replicas that it still has (rule M4).
 */
public final class BrokerRemoval {
    /** What an operator can do about a partition that has lost its majority. */
    public static final String WITHOUT_MAJORITY =
            "start its brokers; if they are lost for good, run `barnabas cluster recover` on a survivor,"
                    + " or delete the topic";

    private BrokerRemoval() {}

    /** Returns UNSUPPORTED_VERSION if the cluster cannot remove brokers yet, or {@link Outcome#DONE}. */
    public static Outcome validateLevel(MetadataImage image) {
        return FeatureLevelChange.require(image, FeatureLevel.BALANCING, "Removing a broker");
    }

    /**
     * OPERATION_NOT_ATTEMPTED means that the same request succeeds soon, unless the broker returns.
     *
     * @param isOnline whether a broker can be reached now
     * @param isMember whether a broker is a member of the Akka cluster, even an unreachable one
     */
    public static Decision<Outcome> decide(
            MetadataImage image,
            List<BrokerId> initialVoters,
            BrokerId broker,
            Predicate<BrokerId> isOnline,
            Predicate<BrokerId> isMember) {
        Outcome level = validateLevel(image);
        if (!level.succeeded()) {
            return Decision.withoutRecords(level);
        }
        if (!image.brokers().containsKey(broker)) {
            return refused(Errors.BROKER_ID_NOT_REGISTERED, "There is no broker " + broker + " in this cluster.");
        }
        String drain = ": run 'barnabas cluster drain " + broker + "' first.";
        long replicas = replicasOn(image, broker);
        if (replicas > 0) {
            return refused(
                    Errors.INVALID_REQUEST,
                    "Broker " + broker + " has " + replicas + (replicas == 1 ? " replica" : " replicas") + drain
                            + waysOut(image, broker, isOnline));
        }
        if (MetadataVoters.of(image, initialVoters).contains(broker)) {
            return refused(Errors.INVALID_REQUEST, "Broker " + broker + " votes on the metadata" + drain);
        }
        if (isOnline.test(broker)) {
            return refused(Errors.INVALID_REQUEST, "Broker " + broker + " is online: stop it first.");
        }
        // A broker registers only when it starts. One that is paused or cut off would continue without ever getting
        // newer metadata, unless it has lost its membership and so has to start again (rules F2, F3).
        if (isMember.test(broker)) {
            return refused(
                    Errors.OPERATION_NOT_ATTEMPTED,
                    "Broker " + broker + " does not respond, but may still be running: try again in a minute.");
        }
        List<MetadataRecord> records = removeFromPlacements(image, broker);
        records.add(new BrokerRemoved(broker));
        return new Decision<>(records, Outcome.DONE);
    }

    /** Otherwise replicas would return to a new broker with the same id (rule W3). */
    private static List<MetadataRecord> removeFromPlacements(MetadataImage image, BrokerId broker) {
        List<MetadataRecord> records = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                List<BrokerId> placement = new ArrayList<>(partition.placement());
                if (placement.remove(broker)) {
                    records.add(partition.towards(
                            topic.id(), partition.target(), partition.reason(), partition.manual(), placement));
                }
            }
        }
        return records;
    }

    /** Includes those that are moving away, because they may still vote. */
    private static long replicasOn(MetadataImage image, BrokerId broker) {
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.replicas().contains(broker))
                .count();
    }

    /** A drain cannot move a partition that has lost its majority. Empty if the broker has none. */
    private static String waysOut(MetadataImage image, BrokerId broker, Predicate<BrokerId> isOnline) {
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                List<BrokerId> replicas = partition.original();
                if (replicas.contains(broker)
                        && 2 * replicas.stream().filter(isOnline).count() <= replicas.size()) {
                    return " " + topic.name() + "-" + partition.partition() + " cannot move without a majority: "
                            + WITHOUT_MAJORITY + ".";
                }
            }
        }
        return "";
    }

    private static Decision<Outcome> refused(Errors error, String message) {
        return Decision.withoutRecords(Outcome.refused(error, message));
    }
}
