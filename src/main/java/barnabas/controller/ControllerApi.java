package barnabas.controller;

import barnabas.events.Requester;
import barnabas.metadata.AccessChange;
import barnabas.metadata.AccessUpdates;
import barnabas.metadata.BalancerMove;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MorePartitions;
import barnabas.metadata.NewTopic;
import barnabas.metadata.ProducerIdBlock;
import barnabas.metadata.Reassignment;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;

/**
 * The requests that a broker can send to the controller. An answer arrives when the change is committed and applied to
 * this broker's own image, so the caller finds the change there. Thread-safe.
 *
 * <p>Refusals and timeouts are answers. A stage fails only because of a bug. REQUEST_TIMED_OUT means that it is unknown
 * whether the change was made. After NOT_CONTROLLER and THROTTLING_QUOTA_EXCEEDED it was not made.
 */
public interface ControllerApi {
    /** The same requests, made for a user. The events of the changes name that user. */
    ControllerApi onBehalfOf(Requester requester);

    /** Results in the order of {@code topics}. */
    CompletionStage<List<CreatedTopic>> createTopics(List<NewTopic> topics, boolean validateOnly, Duration timeout);

    /** Creates the topic of the schema registry. That succeeds too if the topic exists. */
    CompletionStage<Outcome> createSchemaTopic(Duration timeout);

    /** Outcomes in the order of {@code topicIds}. */
    CompletionStage<List<Outcome>> deleteTopics(List<Uuid> topicIds, Duration timeout);

    /** Outcomes in the order of {@code topics}. */
    CompletionStage<List<Outcome>> createPartitions(
            List<MorePartitions> topics, boolean validateOnly, Duration timeout);

    /** Outcomes in the order of {@code changes}. */
    CompletionStage<List<Outcome>> changeConfigs(List<ConfigChanges> changes, boolean validateOnly, Duration timeout);

    CompletionStage<ProducerIdBlock> allocateProducerIds(BrokerId broker, Duration timeout);

    /**
     * Registers the addresses of {@code broker}. The outcome is INCONSISTENT_CLUSTER_ID if the cluster has another id,
     * and UNSUPPORTED_VERSION if this version does not support the cluster's feature level.
     */
    CompletionStage<Outcome> registerBroker(String clusterId, BrokerImage broker, Duration timeout);

    /**
     * Outcomes in the order of {@code reassignments}. They arrive when the new targets are committed, not when the
     * replicas have moved.
     */
    CompletionStage<List<Outcome>> alterReassignments(
            List<Reassignment> reassignments, boolean mayChangeCount, Duration timeout);

    /** Outcomes in the order of {@code moved}. INVALID_REQUEST means that the partition has another target by now. */
    CompletionStage<List<Outcome>> endReassignments(List<ReplicasMoved> moved, Duration timeout);

    /**
     * Makes a broker a voter of the metadata log, or removes it from the voters. The outcome arrives when the decision
     * is committed, not when the replicas have changed their membership.
     */
    CompletionStage<Outcome> changeMetadataVoters(BrokerId broker, boolean add, Duration timeout);

    /** Outcomes in the order of {@code changes}. Changes need a feature level, so they can be UNSUPPORTED_VERSION. */
    CompletionStage<List<Outcome>> changeAccess(List<AccessChange> changes, Duration timeout);

    /**
     * Completes when this broker's image has everything that the controller has committed, or after {@code timeout}.
     * It completes at once at a feature level whose controllers may not know the request.
     */
    default CompletionStage<?> catchUp(int featureLevel, Duration timeout) {
        return featureLevel < AccessUpdates.LEVEL
                ? CompletableFuture.completedFuture(null)
                : changeAccess(List.of(), timeout);
    }

    /**
     * Raises the feature level. The outcome is INVALID_UPDATE_VERSION if that is not possible, and NONE also if
     * {@code level} is in force already.
     */
    CompletionStage<Outcome> raiseFeatureLevel(int level, Duration timeout);

    /**
     * Begins or cancels moves of the balancer. The outcomes are in the order of {@code moves}, and arrive when the new
     * targets are committed. INVALID_UPDATE_VERSION means that a move was planned for another state.
     * Call it only from {@link barnabas.model.FeatureLevel#BALANCING} on, because older controllers do not answer.
     */
    CompletionStage<List<Outcome>> moveReplicas(List<BalancerMove> moves, Duration timeout);

    /** Lets the balancer move the replicas that an operator has placed (rule W3). It needs the same level. */
    CompletionStage<Outcome> releasePlacements(String topic, Duration timeout);

    /** Makes the cluster forget a broker, see {@link barnabas.metadata.BrokerRemoval}. It needs the same level. */
    CompletionStage<Outcome> removeBroker(BrokerId broker, Duration timeout);

    /** Outcomes in the order of {@code changes}. Call it only from {@link barnabas.model.FeatureLevel#MIRRORS} on. */
    CompletionStage<List<Outcome>> changeMirrors(List<MirrorChange> changes, Duration timeout);
}
