package barnabas.consensus;

import java.util.Map;

/**
 * Finds the ping from which a leader's lease runs: the newest one that a majority of the voters has echoed (rule T2). A
 * voter that follows the leader in the current session, and has received a ping sent at {@code t}, votes for nobody
 * else until {@code t} + election timeout at the earliest, by its own clock. While that is true of a majority, nobody
 * else can become the leader.
 */
final class Lease {
    private Lease() {}

    /**
     * When the leader sent the newest ping that a majority of the voters has echoed while following it. The leader
     * itself counts with the present time.
     */
    static long majorityEchoMs(
            Membership membership, ReplicaId self, Map<ReplicaId, Progress> followers, Links links, long nowMs) {
        long[] echoes = new long[membership.size()];
        int at = 0;
        for (ReplicaId voter : membership.voters()) {
            echoes[at++] = voter.equals(self) ? nowMs : echoMs(voter, followers, links);
        }
        return at == 0 ? Links.NEVER : Quorum.reachedByMajority(echoes);
    }

    private static long echoMs(ReplicaId voter, Map<ReplicaId, Progress> followers, Links links) {
        Progress follower = followers.get(voter);
        // A broker also echoes pings when its replica does not run. So the replica itself must have followed this
        // leader in this session (rule T1).
        return follower != null && follower.hasRepliedInSession(links.session(voter.broker()))
                ? links.echoedMs(voter.broker())
                : Links.NEVER;
    }
}
