package barnabas.partition;

import barnabas.consensus.LeaseCondition;
import barnabas.consensus.Membership;
import barnabas.consensus.Output;
import barnabas.consensus.RaftNode;
import barnabas.consensus.RaftNode.Kind;
import barnabas.model.Starts;
import org.jspecify.annotations.Nullable;

/**
 * The state of consensus after a step.
 *
 * @param leaderEpoch the epoch of the newest leader that is known, or -1 (rule C1)
 * @param epochAtStart the epoch of the first batch; {@code leaderEpoch} if there is none
 * @param lease the condition of the leader's lease; null if this replica does not lead
 * @param coversElection whether this leader has committed everything that its log held at the election (rule C2)
 * @param ackThrough requests with acks=all are answered up to this offset (rule A4)
 * @param recordedLogStart a majority has recorded this log start (rule M6)
 */
record ReplicaStatus(
        Kind kind,
        int leaderEpoch,
        int epochAtStart,
        Membership membership,
        @Nullable LeaseCondition lease,
        boolean coversElection,
        long highWatermark,
        long ackThrough,
        Starts starts,
        long recordedLogStart) {
    /** The state before the first step of a replica that was just opened. */
    static ReplicaStatus opened(RaftNode node, long highWatermark) {
        return new ReplicaStatus(
                node.kind(),
                node.leaderEpoch(),
                node.epochAtStart(),
                node.membership(),
                null,
                false,
                highWatermark,
                0,
                node.starts(),
                0);
    }

    static ReplicaStatus after(Output output, RaftNode node) {
        return new ReplicaStatus(
                node.kind(),
                node.leaderEpoch(),
                node.epochAtStart(),
                node.membership(),
                node.leaseCondition().orElse(null),
                node.hasCommittedInheritedLog(),
                output.highWatermark(),
                output.ackThrough(),
                output.starts(),
                output.recordedLogStart());
    }

    boolean leads() {
        return kind == Kind.LEADER;
    }
}
