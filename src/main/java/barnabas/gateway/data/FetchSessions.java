package barnabas.gateway.data;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions of this broker, limited in number and in partitions. If they are full, a session that has been
 * idle for a while is removed to make room. If none is idle, the client gets no session. The protocol allows this, and
 * the client only has to send longer requests. Thread-safe.
 */
public final class FetchSessions {
    /** Kafka's {@code max.incremental.fetch.session.cache.slots}. */
    private static final int SESSIONS_MAX = 1_000;
    /** Limit for all sessions together. One partition takes about 300 bytes. */
    private static final int PARTITIONS_MAX = 200_000;
    /** Kafka's {@code MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS}. */
    private static final long IDLE_NANOS = 120_000_000_000L;

    static final int NO_SESSION = 0;

    private static final int INITIAL_EPOCH = 0;
    private static final int FINAL_EPOCH = -1;

    /**
     * What to do for one request.
     *
     * @param error applies to the whole request
     * @param sessionId 0 if there is no session, or none any more
     * @param watch the partitions to fetch
     */
    record SessionUse(Errors error, int sessionId, FetchWatch watch) {}

    private static final class Slot {
        private final FetchSession session;
        private int partitions;
        private long lastUsedNanos;

        Slot(FetchSession session, long nowNanos) {
            this.session = session;
            this.partitions = session.size();
            this.lastUsedNanos = nowNanos;
        }
    }

    /** The least recently used one comes first. Guarded by this. */
    private final Map<Integer, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);

    private final LongSupplier nanos;
    private int partitions;

    public FetchSessions() {
        this(System::nanoTime);
    }

    FetchSessions(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Finds, creates, changes or closes the session of a request, as the request says. */
    SessionUse begin(FetchRequestData request, boolean byTopicId) {
        long nowNanos = nanos.getAsLong();
        List<PartitionFetch> named = new ArrayList<>();
        request.topics()
                .forEach(topic ->
                        topic.partitions().forEach(partition -> named.add(PartitionFetch.of(topic, partition))));
        if (!isFullFetch(request)) {
            return continueSession(request, byTopicId, named, nowNanos);
        }
        if (request.sessionId() != NO_SESSION) {
            close(request.sessionId());
        }
        FetchSession session = request.sessionEpoch() == INITIAL_EPOCH ? open(byTopicId, named, nowNanos) : null;
        return session == null
                ? withoutSession(Errors.NONE, named)
                : new SessionUse(Errors.NONE, session.id(), session.watch());
    }

    private SessionUse withoutSession(Errors error, List<PartitionFetch> named) {
        return new SessionUse(error, NO_SESSION, FetchWatch.withoutSession(named, nanos));
    }

    /** Whether the request names all its partitions, because it continues no session. */
    static boolean isFullFetch(FetchRequestData request) {
        return request.sessionEpoch() == INITIAL_EPOCH || request.sessionEpoch() == FINAL_EPOCH;
    }

    synchronized int size() {
        return slots.size();
    }

    private SessionUse continueSession(
            FetchRequestData request, boolean byTopicId, List<PartitionFetch> changed, long nowNanos) {
        FetchSession session = touch(request.sessionId(), nowNanos);
        if (session == null) {
            return withoutSession(Errors.FETCH_SESSION_ID_NOT_FOUND, List.of());
        }
        Errors error = session.advance(request.sessionEpoch(), byTopicId, changed, forgotten(request));
        if (error == Errors.NONE && !resize(session)) {
            error = Errors.FETCH_SESSION_ID_NOT_FOUND; // it grew too large; the client continues without a session
        }
        return error == Errors.NONE
                ? new SessionUse(error, session.id(), session.watch())
                : withoutSession(error, List.of());
    }

    private static List<PartitionFetch.Key> forgotten(FetchRequestData request) {
        List<PartitionFetch.Key> forgotten = new ArrayList<>();
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions()
                    .forEach(partition ->
                            forgotten.add(new PartitionFetch.Key(topic.topic(), topic.topicId(), partition)));
        }
        return forgotten;
    }

    private synchronized @Nullable FetchSession touch(int id, long nowNanos) {
        Slot slot = slots.get(id);
        if (slot == null) {
            return null;
        }
        slot.lastUsedNanos = nowNanos;
        return slot.session;
    }

    private synchronized @Nullable FetchSession open(boolean byTopicId, List<PartitionFetch> named, long nowNanos) {
        if (named.isEmpty() || !evictFor(named.size(), nowNanos)) {
            return null;
        }
        int id;
        do {
            id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        } while (slots.containsKey(id));
        Slot slot = new Slot(new FetchSession(id, byTopicId, named, new FetchWatch(nanos)), nowNanos);
        slots.put(id, slot);
        partitions += slot.partitions;
        return slot.session;
    }

    private boolean evictFor(int more, long nowNanos) {
        while (slots.size() >= SESSIONS_MAX || partitions + more > PARTITIONS_MAX) {
            Map.Entry<Integer, Slot> oldest =
                    slots.entrySet().stream().findFirst().orElse(null);
            if (oldest == null || nowNanos - oldest.getValue().lastUsedNanos < IDLE_NANOS) {
                return false;
            }
            close(oldest.getKey());
        }
        return true;
    }

    private synchronized boolean resize(FetchSession session) {
        Slot slot = slots.get(session.id());
        if (slot == null) {
            return false;
        }
        int size = session.size();
        partitions += size - slot.partitions;
        slot.partitions = size;
        if (partitions > PARTITIONS_MAX) {
            close(session.id());
            return false;
        }
        return true;
    }

    private synchronized void close(int id) {
        Slot slot = slots.remove(id);
        if (slot != null) {
            partitions -= slot.partitions;
            slot.session.watch().close();
        }
    }
}
