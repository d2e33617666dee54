package barnabas.partition;

import barnabas.consensus.Input;
import barnabas.consensus.RaftNode;
import barnabas.consensus.RaftNode.FollowerStatus;
import barnabas.model.BrokerId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the replica that gets the leadership (rule C6). The methods return what consensus has to do; null if nothing.
 * Used by the replica's actor only.
 */
final class LeadershipTransfers {
    private final BrokerId self;
    private final RaftNode node;
    private final RaftOutputs outputs;
    private final ClientRequests requests;

    LeadershipTransfers(BrokerId self, RaftNode node, RaftOutputs outputs, ClientRequests requests) {
        this.self = self;
        this.node = node;
        this.outputs = outputs;
        this.requests = requests;
    }

    /** Chooses the replica on this broker. The reply completes when the other replica leads, or will not. */
    @Nullable Input transferTo(BrokerId broker, CompletableFuture<Errors> reply) {
        Optional<FollowerStatus> target = connectedFollowers().stream()
                .filter(follower -> follower.replica().broker().equals(broker))
                .findFirst();
        if (!outputs.status().leads()) {
            reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (broker.equals(self)) {
            reply.complete(Errors.ELECTION_NOT_NEEDED);
        } else if (target.isEmpty()) {
            reply.complete(Errors.PREFERRED_LEADER_NOT_AVAILABLE);
        } else if (requests.isTransferring()) {
            reply.complete(Errors.REASSIGNMENT_IN_PROGRESS);
        } else {
            requests.awaitTransfer(reply);
            return transfer(target.get());
        }
        return null;
    }

    /** Chooses the follower that has most of the log. */
    @Nullable Input toMostComplete(CompletableFuture<Errors> reply) {
        Optional<FollowerStatus> target = mostComplete();
        if (target.isPresent()) {
            return transferTo(target.get().replica().broker(), reply);
        }
        reply.complete(
                outputs.status().leads() ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.NOT_LEADER_OR_FOLLOWER);
        return null;
    }

    /** Does the same before this replica stops. */
    @Nullable Input beforeStop() {
        return mostComplete().map(this::transfer).orElse(null);
    }

    private Input transfer(FollowerStatus target) {
        outputs.events().handsOver(target.replica().broker());
        return new Input.Transfer(target.replica());
    }

    private Optional<FollowerStatus> mostComplete() {
        return connectedFollowers().stream().max(Comparator.comparingLong(FollowerStatus::match));
    }

    private List<FollowerStatus> connectedFollowers() {
        return node.followers(outputs.context()).stream()
                .filter(FollowerStatus::connected)
                .toList();
    }
}
