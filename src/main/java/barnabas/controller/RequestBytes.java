package barnabas.controller;

import barnabas.access.Acl;
import barnabas.metadata.AccessChange;
import barnabas.metadata.BalancerMove;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MorePartitions;
import barnabas.metadata.NewTopic;
import barnabas.metadata.Reassignment;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.quota.QuotaEntity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the memory that a waiting request takes: its characters and numbers, and an allowance for each object. */
final class RequestBytes {
    static final long OBJECT_BYTES = 64;
    private static final long NUMBER_BYTES = 24;

    private RequestBytes() {}

    static long of(ControllerRequest request) {
        if (request instanceof ControllerRequest.CreateTopics create) {
            return OBJECT_BYTES
                    + create.topics().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.DeleteTopics delete) {
            return OBJECT_BYTES + OBJECT_BYTES * delete.topicIds().size();
        }
        if (request instanceof ControllerRequest.CreatePartitions create) {
            return OBJECT_BYTES
                    + create.topics().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.ChangeConfigs change) {
            return OBJECT_BYTES
                    + change.changes().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.AlterReassignments alter) {
            return OBJECT_BYTES
                    + alter.reassignments().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.ChangeAccess change) {
            return OBJECT_BYTES
                    + change.changes().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.EndReassignments end) {
            return OBJECT_BYTES
                    + end.moved().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.MoveReplicas move) {
            return OBJECT_BYTES
                    + move.moves().stream().mapToLong(RequestBytes::of).sum();
        }
        if (request instanceof ControllerRequest.ReleasePlacements release) {
            return OBJECT_BYTES + release.topic().length();
        }
        if (request instanceof ControllerRequest.ChangeMirrors change) {
            return OBJECT_BYTES
                    + change.changes().stream().mapToLong(RequestBytes::of).sum();
        }
        return OBJECT_BYTES;
    }

    static long of(MirrorChange change) {
        return 2 * OBJECT_BYTES
                + switch (change) {
                    case MirrorChange.AddTopic add -> 2 * OBJECT_BYTES + of(add.topic());
                    case MirrorChange.CopySettings copy ->
                        2 * OBJECT_BYTES * copy.changes().size();
                    case MirrorChange.CopyGroupSettings copy ->
                        copy.group().length() + 2 * OBJECT_BYTES * copy.wanted().size();
                    case MirrorChange.Promote promote ->
                        promote.topics().stream()
                                .mapToLong(topic -> OBJECT_BYTES + topic.length())
                                .sum();
                    case MirrorChange.NotePositions note ->
                        2 * OBJECT_BYTES * note.positions().size();
                    case MirrorChange.ListNotCopied(var _, var list) ->
                        list.topics().stream()
                                        .mapToLong(each -> OBJECT_BYTES
                                                + each.topic().length()
                                                + each.reason().length())
                                        .sum()
                                + list.groups().stream()
                                        .mapToLong(String::length)
                                        .sum();
                    case MirrorChange.Stop stop -> stop.reason().length();
                    default -> 0;
                };
    }

    static long of(BalancerMove move) {
        return 2 * OBJECT_BYTES + move.detail().length() + ofBrokers(List.of(move.from(), move.to()));
    }

    static long of(AccessChange change) {
        if (change instanceof AccessChange.SetCredential set) {
            return 4 * OBJECT_BYTES
                    + set.user().length()
                    + set.credential().value().length();
        }
        if (change instanceof AccessChange.DeleteCredential delete) {
            return 2 * OBJECT_BYTES + delete.user().length();
        }
        if (change instanceof AccessChange.SetQuotas set) {
            QuotaEntity entity = set.entity();
            return 4 * OBJECT_BYTES
                    + length(entity.user())
                    + length(entity.clientId())
                    + length(entity.ip())
                    + set.limits().keySet().stream()
                            .mapToLong(key -> OBJECT_BYTES + key.length())
                            .sum();
        }
        Acl acl = change instanceof AccessChange.CreateAcl create
                ? create.acl()
                : ((AccessChange.DeleteAcl) change).acl();
        return 4 * OBJECT_BYTES
                + acl.name().length()
                + acl.principal().length()
                + acl.host().length();
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    static long of(Reassignment reassignment) {
        List<BrokerId> replicas = reassignment.replicas();
        return OBJECT_BYTES
                + reassignment.topic().length()
                + ofBrokers(replicas == null ? List.of() : List.of(replicas));
    }

    static long of(ReplicasMoved moved) {
        return OBJECT_BYTES + ofBrokers(List.of(moved.voters()));
    }

    static long of(NewTopic topic) {
        return OBJECT_BYTES
                + topic.name().length()
                + ofBrokers(topic.assignment().values())
                + of(topic.configs());
    }

    static long of(MorePartitions more) {
        return OBJECT_BYTES + more.topic().length() + ofBrokers(more.assignment());
    }

    static long of(ConfigChanges changes) {
        return OBJECT_BYTES
                + changes.name().length()
                + changes.changes().stream()
                        .mapToLong(change -> OBJECT_BYTES + length(change))
                        .sum();
    }

    private static long length(ConfigChanges.Change change) {
        String value = change.value();
        return (long) change.key().length() + (value == null ? 0 : value.length());
    }

    private static long ofBrokers(Collection<List<BrokerId>> partitions) {
        return partitions.stream()
                .mapToLong(brokers -> OBJECT_BYTES + NUMBER_BYTES * brokers.size())
                .sum();
    }

    private static long of(Map<String, String> configs) {
        return configs.entrySet().stream()
                .mapToLong(entry -> OBJECT_BYTES
                        + entry.getKey().length()
                        + entry.getValue().length())
                .sum();
    }
}
