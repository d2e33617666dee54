package barnabas.controller;

import barnabas.config.BalanceMode;
import barnabas.metadata.AccessUpdates;
import barnabas.metadata.BalancerMoves;
import barnabas.metadata.BrokerRemoval;
import barnabas.metadata.ClusterChanges;
import barnabas.metadata.ConfigUpdates;
import barnabas.metadata.Decision;
import barnabas.metadata.FeatureLevelChange;
import barnabas.metadata.FeatureSupport;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataVoters;
import barnabas.metadata.MirrorUpdates;
import barnabas.metadata.PartitionAddition;
import barnabas.metadata.Placement;
import barnabas.metadata.Reassignments;
import barnabas.metadata.TopicCreation;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** Passes each request to the class of {@code barnabas.metadata} that decides on it. Used by one actor. */
final class Decider {
    private final TopicDefaults defaults;
    private final List<BrokerId> initialVoters;
    private final Map<String, String> nodeConfigs;
    private final FeatureSupport features;
    private final BalanceMode initialMode;
    private final Placement placement;

    Decider(ControllerSettings settings, Placement placement) {
        this.defaults = settings.defaults();
        this.initialVoters = settings.founders();
        this.nodeConfigs = settings.nodeConfigs();
        this.features = settings.features();
        this.initialMode = settings.initialMode();
        this.placement = placement;
    }

    Decision<ControllerAnswer> decide(MetadataImage image, ControllerRequest request) {
        if (request instanceof ControllerRequest.CreateTopics create) {
            return mapAnswer(
                    topicCreation(image).decide(create.topics(), create.validateOnly()),
                    ControllerAnswer.CreatedTopics::new);
        }
        if (request instanceof ControllerRequest.DeleteTopics delete) {
            return mapAnswer(ClusterChanges.deleteTopics(image, delete.topicIds()), ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.CreatePartitions create) {
            return mapAnswer(
                    new PartitionAddition(image, placement).decide(create.topics(), create.validateOnly()),
                    ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.ChangeConfigs change) {
            return mapAnswer(
                    new ConfigUpdates(image, nodeConfigs, features).decide(change.changes(), change.validateOnly()),
                    ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.AllocateProducerIds allocate) {
            return mapAnswer(
                    ClusterChanges.allocateProducerIds(image, allocate.broker()), ControllerAnswer.ProducerIds::new);
        }
        if (request instanceof ControllerRequest.RegisterBroker register) {
            Outcome admitted =
                    FeatureLevelChange.validateBroker(image, register.broker().id(), register.highestLevel());
            return admitted.succeeded()
                    ? mapAnswer(register(image, register), Decider::singleOutcome)
                    : Decision.withoutRecords(new ControllerAnswer.Refused(admitted));
        }
        if (request instanceof ControllerRequest.AlterReassignments alter) {
            return mapAnswer(
                    new Reassignments(image).alter(alter.reassignments(), alter.mayChangeCount()),
                    ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.EndReassignments end) {
            return mapAnswer(new Reassignments(image).complete(end.moved()), ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.ChangeMetadataVoters change) {
            return mapAnswer(
                    change.add()
                            ? MetadataVoters.add(image, initialVoters, change.broker())
                            : MetadataVoters.remove(image, initialVoters, change.broker()),
                    Decider::singleOutcome);
        }
        if (request instanceof ControllerRequest.RaiseFeatureLevel raise) {
            return mapAnswer(
                    FeatureLevelChange.raise(image, initialVoters, raise.level(), features), Decider::singleOutcome);
        }
        if (request instanceof ControllerRequest.ChangeAccess change) {
            return mapAnswer(
                    new AccessUpdates(image, Decider::newSecret).decide(change.changes()),
                    ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.MoveReplicas move) {
            return mapAnswer(
                    new BalancerMoves(image, initialVoters).decide(move.moves()), ControllerAnswer.Outcomes::new);
        }
        if (request instanceof ControllerRequest.ReleasePlacements release) {
            return mapAnswer(BalancerMoves.release(image, release.topic()), Decider::singleOutcome);
        }
        if (request instanceof ControllerRequest.RemoveBroker remove) {
            return mapAnswer(
                    BrokerRemoval.decide(image, initialVoters, remove.broker(), placement.alive(), features::isMember),
                    Decider::singleOutcome);
        }
        if (request instanceof ControllerRequest.CreateSchemaTopic) {
            return mapAnswer(topicCreation(image).decideSchemaTopic(), Decider::singleOutcome);
        }
        if (request instanceof ControllerRequest.ChangeMirrors change) {
            return mapAnswer(
                    new MirrorUpdates(image, this::topicCreation, placement, nodeConfigs).decide(change.changes()),
                    ControllerAnswer.Outcomes::new);
        }
        throw new IllegalArgumentException(
                "unknown request=" + request.getClass().getName());
    }

    private TopicCreation topicCreation(MetadataImage image) {
        return new TopicCreation(image, defaults, Uuid::randomUuid, placement, nodeConfigs);
    }

    /**
     * Registers a broker. The first one decides on the feature level and the balancer's mode of the new cluster. When a
     * cluster that one broker has created gets its third broker, all three become voters of the metadata log, and
     * internal topics get three replicas (rule M2).
     */
    private Decision<Outcome> register(MetadataImage image, ControllerRequest.RegisterBroker register) {
        Decision<Outcome> registered = ClusterChanges.registerBroker(image, register.clusterId(), register.broker());
        MetadataImage after = image;
        for (MetadataRecord record : registered.records()) {
            after = after.replay(record);
        }
        List<MetadataRecord> records = new ArrayList<>(registered.records());
        if (image.brokers().isEmpty() && registered.answer().succeeded()) {
            records.addAll(FeatureLevelChange.ofNewCluster(initialVoters, features, initialMode));
        }
        records.addAll(MetadataVoters.changesAtThreeBrokers(after, initialVoters));
        return new Decision<>(records, registered.answer());
    }

    private static Secret newSecret() {
        return new Secret(Uuid.randomUuid().toString() + Uuid.randomUuid());
    }

    private static ControllerAnswer singleOutcome(Outcome outcome) {
        return new ControllerAnswer.Outcomes(List.of(outcome));
    }

    private static <A> Decision<ControllerAnswer> mapAnswer(
            Decision<A> decision, Function<A, ControllerAnswer> answer) {
        return new Decision<>(decision.records(), answer.apply(decision.answer()));
    }
}
