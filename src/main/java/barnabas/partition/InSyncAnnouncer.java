package barnabas.partition;

import barnabas.consensus.RaftNode.FollowerStatus;
import barnabas.model.BrokerId;
import barnabas.replication.RaftLink;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Announces to all brokers which replicas are in sync with this leader (rule C4). Looks at the followers from time to
 * time while the replica gets inputs, and soon after one has answered that is not in sync. A silent follower needs no
 * timer here, because consensus repeats its append (rule A7). Used by the replica's actor only.
 */
final class InSyncAnnouncer {
    /** Under load, the followers are looked at this often. */
    private static final long CHECK_MS = 100;

    /** After the reply of a follower that is not in sync. The partition may get no further input. */
    private static final Duration CHECK_AFTER_REPLY = Duration.ofMillis(200);

    private final BrokerId self;
    private final RaftLink link;
    private final RaftEvents events;
    private final ReplicaMailbox mailbox;
    private @Nullable InSync inSync;
    private Set<BrokerId> announced = Set.of();
    private long checkedMs;
    private boolean checkScheduled;

    InSyncAnnouncer(BrokerId self, RaftLink link, RaftEvents events, ReplicaMailbox mailbox) {
        this.self = self;
        this.link = link;
        this.events = events;
        this.mailbox = mailbox;
    }

    void elected(long logEnd) {
        inSync = new InSync(self, logEnd);
        announced = Set.of();
        checkedMs = 0;
    }

    void stop() {
        inSync = null;
        checkScheduled = false;
        mailbox.cancel(RaftCommand.Tick.CHECK_IN_SYNC);
    }

    /** Whether this replica leads, and it is time to look at the followers again. */
    boolean isDue(long nowMs) {
        return inSync != null && nowMs - checkedMs >= CHECK_MS;
    }

    void check(long nowMs, long logEnd, int epoch, List<FollowerStatus> followers) {
        InSync tracker = inSync;
        if (tracker == null) {
            return;
        }
        checkedMs = nowMs;
        Set<BrokerId> now = tracker.update(nowMs, logEnd, followers);
        if (!now.equals(announced)) {
            events.reportInSync(announced, now, link);
            announced = now;
            link.announceInSync(epoch, now);
        }
    }

    /** A follower has answered an append. If it is not in sync yet, it may be now. */
    void onReply(BrokerId follower) {
        if (inSync != null && !checkScheduled && !announced.contains(follower)) {
            checkScheduled = true;
            mailbox.startTimer(RaftCommand.Tick.CHECK_IN_SYNC, CHECK_AFTER_REPLY);
        }
    }

    void onTimerFired() {
        checkScheduled = false;
    }
}
