package barnabas.controller;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Requester;
import barnabas.metadata.BalancerMove;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Describes the controller's decisions as events. The cause of an event names the request. Events contain the names of
 * changed settings but not their values, which may be secrets.
 */
final class MetadataEvents {
    private MetadataEvents() {}

    /** One event for each change that {@code request} has led to. Each names the requester, if there is one. */
    static List<Event> changes(
            ControllerRequest request,
            @Nullable Requester requester,
            List<MetadataRecord> records,
            MetadataImage before,
            long nowMs) {
        if (request instanceof ControllerRequest.MoveReplicas balancing) {
            return balancerMoves(balancing.moves(), records, before, nowMs);
        }
        if (request instanceof ControllerRequest.ChangeMirrors) {
            return MirrorEvents.of(records, before, nowMs).stream()
                    .map(event -> requester == null ? event : event.by(requester))
                    .toList();
        }
        String cause = cause(request);
        List<Event> events = new ArrayList<>();
        for (MetadataRecord record : records) {
            Event event = change(record, before, cause, nowMs);
            if (event == null && requester != null && record instanceof MetadataRecord.PartitionReassigned marked) {
                event = Event.of(EventKind.PLACEMENT_CHANGED, nowMs, cause)
                        .at(name(before, marked.topicId()), marked.partition())
                        .with("state", marked.manual() ? "placed" : "released");
            }
            if (event != null) {
                events.add(requester == null ? event : event.by(requester));
            }
        }
        return events;
    }

    /** The cause is the balancer's reason (rule W18). The balancer itself reports a leadership that it has moved. */
    private static List<Event> balancerMoves(
            List<BalancerMove> moves, List<MetadataRecord> records, MetadataImage before, long nowMs) {
        Map<List<Object>, String> causes = new HashMap<>();
        moves.forEach(move -> causes.putIfAbsent(
                List.of(move.topicId(), move.partition()), move.reason().label() + ": " + move.detail()));
        List<Event> events = new ArrayList<>();
        for (MetadataRecord record : records) {
            List<Object> partition = List.of(Uuid.METADATA_TOPIC_ID, 0);
            if (record instanceof MetadataRecord.PartitionReassigned moved) {
                if (moved.reason() == null) {
                    continue;
                }
                partition = List.of(moved.topicId(), moved.partition());
            }
            Event event = change(record, before, causes.getOrDefault(partition, "requested by the balancer"), nowMs);
            if (event != null) {
                events.add(event);
            }
        }
        return events;
    }

    static @Nullable Event change(MetadataRecord record, MetadataImage before, String cause, long nowMs) {
        return switch (record) {
            case MetadataRecord.TopicCreated created ->
                Event.of(EventKind.TOPIC_CREATED, nowMs, cause)
                        .at(created.name())
                        .with("partitions", created.partitions().size())
                        .with("replicas", created.partitions().get(0).replicas().size());
            case MetadataRecord.TopicDeleted deleted ->
                Event.of(EventKind.TOPIC_DELETED, nowMs, cause).at(name(before, deleted.topicId()));
            case MetadataRecord.PartitionsAdded added ->
                Event.of(EventKind.PARTITIONS_ADDED, nowMs, cause)
                        .at(name(before, added.topicId()))
                        .with("added", added.partitions().size());
            case MetadataRecord.PartitionReassigned moved -> moved(moved, before, cause, nowMs);
            case MetadataRecord.TopicConfigChanged changed ->
                Event.of(EventKind.CONFIG_CHANGED, nowMs, cause)
                        .at(name(before, changed.topicId()))
                        .with("keys", keys(changed.changes()));
            case MetadataRecord.BrokerConfigChanged changed
            when !before.brokers().isEmpty() ->
                Event.of(EventKind.CONFIG_CHANGED, nowMs, cause)
                        .with("of", changed.broker() == null ? "all brokers" : "broker " + changed.broker())
                        .with("keys", keys(changed.changes()));
            case MetadataRecord.GroupConfigChanged changed ->
                Event.of(EventKind.CONFIG_CHANGED, nowMs, cause)
                        .ofGroup(changed.group())
                        .with("keys", keys(changed.changes()));
            case MetadataRecord.MetadataVotersChosen chosen ->
                Event.of(EventKind.METADATA_VOTERS_CHANGED, nowMs, cause).with("to", chosen.voters());
            case MetadataRecord.BrokerRegistered registered ->
                Event.of(EventKind.BROKER_REGISTERED, nowMs, cause)
                        .with("registered", registered.id())
                        .with("address", registered.host() + ":" + registered.port());
            case MetadataRecord.BrokerRemoved removed ->
                Event.of(EventKind.BROKER_REMOVED, nowMs, cause).with("removed", removed.id());
            case MetadataRecord.FeatureLevelRaised raised
            when !before.brokers().isEmpty() ->
                Event.of(EventKind.FEATURE_LEVEL_RAISED, nowMs, cause)
                        .with("from", before.featureLevel())
                        .with("to", raised.level());
            default -> access(record, cause, nowMs);
        };
    }

    /** Says which user has changed, but not its credential. */
    private static @Nullable Event access(MetadataRecord record, String cause, long nowMs) {
        return switch (record) {
            case MetadataRecord.UserCredentialSet set ->
                Event.of(EventKind.USER_CHANGED, nowMs, cause)
                        .with("user", set.user())
                        .with("credential", set.mechanism())
                        .with("state", "set");
            case MetadataRecord.UserCredentialDeleted deleted ->
                Event.of(EventKind.USER_CHANGED, nowMs, cause)
                        .with("user", deleted.user())
                        .with("credential", deleted.mechanism())
                        .with("state", "deleted");
            case MetadataRecord.AclCreated created ->
                Event.of(EventKind.ACL_CHANGED, nowMs, cause)
                        .with("acl", created.acl())
                        .with("state", "created");
            case MetadataRecord.AclDeleted deleted ->
                Event.of(EventKind.ACL_CHANGED, nowMs, cause)
                        .with("acl", deleted.acl())
                        .with("state", "deleted");
            case MetadataRecord.QuotasChanged changed ->
                Event.of(EventKind.CONFIG_CHANGED, nowMs, cause)
                        .with("of", changed.entity())
                        .with("keys", keys(changed.limits()));
            // Producer ids and snapshots make no events.
            default -> null;
        };
    }

    private static @Nullable Event moved(
            MetadataRecord.PartitionReassigned moved, MetadataImage before, String cause, long nowMs) {
        TopicImage topic = before.topic(moved.topicId());
        PartitionImage was = topic == null ? null : topic.partition(moved.partition());
        boolean ended = moved.adding().isEmpty() && moved.removing().isEmpty();
        if (was != null
                && was.replicas().equals(moved.replicas())
                && was.removing().equals(moved.removing())
                && was.adding().equals(moved.adding())) {
            return null; // Only the operator's mark has changed.
        }
        MoveReason finished = ended && was != null ? was.reason() : null;
        Event event = Event.of(
                        EventKind.REPLICAS_MOVED, nowMs, finished == null ? cause : finished.label() + ": " + cause)
                .at(name(before, moved.topicId()), moved.partition())
                .with("to", moved.replicas())
                .with("state", ended ? "done" : "under way");
        if (!moved.removing().isEmpty()) {
            // Meanwhile the partition has both the old and the new replicas.
            event = event.with(
                    "target",
                    moved.replicas().stream()
                            .filter(broker -> !moved.removing().contains(broker))
                            .toList());
        }
        return was == null ? event : event.with("from", was.replicas());
    }

    private static String keys(Map<String, ?> changes) {
        return changes.keySet().stream().sorted().collect(Collectors.joining(", "));
    }

    static String name(MetadataImage image, Uuid topicId) {
        TopicImage topic = image.topic(topicId);
        return topic == null ? topicId.toString() : topic.name();
    }

    private static String cause(ControllerRequest request) {
        return switch (request) {
            case ControllerRequest.RegisterBroker _ -> "the broker has started";
            case ControllerRequest.EndReassignments _ -> "the reassignment is complete";
            case ControllerRequest.AlterReassignments _ -> "requested by a client (AlterPartitionReassignments)";
            case ControllerRequest.RemoveBroker _ -> "requested by a client (UnregisterBroker)";
            case ControllerRequest.ChangeConfigs _ -> "requested by a client (AlterConfigs)";
            case ControllerRequest.CreateTopics create
            when create.topics().stream().allMatch(topic -> InternalTopicNames.isInternal(topic.name())) ->
                "created automatically";
            case ControllerRequest.CreateSchemaTopic _ -> "created automatically";
            case ControllerRequest.ChangeAccess _ -> "requested by a client (users, ACLs and quotas)";
            default -> "requested by a client (" + request.getClass().getSimpleName() + ")";
        };
    }

    /** One event for each part of {@code request} that was refused. */
    static List<Event> refusalEvents(ControllerRequest request, ControllerAnswer answer, long nowMs) {
        if (request instanceof ControllerRequest.CreatePartitions question
                && question.validateOnly()
                && question.topics().stream().anyMatch(topic -> topic.totalCount() == 0)) {
            return List.of(); // coordinators ask in this way whether a topic exists
        }
        List<Event> events = new ArrayList<>();
        if (answer instanceof ControllerAnswer.CreatedTopics created) {
            for (CreatedTopic topic : created.topics()) {
                if (!topic.outcome().succeeded()) {
                    events.add(refusal(request, topic.outcome(), nowMs).at(topic.name()));
                }
            }
        } else if (answer instanceof ControllerAnswer.Outcomes outcomes) {
            outcomes.outcomes().stream()
                    .filter(outcome -> !outcome.succeeded() && !isRoutine(request, outcome))
                    .forEach(outcome -> events.add(refusal(request, outcome, nowMs)));
        } else if (answer instanceof ControllerAnswer.Refused refused) {
            events.add(refusal(request, refused.outcome(), nowMs));
        }
        return events;
    }

    /** The balancer plans anew, and {@code cluster remove} asks again. Nobody else needs to know. */
    private static boolean isRoutine(ControllerRequest request, Outcome outcome) {
        return (request instanceof ControllerRequest.MoveReplicas && outcome.error() == Errors.INVALID_UPDATE_VERSION)
                || (request instanceof ControllerRequest.RemoveBroker
                        && outcome.error() == Errors.OPERATION_NOT_ATTEMPTED);
    }

    private static Event refusal(ControllerRequest request, Outcome outcome, long nowMs) {
        String message = outcome.message() == null ? outcome.error().message() : outcome.message();
        return Event.of(EventKind.REQUEST_REFUSED, nowMs, outcome.error().name() + ": " + message)
                .with("request", request.getClass().getSimpleName());
    }
}
