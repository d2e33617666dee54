package barnabas.client.consume;

import akka.Done;
import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Link;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * The consumer behind a share source. It takes part in the share group, and has a {@link ShareSession} with each leader
 * of its partitions. Locks belong to these sessions, so they outlast a rebalance and the loss of the coordinator.
 */
public final class ShareConsumption {
    /** The source that uses this consumer. Called in the loop. */
    public interface Listener {
        /** The stream may take these records, in this order. */
        void onRecords(List<RecordLock> locks);

        /** Locks may have ended. */
        void onProgress();

        /** The consumer cannot continue. */
        void onFailed(Failure failure);
    }

    /** How often locks are checked, and how long a partition pauses after an error, at most. */
    private static final Duration TICK = Duration.ofMillis(100);

    private final Loop loop;

    private final ShareOptions share;
    private final Set<String> topics;
    private final Listener listener;
    private final Brokers brokers;
    private final GroupSession group;
    private final MissingTopics missingTopics;
    private final Prefetch prefetch;
    private final ShareFetcher fetcher;
    private final ShareSession.Member member;
    private final Set<TopicPartition> assigned = new HashSet<>();

    /** Partitions that are not fetched from these brokers until the next tick. */
    private final Map<TopicIdPartition, Integer> paused = new HashMap<>();

    private final Map<Integer, ShareSession> sessions = new HashMap<>();

    /** The brokers whose last session has ended without any response. */
    private final Set<Integer> failedBrokers = new HashSet<>();
    /** By leader, the partitions to fetch. */
    private Map<Integer, Set<TopicIdPartition>> routes = Map.of();

    private boolean routesStale;
    private boolean lacksLeaders;
    private boolean stepDue;
    private boolean stopped;
    private boolean closed;
    private @Nullable Runnable onSessionsClosed;
    private long fetchedBytes;

    @SuppressWarnings("NullAway") // the parts only keep their listeners for later
    public ShareConsumption(
            Loop loop,
            Link.Opener links,
            ConnectionOptions connection,
            ConsumeOptions options,
            ShareOptions share,
            String groupId,
            Set<String> topics,
            Listener listener) {
        this.loop = loop;

        this.share = share;
        this.topics = topics;
        this.listener = listener;
        this.prefetch = new Prefetch(share);
        this.fetcher = new ShareFetcher(prefetch, options);
        this.missingTopics = new MissingTopics(
                new Subscribed(topics, null, Map.of(), null), options.waitsForTopics() || connection.createTopics());
        Events events = new Events();
        this.brokers = new Brokers(loop, links, connection, events);
        Coordinator coordinator = new Coordinator(
                brokers, Coordinator.Kind.GROUP, groupId, options.requestTimeoutMs(), connection::newRetryBackoff);
        String rack = options.rack().isEmpty() ? null : options.rack();
        var config = new GroupMember.MemberConfig(groupId, null, rack, 0, topics, null, null);
        this.group = new GroupSession(loop, brokers, coordinator, Heartbeats.SHARE, config, events);
        ShareCalls calls = new ShareCalls(groupId, group.identity().memberId());
        this.member = new ShareSession.Member(loop, brokers, calls, options, events);
    }

    public void start() {
        brokers.addTopics(topics);
        group.join();
        loop.after(TICK, this::onTick);
    }

    /** The stream waits for a record. */
    public void onDemand() {
        prefetch.onDemand();
        stepSoon();
    }

    /** The stream has taken the content of this lock. */
    public void onTaken(RecordLock lock) {
        lock.holder.onTaken(lock, loop.nowMs());
        prefetch.onTaken(loop.nowMs());
        stepSoon();
    }

    /** Must be called at most once for a lock, and AFTER {@link #onTaken}. */
    public void acknowledge(RecordLock lock, AcknowledgeType type, Reply<Done> reply) {
        lock.holder.acknowledge(lock, type, reply);
        stepSoon();
    }

    /** Fetches nothing more, and releases the records that the stream has not taken. */
    public void stop() {
        stopped = true;
        sessions.values().forEach(session -> session.locks.releaseBuffered());
        stepSoon();
    }

    public boolean hasLocks() {
        return sessions.values().stream().anyMatch(session -> !session.locks.isEmpty());
    }

    public boolean isAcknowledging() {
        return sessions.values().stream().anyMatch(session -> session.locks.isAcknowledging());
    }

    public int assignedPartitions() {
        return assigned.size();
    }

    public long fetchedBytes() {
        return fetchedBytes;
    }

    public void requestMetadata() {
        brokers.refresh();
    }

    /** How often a broker has responded with metadata. */
    public long metadataResponses() {
        return brokers.metadata().updateCount();
    }

    /** Closes the sessions, which releases all records, and then leaves the group. */
    public void leave(Runnable then) {
        stop();
        CompletableFuture<Done> left = new CompletableFuture<>();
        onSessionsClosed = () -> left.thenRun(then);
        List.copyOf(sessions.values()).forEach(ShareSession::close);
        group.leave(() -> left.complete(Done.getInstance()));
    }

    /** Closes all connections. The member leaves its group without waiting for the response. Idempotent. */
    public void close() {
        if (!closed) {
            closed = true;
            sessions.values().forEach(session -> session.end("the source has ended"));
            group.leave(() -> {});
            group.close();
            brokers.close();
        }
    }

    /** What arrives until the step runs shares its requests. */
    private void stepSoon() {
        if (!stepDue) {
            stepDue = true;
            loop.execute(this::step);
        }
    }

    private void step() {
        stepDue = false;
        if (closed) {
            return;
        }
        if (routesStale) {
            route();
        }
        sessions.forEach((node, session) -> {
            if (session.hasResponded()) {
                failedBrokers.remove(node);
            } else if (session.hasEnded() && routes.containsKey(node)) {
                failedBrokers.add(node);
            }
        });
        sessions.values().removeIf(ShareSession::hasEnded);
        sessions.forEach((node, session) -> {
            session.flush();
            if (!routes.containsKey(node)) {
                session.closeIfIdle();
            }
        });
        if (!stopped) {
            fetch();
        } else if (onSessionsClosed != null && sessions.isEmpty()) {
            onSessionsClosed.run();
            onSessionsClosed = null;
        }
        listener.onProgress();
    }

    private void fetch() {
        List<ShareFetcher.Leader> leaders = new ArrayList<>();
        routes.forEach((node, partitions) -> {
            ShareSession session =
                    sessions.computeIfAbsent(node, any -> new ShareSession(node, member, share.maxProcessingTime()));
            leaders.add(new ShareFetcher.Leader(session, partitions, failedBrokers.contains(node)));
        });
        fetcher.fetch(leaders, sessions.values(), loop.nowMs());
    }

    private void route() {
        Metadata metadata = brokers.metadata();
        routes = new HashMap<>();
        routesStale = false;
        lacksLeaders = false;
        for (TopicPartition partition : assigned) {
            Metadata.Topic topic = metadata.topic(partition.topic());
            Metadata.Leader leader = metadata.leader(partition);
            if (topic == null || !leader.isKnown()) {
                lacksLeaders = true;
                continue;
            }
            Set<TopicIdPartition> ofLeader = routes.computeIfAbsent(leader.nodeId(), any -> new HashSet<>());
            TopicIdPartition named = new TopicIdPartition(topic.id(), partition);
            if (paused.getOrDefault(named, -1) != leader.nodeId()) {
                ofLeader.add(named);
            }
        }
        sessions.forEach((node, session) -> {
            session.checkConnection();
            session.locks.lose(
                    partition -> {
                        Metadata.Leader leader = metadata.leader(partition.topicPartition());
                        return leader.isKnown() && leader.nodeId() != node;
                    },
                    "the partition has a new leader");
        });
    }

    private void reroute() {
        routesStale = true;
        stepSoon();
    }

    private void onTick() {
        if (closed) {
            return;
        }
        boolean needsMetadata = lacksLeaders || missingTopics.areAboutToFail();
        for (ShareSession session : sessions.values()) {
            session.checkConnection();
            session.locks.onTick(loop.nowMs());
        }
        if (needsMetadata) {
            brokers.refreshSoon();
        }
        routesStale |= !paused.isEmpty();
        paused.clear();
        stepSoon();
        loop.after(TICK, this::onTick);
    }

    /** Adds what the user can do, for the refusals that the first use of a share group meets. */
    private static Failure explained(Failure refusal) {
        String advice = "";
        if (refusal.cause() instanceof UnsupportedVersionException) {
            advice = "the cluster has no share groups, which need Barnabas at feature level 3 or Apache Kafka 4.2: ";
        } else if (refusal.cause() instanceof GroupIdNotFoundException) {
            advice = "the name belongs to a group that is no share group, so choose another one: ";
        }
        return Failure.of(Remedy.GIVE_UP, advice + refusal.message(), refusal.cause());
    }

    private final class Events implements Brokers.Listener, GroupSession.Owner, ShareSession.Owner {
        @Override
        public void onMetadata() {
            Failure missing = missingTopics.update(brokers.metadata(), loop.nowMs());
            if (missing != null) {
                onFailed(missing);
            }
            group.onMetadata();
            reroute();
        }

        @Override
        public void onBroken(Failure failure) {
            onFailed(failure);
        }

        @Override
        public void onAssigned(Set<TopicPartition> partitions) {
            assigned.addAll(partitions);
            reroute();
        }

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {
            onLost(partitions);
            group.releaseRevoked(partitions);
        }

        @Override
        public void onLost(Set<TopicPartition> partitions) {
            assigned.removeAll(partitions);
            reroute();
        }

        @Override
        public void onRefused(Failure failure) {
            onFailed(explained(failure));
        }

        @Override
        public void onRecords(List<RecordLock> locks, int bytes) {
            fetchedBytes += bytes;
            if (stopped) {
                stop();
            } else {
                listener.onRecords(locks);
            }
        }

        @Override
        public void onUnavailable(int node, TopicIdPartition partition) {
            paused.put(partition, node);
            brokers.refreshSoon();
            reroute();
        }

        @Override
        public void onProgress() {
            stepSoon();
        }

        @Override
        public void onFailed(Failure failure) {
            listener.onFailed(failure);
        }
    }
}
