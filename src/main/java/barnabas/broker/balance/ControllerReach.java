package barnabas.broker.balance;

import barnabas.broker.Leaders;
import barnabas.broker.balance.Transfers.Move;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether the controller hands over, because it reaches a broker only through a third one (rule F10). Such a
 * broker gets no metadata, and its requests to the controller get lost.
 *
 * <p>No actor or clock: one thread calls it about once a second.
 */
final class ControllerReach {
    /** The links of a broker that starts or returns open one after the other. */
    static final long CUT_MIN_MS = 2_000;

    /** If no voter has links to all brokers, each one keeps the role for this long before it hands over again. */
    static final long REPEAT_MS = 30_000;

    private final BrokerId self;

    /** Empty while this broker has a link to each broker that it reaches. */
    private OptionalLong dueMs = OptionalLong.empty();

    ControllerReach(BrokerId self) {
        this.self = self;
    }

    Optional<Move> decide(MetadataImage image, Leaders leaders, long nowMs) {
        List<BrokerId> relays = image.brokers().keySet().stream()
                .flatMap(broker -> leaders.relaysFor(broker).stream())
                .toList();
        if (relays.isEmpty()) {
            dueMs = OptionalLong.empty();
            return Optional.empty();
        }
        dueMs = OptionalLong.of(dueMs.orElse(nowMs + CUT_MIN_MS));
        Leaders.Leader controller = leaders.leader(PartitionId.METADATA);
        if (controller == null || !controller.broker().equals(self) || nowMs < dueMs.getAsLong()) {
            return Optional.empty();
        }
        // Only a few brokers are asked to relay, so the other voters may have the missing links too.
        Optional<BrokerId> successor = controller.inSync().stream()
                .filter(voter -> !voter.equals(self) && leaders.relaysFor(voter).isEmpty())
                .max(Comparator.<BrokerId>comparingInt(voter -> Collections.frequency(relays, voter))
                        .thenComparing(Comparator.reverseOrder()));
        successor.ifPresent(voter -> dueMs = OptionalLong.of(nowMs + REPEAT_MS));
        return successor.map(voter -> new Move(PartitionId.METADATA, voter));
    }
}
