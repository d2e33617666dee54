package barnabas.queue;

import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The sessions of one group on this broker (rule Q2). */
final class ShareSessions {
    /**
     * A client may know of partitions before this broker does, so they stay in its session. But it must not fill the
     * memory with partitions that do not exist.
     */
    private static final int UNKNOWN_PARTITIONS_MAX = 1000;

    private final QueueHost host;
    private final Consumer<TopicIdPartition> onAdded;
    private final Map<String, ShareSession> byMember = new LinkedHashMap<>();
    private final Map<TopicIdPartition, Integer> counts = new HashMap<>();

    /** @param onAdded gets each partition that is added to a session */
    ShareSessions(QueueHost host, Consumer<TopicIdPartition> onAdded) {
        this.host = host;
        this.onAdded = onAdded;
    }

    boolean isEmpty() {
        return byMember.isEmpty();
    }

    /** The number of sessions that have a partition. */
    int count(TopicIdPartition partition) {
        return counts.getOrDefault(partition, 0);
    }

    @Nullable ShareSession find(String member) {
        return byMember.get(member);
    }

    List<ShareSession> openedBy(long connection) {
        return byMember.values().stream()
                .filter(session -> session.openingConnection() == connection)
                .toList();
    }

    /** Opens or continues the session of a request. An error leaves the session as it is. */
    Outcome openOrContinue(ShareRequest request) {
        ShareRequest.Fetch fetch = request.fetch();
        ShareSession session = byMember.get(request.member());
        if (request.epoch() == ShareRequest.OPENS) {
            return fetch == null
                    ? Outcome.refused(Errors.INVALID_SHARE_SESSION_EPOCH, "Only a ShareFetch can open a session.")
                    : open(request, fetch, session);
        }
        if (session == null || !session.user().equals(request.user())) {
            return ShareResponse.NO_SESSION;
        }
        if (request.epoch() == ShareRequest.CLOSES) {
            return Outcome.DONE;
        }
        if (request.epoch() != session.expectedEpoch()) {
            return Outcome.refused(
                    Errors.INVALID_SHARE_SESSION_EPOCH,
                    "The session expects the epoch " + session.expectedEpoch() + ".");
        }
        if (fetch != null && hasTooManyUnknown(session, fetch.added())) {
            return tooManyUnknown();
        }
        session.incrementEpoch();
        if (fetch != null) {
            update(session, fetch);
        }
        return Outcome.DONE;
    }

    private Outcome open(ShareRequest request, ShareRequest.Fetch fetch, @Nullable ShareSession replaced) {
        if (!request.acknowledgements().isEmpty()) {
            return Outcome.refused(Errors.INVALID_REQUEST, "A request that opens a session cannot acknowledge.");
        }
        ShareSession session = new ShareSession(request);
        if (hasTooManyUnknown(session, fetch.added())) {
            return tooManyUnknown();
        }
        if (replaced == null && !host.tryOpenSession()) {
            return Outcome.refused(
                    Errors.SHARE_SESSION_LIMIT_REACHED, "This broker has group.share.max.share.sessions sessions.");
        }
        byMember.put(session.member(), session);
        update(session, fetch);
        if (replaced != null) {
            forget(replaced, List.copyOf(replaced.partitions()));
        }
        return Outcome.DONE;
    }

    private boolean hasTooManyUnknown(ShareSession session, List<TopicIdPartition> added) {
        long unknown = added.stream()
                .filter(each -> !session.has(each) && isUnknown(each))
                .count();
        return unknown > 0
                && unknown
                                + session.partitions().stream()
                                        .filter(this::isUnknown)
                                        .count()
                        > UNKNOWN_PARTITIONS_MAX;
    }

    private boolean isUnknown(TopicIdPartition partition) {
        return host.log(partition).isUnknown();
    }

    private static Outcome tooManyUnknown() {
        return Outcome.refused(
                Errors.SHARE_SESSION_LIMIT_REACHED,
                "The session would have more than " + UNKNOWN_PARTITIONS_MAX + " partitions that do not exist.");
    }

    private void update(ShareSession session, ShareRequest.Fetch fetch) {
        for (TopicIdPartition partition : fetch.added()) {
            if (session.add(partition)) {
                counts.merge(partition, 1, Integer::sum);
                onAdded.accept(partition);
            }
        }
        if (!fetch.forgotten().isEmpty()) {
            forget(session, fetch.forgotten());
        }
    }

    private void forget(ShareSession session, List<TopicIdPartition> partitions) {
        session.removeAll(partitions)
                .forEach(
                        partition -> counts.computeIfPresent(partition, (key, count) -> count == 1 ? null : count - 1));
    }

    void close(ShareSession session) {
        byMember.remove(session.member());
        forget(session, List.copyOf(session.partitions()));
        host.sessionClosed();
    }
}
