package barnabas.controller;

import barnabas.metadata.AccessChange;
import barnabas.metadata.BalancerMove;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MorePartitions;
import barnabas.metadata.NewTopic;
import barnabas.metadata.Reassignment;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * A request to the controller. All requests are plain values, so that a broker can send them to the broker that is the
 * controller.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = ControllerRequest.CreateTopics.class, name = "create-topics"),
    @JsonSubTypes.Type(value = ControllerRequest.DeleteTopics.class, name = "delete-topics"),
    @JsonSubTypes.Type(value = ControllerRequest.CreatePartitions.class, name = "create-partitions"),
    @JsonSubTypes.Type(value = ControllerRequest.ChangeConfigs.class, name = "change-configs"),
    @JsonSubTypes.Type(value = ControllerRequest.AllocateProducerIds.class, name = "allocate-producer-ids"),
    @JsonSubTypes.Type(value = ControllerRequest.RegisterBroker.class, name = "register-broker"),
    @JsonSubTypes.Type(value = ControllerRequest.AlterReassignments.class, name = "alter-reassignments"),
    @JsonSubTypes.Type(value = ControllerRequest.EndReassignments.class, name = "end-reassignments"),
    @JsonSubTypes.Type(value = ControllerRequest.ChangeMetadataVoters.class, name = "change-metadata-voters"),
    @JsonSubTypes.Type(value = ControllerRequest.RaiseFeatureLevel.class, name = "raise-feature-level"),
    @JsonSubTypes.Type(value = ControllerRequest.ChangeAccess.class, name = "change-access"),
    @JsonSubTypes.Type(value = ControllerRequest.MoveReplicas.class, name = "move-replicas"),
    @JsonSubTypes.Type(value = ControllerRequest.ReleasePlacements.class, name = "release-placements"),
    @JsonSubTypes.Type(value = ControllerRequest.RemoveBroker.class, name = "remove-broker"),
    @JsonSubTypes.Type(value = ControllerRequest.CreateSchemaTopic.class, name = "create-schema-topic"),
    @JsonSubTypes.Type(value = ControllerRequest.ChangeMirrors.class, name = "change-mirrors")
})
public sealed interface ControllerRequest {
    /**
     * Whether the request can be sent again when its outcome is unknown. The second attempt must do no harm and get a
     * correct answer, even if the first one was carried out.
     */
    default boolean repeatable() {
        return false;
    }

    record CreateTopics(List<NewTopic> topics, boolean validateOnly) implements ControllerRequest {}

    record DeleteTopics(List<Uuid> topicIds) implements ControllerRequest {}

    record CreatePartitions(List<MorePartitions> topics, boolean validateOnly) implements ControllerRequest {}

    record ChangeConfigs(List<ConfigChanges> changes, boolean validateOnly) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    record AllocateProducerIds(BrokerId broker) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /**
     * A broker has started.
     *
     * @param highestLevel the highest {@link barnabas.model.FeatureLevel} that it supports; 0 from the first release,
     *     which does not send it
     */
    record RegisterBroker(String clusterId, BrokerImage broker, int highestLevel) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /**
     * Changes the target replicas of partitions.
     *
     * @param mayChangeCount whether the number of a partition's replicas may change
     */
    record AlterReassignments(List<Reassignment> reassignments, boolean mayChangeCount) implements ControllerRequest {}

    /** A partition's leader reports that the target replicas vote now (rule M4). */
    record EndReassignments(List<ReplicasMoved> moved) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /**
     * Changes the voters of the metadata log.
     *
     * @param add true to add the broker, false to remove it
     */
    record ChangeMetadataVoters(BrokerId broker, boolean add) implements ControllerRequest {}

    /** Changes users and ACLs. A broker sends this only if all brokers support it. */
    record ChangeAccess(List<AccessChange> changes) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /**
     * Raises the feature level. A broker sends this only if all brokers support the level, so the controller knows the
     * request.
     */
    record RaiseFeatureLevel(int level) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /** The balancer's moves. Like the requests below, a broker sends this only from feature level 3 on. */
    record MoveReplicas(List<BalancerMove> moves) implements ControllerRequest {}

    /** Clears the operator's marks of a topic (rule W3). */
    record ReleasePlacements(String topic) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /** Makes the cluster forget a broker (rule W10). */
    record RemoveBroker(BrokerId broker) implements ControllerRequest {}

    /** Creates the topic that clients cannot create (rule R2). A broker sends this only from feature level 5 on. */
    record CreateSchemaTopic() implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return true;
        }
    }

    /** Changes mirrors and their topics. A broker sends this only from feature level 5 on. */
    record ChangeMirrors(List<MirrorChange> changes) implements ControllerRequest {
        @Override
        public boolean repeatable() {
            return changes.stream()
                    .noneMatch(change -> change instanceof MirrorChange.Create
                            || change instanceof MirrorChange.Delete
                            || change instanceof MirrorChange.AddTopic);
        }
    }
}
