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
 * time, and again soon while one of them is catching up. Used by the replica's actor only.
 */
final class InSyncAnnouncer {
    /** Under load, the followers are looked at this often. */
    private static final long CHECK_MS = 100;

    /** The timer for a partition that gets no more input, while a follower is still behind. */
    private static final Duration CHECK_AGAIN = Duration.ofMillis(200);

    private final BrokerId self;
    private final RaftLink link;
    private final RaftEvents events;
    private final ReplicaMailbox mailbox;
    private @Nullable InSync inSync;
    private Set<BrokerId> announced = Set.of();
    private long checkedMs;

    InSyncAnnouncer(BrokerId self, RaftLink link, RaftEvents events, ReplicaMailbox mailbox) {
        this.self = self;
        this.link = link;
        this.events = events;
        this.mailbox = mailbox;
    }

    void elected(long nowMs, long logEnd) {
        inSync = new InSync(self, nowMs, logEnd);
        announced = Set.of();
        checkedMs = 0;
    }

    void stop() {
        inSync = null;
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
        boolean catchingUp = followers.stream()
                .anyMatch(follower -> link.isAlive(follower.replica().broker())
                        && (follower.match() < logEnd
                                || !now.contains(follower.replica().broker())));
        if (catchingUp) {
            mailbox.startTimer(RaftCommand.Tick.CHECK_IN_SYNC, CHECK_AGAIN);
        }
    }
}
