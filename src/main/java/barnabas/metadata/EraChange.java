package barnabas.metadata;

import barnabas.metadata.PartitionImage.Founder;
import barnabas.model.Eras;
import barnabas.model.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** Decides whether a mirrored partition begins an era with other voters (rule Y5). */
public final class EraChange {
    private EraChange() {}

    /** Whether the voters of a mirrored partition are not yet the replicas that it is to have. */
    public static boolean isNeeded(MetadataImage image, PartitionImage partition) {
        return partition.isMirrored() && !Set.copyOf(partition.founders()).equals(target(image, partition));
    }

    /** A broker that has lost its disk is a new replica (rule M1). */
    private static Set<Founder> target(MetadataImage image, PartitionImage partition) {
        return partition.target().stream()
                .map(image.brokers()::get)
                .filter(Objects::nonNull)
                .map(broker -> new Founder(broker.id(), broker.directory()))
                .collect(Collectors.toSet());
    }

    static Decision<Outcome> decide(MetadataImage image, MirrorChange.BeginEra request) {
        PartitionImage partition = image.partition(request.topicId(), request.partition());
        if (partition == null
                || !partition.isMirrored()
                || !Eras.areInOneEra(request.leaderEpoch(), partition.firstEpochOfEra())
                || request.replicasEpoch() != partition.epoch()) {
            return refused(Errors.FENCED_LEADER_EPOCH, "The partition has changed since its leader asked.");
        }
        if (!isOneStep(Set.copyOf(partition.founders()), request.voters(), target(image, partition))) {
            return refused(Errors.INVALID_REQUEST, "An era adds one replica of the target, or removes one other.");
        }
        int firstEpoch = Eras.firstEpochAfter(partition.firstEpochOfEra());
        if (!Eras.isMirrored(firstEpoch)) {
            return refused(
                    Errors.POLICY_VIOLATION,
                    "Partition " + request.partition() + " of the topic with the id " + request.topicId()
                            + " has changed its voters too often. Promote the topic, or delete it to copy it anew.");
        }
        return new Decision<>(
                List.of(new MetadataRecord.EraBegun(
                        request.topicId(), request.partition(), firstEpoch, request.voters())),
                Outcome.DONE);
    }

    /** The leader may have decided with an older target than its broker's image has. */
    private static boolean isOneStep(Set<Founder> before, List<Founder> after, Set<Founder> target) {
        List<Founder> added =
                after.stream().filter(voter -> !before.contains(voter)).toList();
        List<Founder> removed =
                before.stream().filter(voter -> !after.contains(voter)).toList();
        return added.size() + removed.size() == 1
                && !after.isEmpty()
                && target.containsAll(added)
                && Collections.disjoint(target, removed);
    }

    private static Decision<Outcome> refused(Errors error, String message) {
        return new Decision<>(List.of(), Outcome.refused(error, message));
    }
}
