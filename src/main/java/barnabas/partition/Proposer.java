package barnabas.partition;

import barnabas.config.TopicSettings.TimestampType;
import barnabas.consensus.Input;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaLoop;
import barnabas.metadata.MirroredTopic;
import barnabas.model.PartitionId;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Proposes the produce requests that wait, in the order in which they came, and the markers of transactions before them.
 * Requests that arrive during a write are proposed together after it. Used by the replica's actor only.
 */
final class Proposer {
    private final ReplicaContext shared;
    private final PartitionId id;
    private final RaftNode node;
    private final ReplicaLoop<BatchBytes> loop;
    private final RaftOutputs outputs;
    private final LogAppender appender;
    private final ClientRequests requests;
    private final LeaderBatches leaderBatches;
    private final TransactionJoins joins;
    private final RequestSelection selection;

    Proposer(
            ReplicaStorage storage,
            ReplicaMailbox mailbox,
            RaftNode node,
            ReplicaLoop<BatchBytes> loop,
            RaftOutputs outputs,
            LogAppender appender,
            ClientRequests requests,
            LeaderBatches leaderBatches) {
        this.shared = storage.shared();
        this.id = storage.id();
        this.node = node;
        this.loop = loop;
        this.outputs = outputs;
        this.appender = appender;
        this.requests = requests;
        this.leaderBatches = leaderBatches;
        this.joins = new TransactionJoins(storage.id(), requests, (join, ticket) -> ask(mailbox, join, ticket));
        this.selection = new RequestSelection(requests, joins);
    }

    private void ask(ReplicaMailbox mailbox, JoinRequest join, long ticket) {
        mailbox.whenDone(
                shared.transactions().join(join),
                (answer, failure) -> new RaftCommand.Joined(
                        join, ticket, answer == null ? JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE) : answer));
    }

    /** Proposes, refuses or keeps the waiting requests, as the replica's state demands. */
    void proposeWaiting() {
        proposeWaiting(false);
    }

    /** Proposes the waiting requests even during a write, because this leader may not get another chance. */
    void proposeAtOnce() {
        proposeWaiting(true);
    }

    private void proposeWaiting(boolean duringWrite) {
        while (requests.next() != null || requests.markers().areWaiting()) {
            switch (node.admission(outputs.context())) {
                case CLOSED -> {
                    refuse();
                    return;
                }
                case READ_ONLY -> refuseAsMirrored();
                case PARKED -> {
                    requests.markers().refuseWaiting();
                    outputs.scheduleExpiry();
                    return;
                }
                case OPEN -> {
                    if (appender.isWriting() && !duringWrite) {
                        outputs.scheduleExpiry();
                        return;
                    }
                    propose();
                }
            }
        }
    }

    /** A coordinator has answered whether a producer may begin a transaction here. */
    void joined(RaftCommand.Joined joined) {
        joins.joined(joined);
    }

    void elected() {
        selection.elected(nowMs());
    }

    void leadershipLost() {
        selection.leadershipLost();
    }

    private void refuse() {
        requests.markers().refuseWaiting();
        if (requests.isLeaderKnown()) {
            requests.refuseWaiting();
        } else {
            requests.refuseWaitingLater();
        }
    }

    /** Rule Y9. No transaction of this cluster has a batch here, so none needs a marker. */
    private void refuseAsMirrored() {
        requests.markers().take().forEach(marker -> marker.reply().complete(Errors.NONE));
        String mirror = shared.eras().apply(id).map(MirrorEra::mirror).orElse("");
        for (Produce next = requests.next(); next != null; next = requests.next()) {
            requests.removeNext();
            ClientRequests.refuse(next, Errors.POLICY_VIOLATION, MirroredTopic.readOnly(id.topic(), mirror));
        }
    }

    private void propose() {
        long clockMs = shared.clock().millis();
        boolean brokersTime = outputs.readers().settings().timestampType() == TimestampType.LOG_APPEND_TIME;
        long appendTimeMs = brokersTime ? clockMs : -1;
        Proposal proposal = new Proposal(leaderBatches, appender.producers(), appendTimeMs);
        if (requests.markers().areWaiting()) {
            selection.chooseMarkers(
                    proposal, leader(), appender.producers(), appender.end().endOffset(), clockMs);
        }
        selection.chooseBatches(
                proposal,
                appender.producers(),
                minInsyncError(),
                nowMs(),
                (request, original) -> await(
                        request,
                        original.baseOffset(),
                        original.lastOffset() + 1,
                        brokersTime ? original.timestamp() : -1));
        if (proposal.requests().isEmpty()) {
            outputs.answer(); // a repeated batch can be committed already
            return;
        }
        try {
            loop.input(new Input.Propose(proposal.recordCounts()), proposal);
        } catch (RuntimeException bug) {
            // Clients must not repeat what may crash this actor again.
            proposal.requests().forEach(request -> refuse(request, bug));
            throw bug;
        }
        if (proposal.isPlaced()) {
            outputs.readers().countAppended(proposal.bytes());
            for (int i = 0; i < proposal.requests().size(); i++) {
                await(proposal.requests().get(i), proposal.baseOffset(i), appendTimeMs);
            }
            outputs.answer();
        } else {
            putBack(proposal.requests()); // the lease has ended since it was checked
        }
    }

    private static void refuse(Proposed request, RuntimeException bug) {
        if (request instanceof Produce produce) {
            produce.reply().complete(ProduceResult.refused(Errors.UNKNOWN_SERVER_ERROR, bug.toString()));
        } else if (request instanceof Marker marker) {
            marker.reply().complete(Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    private void await(Proposed request, long baseOffset, long appendTimeMs) {
        long endOffset = baseOffset + request.header().lastOffsetDelta() + 1;
        if (request instanceof Produce produce) {
            await(produce, baseOffset, endOffset, appendTimeMs);
        } else if (request instanceof Marker marker) {
            requests.markers().await(endOffset, marker.reply());
        }
    }

    private void putBack(List<Proposed> unplaced) {
        List<Produce> again = new ArrayList<>(unplaced.size());
        for (Proposed request : unplaced) {
            if (request instanceof Produce produce) {
                again.add(produce);
            } else if (request instanceof Marker marker) {
                marker.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER);
            }
        }
        requests.putBack(again, nowMs());
    }

    private long nowMs() {
        return shared.links().nowMs();
    }

    private MarkerDecision.Leader leader() {
        ReplicaStatus status = outputs.status();
        boolean hasWritten = appender.end().epoch() == status.leaderEpoch()
                || status.membership().size() == 1;
        return new MarkerDecision.Leader(
                status.leaderEpoch(), hasWritten, appender.view().startOffset());
    }

    /** Why no batch can be appended with {@code acks=all}; empty if it can. */
    private String minInsyncError() {
        int needed = outputs.readers().settings().minInsyncReplicas();
        return needed <= 1 || node.status(outputs.context()).connectedVoters() >= needed
                ? ""
                : "fewer replicas are connected than min.insync.replicas=" + needed;
    }

    private void await(Produce request, long baseOffset, long endOffset, long appendTimeMs) {
        ProduceResult result = new ProduceResult(
                Errors.NONE, baseOffset, appendTimeMs, outputs.readers().logStart(), null);
        requests.await(request, endOffset, result, nowMs());
    }
}
