package barnabas.partition;

import barnabas.consensus.RaftNode.FollowerStatus;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which replicas are shown as in sync (rule C4): those that are in touch and have reached the leader's log end
 * within the last ten seconds. Under load, a follower never reaches the current end. So it is enough to reach the end
 * that the log had at the previous look. That also holds after a quiet time, in which the leader does not look.
 */
final class InSync {
    static final long BEHIND_MAX_MS = 10_000;

    private final BrokerId self;
    private final Map<ReplicaId, Long> atEndMs = new HashMap<>();
    private long sampledEnd;

    InSync(BrokerId self, long end) {
        this.self = self;
        this.sampledEnd = end;
    }

    /** Looks at the followers of a leader whose log ends at {@code end}. */
    Set<BrokerId> update(long nowMs, long end, List<FollowerStatus> followers) {
        Set<BrokerId> inSync = new TreeSet<>();
        inSync.add(self);
        for (FollowerStatus follower : followers) {
            if (follower.match() >= sampledEnd) {
                atEndMs.put(follower.replica(), nowMs);
            }
            Long since = atEndMs.get(follower.replica());
            if (follower.connected() && since != null && nowMs - since < BEHIND_MAX_MS) {
                inSync.add(follower.replica().broker());
            }
        }
        sampledEnd = end;
        return inSync;
    }
}
