package barnabas.consensus;

import barnabas.model.BrokerId;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Tells any thread whether a leader still has its lease, at the moment in which the thread answers a client (rule T2).
 * Each check reads from the links which pings were echoed. Everything else is an immutable copy, and
 * {@link RaftNode#leaseCondition} returns a new one when it has changed.
 */
public final class LeaseCondition {
    /**
     * A voter, whose echoed pings extend the lease.
     *
     * @param session the link session in which its replica last followed the leader. Pings of other sessions do not
     *     count
     */
    record Voter(BrokerId broker, boolean self, long session) {}

    private final int epoch;
    private final long leaseMs;
    private final boolean handedOver;
    private final List<Voter> voters;

    LeaseCondition(int epoch, long leaseMs, boolean handedOver, List<Voter> voters) {
        this.epoch = epoch;
        this.leaseMs = leaseMs;
        this.handedOver = handedOver;
        this.voters = List.copyOf(voters);
    }

    boolean hasSame(boolean isHandedOver, int count, IntFunction<Voter> voter) {
        boolean isSame = handedOver == isHandedOver && voters.size() == count;
        for (int index = 0; isSame && index < count; index++) {
            isSame = voters.get(index).equals(voter.apply(index));
        }
        return isSame;
    }

    /** Whether the leader may answer clients at this moment. */
    public boolean holds(Links links, long nowMs) {
        return !handedOver && links.ownAnnouncedEpoch() == epoch && nowMs < endMs(links, nowMs);
    }

    private long endMs(Links links, long nowMs) {
        long[] echoes = new long[voters.size()];
        int at = 0;
        for (Voter voter : voters) {
            echoes[at++] = voter.self() ? nowMs : echoMs(voter, links);
        }
        long echoMs = at == 0 ? Links.NEVER : Quorum.reachedByMajority(echoes);
        return echoMs == Links.NEVER ? Links.NEVER : echoMs + leaseMs;
    }

    private static long echoMs(Voter voter, Links links) {
        return links.session(voter.broker()) == voter.session() ? links.echoedMs(voter.broker()) : Links.NEVER;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LeaseCondition that
                && epoch == that.epoch
                && leaseMs == that.leaseMs
                && handedOver == that.handedOver
                && voters.equals(that.voters);
    }

    @Override
    public int hashCode() {
        return 31 * epoch + voters.hashCode();
    }
}
