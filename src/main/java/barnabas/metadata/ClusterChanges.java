package barnabas.metadata;

import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.ClusterFormed;
import barnabas.metadata.MetadataRecord.ProducerIdsAllocated;
import barnabas.metadata.MetadataRecord.TopicDeleted;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** Decides on the registration of brokers, on blocks of producer ids, and on the deletion of topics. */
public final class ClusterChanges {
    /** The size of the blocks in which brokers get producer ids, as in Kafka (KIP-730). */
    public static final int PRODUCER_IDS_PER_BLOCK = 1000;

    private ClusterChanges() {}

    /**
     * Registers a broker with its present address. The first registration forms the cluster, and {@code clusterId}
     * becomes its id. From then on, a broker of another cluster is refused with INCONSISTENT_CLUSTER_ID.
     */
    public static Decision<Outcome> registerBroker(MetadataImage image, String clusterId, BrokerImage broker) {
        List<MetadataRecord> records = new ArrayList<>();
        if (image.clusterId() == null) {
            records.add(new ClusterFormed(clusterId));
        } else if (!image.clusterId().equals(clusterId)) {
            return Decision.withoutRecords(Outcome.refused(
                    Errors.INCONSISTENT_CLUSTER_ID,
                    "The broker belongs to the cluster " + clusterId + ", and this is " + image.clusterId() + "."));
        }
        if (!broker.equals(image.brokers().get(broker.id()))) {
            records.add(BrokerRegistered.of(broker));
        }
        return new Decision<>(records, Outcome.DONE);
    }

    /** Assigns the next block of producer ids. No other broker ever gets one of them. */
    public static Decision<ProducerIdBlock> allocateProducerIds(MetadataImage image, BrokerId broker) {
        if (!image.brokers().containsKey(broker)) {
            return Decision.withoutRecords(ProducerIdBlock.refused(Errors.BROKER_ID_NOT_REGISTERED));
        }
        long first = image.nextProducerId();
        return new Decision<>(
                List.of(new ProducerIdsAllocated(broker, Math.addExact(first, PRODUCER_IDS_PER_BLOCK))),
                new ProducerIdBlock(Errors.NONE, first, PRODUCER_IDS_PER_BLOCK));
    }

    /** The outcomes are in the order of {@code topicIds}. */
    public static Decision<List<Outcome>> deleteTopics(MetadataImage image, List<Uuid> topicIds) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>(topicIds.size());
        Set<Uuid> seen = new HashSet<>();
        for (Uuid topicId : topicIds) {
            TopicImage topic = image.topic(topicId);
            if (!seen.add(topicId)) {
                outcomes.add(Outcome.refused(Errors.INVALID_REQUEST, "The request names this topic more than once."));
            } else if (topic == null) {
                outcomes.add(Outcome.refused(Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID.message()));
            } else {
                Outcome allowed = InternalTopics.validateKeepsState(image, topic.name(), "delete");
                if (allowed.succeeded()) {
                    records.add(new TopicDeleted(topicId));
                }
                outcomes.add(allowed);
            }
        }
        return new Decision<>(records, outcomes);
    }
}
