package barnabas.balance;

import static java.util.Objects.requireNonNull;

import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the balancer's own moves that hang, or whose destinations will not do any more (rule W15). */
final class Cancellations {
    static final Duration OFFLINE_MAX = Duration.ofMinutes(1);

    private Cancellations() {}

    /** The moves back to the original replicas. */
    static List<Move> of(List<Plan.Moving> underWay, Facts facts) {
        List<Move> cancellations = new ArrayList<>();
        for (Plan.Moving moving : underWay) {
            PartitionId id = moving.partition();
            MoveReason reason = moving.reason();
            if (reason == null || facts.history().failure(id) != null) {
                continue;
            }
            int epoch = requireNonNull(facts.seen().image().partition(id.topicId(), id.partition()))
                    .epoch();
            // A destination in sync votes already. Its predecessor may have been removed, and may never come back.
            moving.progress().receivers().stream()
                    .flatMap(to -> Stream.ofNullable(fault(to, facts)))
                    .findFirst()
                    .or(() -> Optional.ofNullable(moving.progress().stall())
                            .filter(MoveProgress.Stall::isHung)
                            .map(MoveProgress.Stall::description))
                    .ifPresent(fault -> cancellations.add(new Move(
                            id, epoch, moving.to(), moving.from(), null, 0, reason, "cancelled, because " + fault)));
        }
        return cancellations;
    }

    private static @Nullable String fault(BrokerId destination, Facts facts) {
        if (facts.policy().draining().contains(destination)) {
            return "broker " + destination + " is draining";
        }
        if (facts.brokers().isGone(destination)
                || facts.brokers().unreachableMs(destination) >= OFFLINE_MAX.toMillis()) {
            return facts.brokers().describeAbsence(destination);
        }
        Usage.Disk disk = facts.usage().disks().get(destination);
        boolean isFull = disk != null && disk.usedBytes() > facts.diskLimit() * disk.sizeBytes();
        return isFull ? "the disk of broker " + destination + " is too full" : null;
    }
}
