package barnabas.broker.balance;

import barnabas.broker.Leaders;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether the controller hands over, because it reaches a broker only through a third one (rule F10). Such a
 * broker gets no metadata, and its requests to the controller get lost.
 *
 * <p>No actor or clock: one thread calls it about once a second.
 */
final class ControllerReach {
    /** The links of a broker that starts or returns open one after the other. */
    static final long CUT_MIN_MS = 2_000;

    /** A hand-over can fail. And if no voter has links to all brokers, the role must not go round for ever. */
    static final int ATTEMPTS_MAX = 3;

    private final BrokerId self;
    private Set<BrokerId> relayed = Set.of();
    private long dueMs;
    private int attempts;

    ControllerReach(BrokerId self) {
        this.self = self;
    }

    Optional<LeaderTransfer> decide(MetadataImage image, Leaders leaders, long nowMs) {
        Set<BrokerId> relayedNow =
                image.brokers().keySet().stream().filter(leaders::isRelayed).collect(Collectors.toSet());
        if (!relayedNow.equals(relayed)) {
            relayed = relayedNow;
            dueMs = nowMs + CUT_MIN_MS;
            attempts = 0;
        }
        if (relayed.isEmpty() || nowMs < dueMs || attempts == ATTEMPTS_MAX) {
            return Optional.empty();
        }
        Leaders.Leader controller = leaders.leader(PartitionId.METADATA);
        if (controller == null || !controller.broker().equals(self)) {
            return Optional.empty();
        }
        Optional<BrokerId> successor = nextVoter(controller);
        if (successor.isPresent()) {
            dueMs = nowMs + CUT_MIN_MS;
            attempts++;
        }
        return successor.map(voter -> new LeaderTransfer(PartitionId.METADATA, voter));
    }

    /** By their ids, in a circle. So the role comes to a voter that has all links, if there is one. */
    private Optional<BrokerId> nextVoter(Leaders.Leader controller) {
        return controller.inSync().stream()
                .filter(voter -> !voter.equals(self) && !relayed.contains(voter))
                .min(Comparator.<BrokerId, Boolean>comparing(voter -> voter.compareTo(self) < 0)
                        .thenComparing(Comparator.naturalOrder()));
    }
}
