package barnabas.replication;

import barnabas.consensus.Message;
import barnabas.consensus.ObservedSince;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.SilenceTimeout;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that all links of this broker share: the other brokers, and the local replicas. It takes messages and
 * announcements from the connections to the replicas and back, and knows the leader of each partition. Thread-safe.
 */
final class LinkRouter {
    private static final Logger LOG = LoggerFactory.getLogger(LinkRouter.class);

    /** The interval of the links' timer. */
    static final long TICK_MS = 50;
    /** A tick that is later than this shows that the broker was paused (rule T4). */
    static final long LATE_MS = 200;

    private final LinkSettings settings;
    private final FormerLeaders formerLeaders = new FormerLeaders();
    private final Announcements announcements;
    private final Relay relay = new Relay(this::allAnnouncementsOf);
    private final RelayChoice relayChoice;
    private final LeaderIndex leaderIndex = new LeaderIndex();
    private final LinkBudget outgoingBudget;
    private final LinkBudget incomingBudget;
    private final BrokerRequests requests;
    private final CompletableFuture<Void> firstPeer = new CompletableFuture<>();
    private final CompletableFuture<BrokerId> fencedBy = new CompletableFuture<>();
    private final List<Consumer<TopicIdPartition>> leaderListeners = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<BrokerId, List<TopicIdPartition>>> silenceListeners = new CopyOnWriteArrayList<>();
    private final ConcurrentHashMap<BrokerId, Peer> peers = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<TopicIdPartition, RaftEndpoint> endpoints = new ConcurrentHashMap<>();
    /** Replicas whose disk hangs. */
    private final Set<RaftEndpoint> hungEndpoints = ConcurrentHashMap.newKeySet();

    private final LongSupplier clock;
    private final ObservedSince observedSince;
    private final SilenceTimeout silenceTimeout;
    private volatile long tickedMs;
    private volatile int linkCount;

    /**
     * The number of links at the last tick, if no broker was missing; otherwise -1. While it stays, no relay changes.
     */
    private int completeLinks = -1;

    /** No broker can have been silent for too long before this time. Only the {@link SilenceTimer} uses it. */
    private long noneSilentUntilMs = Long.MIN_VALUE;

    /** @param clock monotonic, in milliseconds */
    LinkRouter(LinkSettings settings, LongSupplier clock) {
        this.settings = settings;
        this.announcements = new Announcements(settings.self(), formerLeaders);
        this.relayChoice = new RelayChoice(
                settings.self(),
                (via, origin) -> peer(via).relayedBrokers(nowMs()).contains(origin));
        this.outgoingBudget = settings.newOutgoingBudget();
        this.incomingBudget = settings.newIncomingBudget();
        this.clock = clock;
        this.tickedMs = clock.getAsLong();
        this.observedSince = new ObservedSince(settings.electionTimeoutMs(), tickedMs);
        this.silenceTimeout = new SilenceTimeout(settings.electionTimeoutMs());
        this.requests = new BrokerRequests(
                settings, this::find, to -> relayFor(to, nowAfterPauseCheckMs()), this::nowAfterPauseCheckMs);
    }

    LinkSettings settings() {
        return settings;
    }

    Announcements announcements() {
        return announcements;
    }

    Relay relay() {
        return relay;
    }

    BrokerRequests requests() {
        return requests;
    }

    LinkBudget outgoingBudget() {
        return outgoingBudget;
    }

    /** The window for a new session. */
    long windowBytes() {
        return ReceiveWindow.size(incomingBudget, ids(Peer::isKnown).size());
    }

    private List<Frame.InSync> allAnnouncementsOf(BrokerId origin) {
        Peer peer = find(origin);
        return peer == null ? List.of() : peer.allAnnouncements();
    }

    long nowMs() {
        return clock.getAsLong();
    }

    /**
     * The current time. If the last tick was too long ago, all links first learn that this broker itself was paused.
     */
    long nowAfterPauseCheckMs() {
        long now = nowMs();
        if (now - tickedMs > TICK_MS + LATE_MS && !peers.isEmpty()) {
            onLocalPause(now);
        }
        return now;
    }

    private synchronized void onLocalPause(long now) {
        long awakeMs = tickedMs;
        if (now - awakeMs > TICK_MS + LATE_MS) {
            peers.values().forEach(peer -> peer.onLocalPause(awakeMs, now));
            observedSince.onLocalPause(awakeMs, now);
            long timeoutBeforeMs = silenceTimeout.ms(awakeMs);
            silenceTimeout.onLocalPause(now);
            tickedMs = now;
            if (silenceTimeout.ms(now) > timeoutBeforeMs) {
                LOG.info(
                        "this broker gets too little processor time, and waits ms={} for silent brokers while that lasts",
                        silenceTimeout.ms(now));
            }
        }
    }

    /** How long another broker may be silent at present. */
    long silenceTimeoutMs() {
        return silenceTimeout.ms(nowMs());
    }

    long observedSinceMs() {
        return observedSince.sinceMs();
    }

    /** The links' timer has fired. */
    long tick() {
        long now = nowAfterPauseCheckMs();
        ticked(now);
        updateRelays(now);
        requests.expire(peers.values(), now);
        return now;
    }

    private synchronized void ticked(long now) {
        tickedMs = Math.max(tickedMs, now);
    }

    /** The number of links at the last tick. */
    int linkCount() {
        return linkCount;
    }

    private void updateRelays(long now) {
        int linked = 0;
        boolean complete = true;
        for (Peer peer : peers.values()) {
            if (peer.mayHaveLease(now)) {
                linked++;
            } else {
                complete &= !peer.isKnown();
            }
        }
        linkCount = linked;
        if (!complete || linked != completeLinks) {
            // A broker without a lease may already count as dead elsewhere. Passing on its announcements would revive
            // it there.
            Set<BrokerId> connected = ids(peer -> peer.mayHaveLease(now));
            Set<BrokerId> missing = ids(peer -> peer.isKnown() && !peer.isConnected(now));
            relay.update(connected, relayChoice.choose(connected, missing, now));
            completeLinks = missing.isEmpty() && connected.size() == linked && complete ? linked : -1;
        }
    }

    /** Closes the links of silent brokers, and notifies the replicas that depend on those brokers. */
    void checkSilence() {
        long now = nowAfterPauseCheckMs();
        if (now < noneSilentUntilMs) {
            return;
        }
        long halfTimeoutMs = settings.electionTimeoutMs() / 2;
        boolean allHeard = true;
        for (Peer peer : peers.values()) {
            if (peer.checkSilence(now)) {
                LOG.info("link broker-id={} counts as dead: the broker does not answer", peer.id());
                notifyLinkChanged(peer.id());
                notifySilenceListeners(peer);
            }
            allHeard &= peer.wasHeardWithin(halfTimeoutMs, now) || !peer.isKnown();
        }
        noneSilentUntilMs = allHeard ? now + halfTimeoutMs : now;
    }

    void addSilenceListener(BiConsumer<BrokerId, List<TopicIdPartition>> listener) {
        silenceListeners.add(listener);
    }

    void notifySilenceListeners(Peer silent) {
        List<TopicIdPartition> led =
                silent.allAnnouncements().stream().map(Frame.InSync::partition).toList();
        silenceListeners.forEach(listener -> listener.accept(silent.id(), led));
    }

    void fence(BrokerId broker, long incarnation) {
        if (peer(broker).fence(incarnation, nowAfterPauseCheckMs())) {
            LOG.warn(
                    "link broker-id={} closed: incarnation={} is no member of the cluster any more",
                    broker,
                    incarnation);
        }
    }

    CompletableFuture<BrokerId> fencedBy() {
        return fencedBy;
    }

    private Set<BrokerId> ids(Predicate<Peer> which) {
        return peers.values().stream().filter(which).map(Peer::id).collect(Collectors.toSet());
    }

    @Nullable Peer find(BrokerId broker) {
        return peers.get(broker);
    }

    Peer peer(BrokerId broker) {
        Peer known = peers.get(broker);
        return known != null ? known : addPeer(broker);
    }

    private Peer addPeer(BrokerId broker) {
        if (peers.isEmpty()) {
            ticked(nowMs()); // BEFORE a peer makes the slow ticks count as a pause
        }
        Peer peer = peers.computeIfAbsent(
                broker, id -> new Peer(id, settings, silenceTimeout, formerLeaders, leaderIndex, incomingBudget));
        firstPeer.complete(null);
        return peer;
    }

    /** Completes when this broker learns of another one. Until then, it has nobody to watch, and its timers can rest. */
    CompletionStage<Void> firstPeer() {
        return firstPeer;
    }

    Collection<Peer> peers() {
        return peers.values();
    }

    /**
     * How this broker introduces itself.
     *
     * @param window how many bytes the other side may send before some of them are credited
     */
    Frame.Hello hello(long window) {
        return new Frame.Hello(
                settings.clusterId().get(), settings.self(), settings.directory(), settings.incarnation(), window);
    }

    /** Why a connection with this introduction is refused in any case (rule F6); null if it is not. */
    @Nullable Refusal validateHello(Frame.Hello hello) {
        Optional<String> ours = settings.clusterId().get();
        if (ours.isPresent()
                && hello.clusterId().isPresent()
                && !hello.clusterId().equals(ours)) {
            return new Refusal(
                    "broker-id=" + hello.broker() + " belongs to cluster-id="
                            + hello.clusterId().get() + ", this broker belongs to cluster-id=" + ours.get(),
                    true);
        }
        if (hello.broker().equals(settings.self())) {
            return new Refusal(
                    "broker-id=" + hello.broker() + " is also the id of this broker: two brokers have the same id",
                    true);
        }
        return null;
    }

    RaftLink join(TopicIdPartition partition, RaftMember member) {
        RaftEndpoint endpoint = new RaftEndpoint(this, partition, member);
        RaftEndpoint previous = endpoints.put(partition, endpoint);
        if (previous != null) {
            previous.detach();
        }
        // The replica has not seen the earlier announcements.
        long now = nowAfterPauseCheckMs();
        for (LeaderIndex.Source source : leaderIndex.sourcesOf(partition)) {
            if (source.isRelayed()) {
                continue;
            }
            Peer peer = peer(source.via());
            Optional<UUID> directory = peer.directory();
            Optional<Frame.InSync> led = peer.announcement(partition, now);
            if (directory.isPresent() && led.isPresent()) {
                endpoint.onAnnounced(
                        new ReplicaId(peer.id(), directory.get()), led.get().epoch());
            }
        }
        return endpoint;
    }

    void leave(TopicIdPartition partition, RaftEndpoint endpoint) {
        endpoints.remove(partition, endpoint);
    }

    /** Returns whether the message was queued. */
    boolean send(TopicIdPartition partition, Message message, ByteBuffer records) {
        Peer peer = find(message.to().broker());
        return peer != null
                && peer.send(
                        FrameCodec.encode(new Frame.RaftMessage(partition, message, records.remaining())), records);
    }

    /**
     * The leader of a partition: this broker, one at the other end of a link, or one whose announcements are passed on
     * because there is no link to it. Empty if the leader's lease has ended, so that clients that have just given up on
     * it are not sent there again.
     */
    Optional<ReplicationLinks.AnnouncedLeader> leader(TopicIdPartition partition, long nowMs) {
        Optional<ReplicationLinks.AnnouncedLeader> newest =
                Optional.ofNullable(announcements.announcement(partition)).map(led -> toLeader(settings.self(), led));
        for (LeaderIndex.Source source : leaderIndex.sourcesOf(partition)) {
            newest = newer(newest, announcement(source, partition, nowMs).map(led -> toLeader(source.leader(), led)));
        }
        return newest.filter(led -> !isWithoutLease(led.broker(), nowMs));
    }

    private Optional<Frame.InSync> announcement(LeaderIndex.Source source, TopicIdPartition partition, long nowMs) {
        Peer via = peer(source.via());
        if (!source.isRelayed()) {
            return via.announcement(partition, nowMs);
        }
        return hasNoDirectLink(source.leader(), nowMs)
                ? via.relayedAnnouncement(source.leader(), partition, nowMs)
                : Optional.empty();
    }

    /** The leader of a partition, or its last one, as far as this broker has heard since it started. */
    Optional<ReplicationLinks.AnnouncedLeader> lastLeader(TopicIdPartition partition) {
        Optional<ReplicationLinks.AnnouncedLeader> newest = newer(
                formerLeaders.of(partition),
                Optional.ofNullable(announcements.announcement(partition)).map(led -> toLeader(settings.self(), led)));
        for (LeaderIndex.Source source : leaderIndex.sourcesOf(partition)) {
            Peer peer = peer(source.via());
            newest = newer(newest, peer.lastAnnouncement(partition).map(led -> toLeader(peer.id(), led)));
        }
        return newest;
    }

    void forget(Uuid topic) {
        formerLeaders.forget(topic);
    }

    private boolean isWithoutLease(BrokerId broker, long nowMs) {
        Peer peer = find(broker);
        return peer != null && peer.isWithoutLease(nowMs);
    }

    private static ReplicationLinks.AnnouncedLeader toLeader(BrokerId broker, Frame.InSync announced) {
        return new ReplicationLinks.AnnouncedLeader(broker, announced.epoch(), announced.brokers());
    }

    private static Optional<ReplicationLinks.AnnouncedLeader> newer(
            Optional<ReplicationLinks.AnnouncedLeader> one, Optional<ReplicationLinks.AnnouncedLeader> other) {
        boolean otherIsNewer = other.isPresent()
                && (one.isEmpty() || one.get().epoch() < other.get().epoch());
        return otherIsNewer ? other : one;
    }

    /** Whether this is another broker, and there is no link to it. */
    private boolean hasNoDirectLink(BrokerId broker, long nowMs) {
        Peer peer = find(broker);
        return !broker.equals(settings.self()) && (peer == null || !peer.isConnected(nowMs));
    }

    /** Whether there is a link to a broker, or to one that has a link to it. */
    boolean isReachable(BrokerId broker, long nowMs) {
        return !hasNoDirectLink(broker, nowMs) || relayFor(broker, nowMs) != null;
    }

    Set<BrokerId> relaysFor(BrokerId broker, long nowMs) {
        return hasNoDirectLink(broker, nowMs)
                ? ids(peer -> peer.relayedBrokers(nowMs).contains(broker))
                : Set.of();
    }

    /** A broker with a link to this one, and to another one that has none. Null if there is no such broker. */
    private @Nullable Peer relayFor(BrokerId broker, long nowMs) {
        return peers.values().stream()
                .filter(peer -> peer.relayedBrokers(nowMs).contains(broker))
                .findAny()
                .orElse(null);
    }

    /** A session with a broker has begun with this list. */
    void onSessionOpened(Peer peer, UUID directory, List<Frame.InSync> led) {
        ReplicaId leader = new ReplicaId(peer.id(), directory);
        led.forEach(partition -> onAnnounced(leader, partition.partition(), partition.epoch()));
        relay.onLeaderList(peer.id());
        notifyLinkChanged(peer.id());
    }

    void onAnnounced(ReplicaId leader, TopicIdPartition partition, int epoch) {
        RaftEndpoint endpoint = endpoints.get(partition);
        if (endpoint != null) {
            endpoint.onAnnounced(leader, epoch);
        }
        notifyLeaderListeners(partition);
    }

    void addLeaderListener(Consumer<TopicIdPartition> listener) {
        leaderListeners.add(listener);
    }

    /** A leader has announced itself, here or on a link (rule X17). */
    void notifyLeaderListeners(TopicIdPartition partition) {
        for (Consumer<TopicIdPartition> listener : leaderListeners) {
            try {
                listener.accept(partition);
            } catch (RuntimeException e) {
                LOG.error("partition=" + partition + ": a listener for leaders has failed", e);
            }
        }
    }

    /** A broker no longer leads a partition. */
    void onWithdrawn(TopicIdPartition partition) {
        RaftEndpoint endpoint = endpoints.get(partition);
        if (endpoint != null) {
            endpoint.linkChanged();
        }
    }

    void onRaftMessage(Frame.RaftMessage raft, ByteBuffer records, LinkSession session) {
        session.hold(Frame.RaftMessage.heldBytes(raft.recordsBytes()));
        RaftEndpoint endpoint = endpoints.get(raft.partition());
        if (endpoint == null) {
            session.release(Frame.RaftMessage.heldBytes(raft.recordsBytes()));
        } else {
            endpoint.onRaftMessage(raft, records, session);
        }
    }

    /** Whether the disk of any replica hangs. All replicas of a broker share one disk. */
    boolean diskHangs() {
        return !hungEndpoints.isEmpty();
    }

    void reportDisk(RaftEndpoint endpoint, boolean hangs) {
        boolean first = hangs && hungEndpoints.isEmpty();
        boolean changed = hangs ? hungEndpoints.add(endpoint) : hungEndpoints.remove(endpoint);
        if (first) {
            LOG.warn("the disk does not answer. Until it does, this broker leads only partitions that no other"
                    + " broker can lead");
            endpoints.values().stream().filter(RaftEndpoint::isLeader).forEach(RaftEndpoint::linkChanged);
        } else if (changed && hungEndpoints.isEmpty()) {
            LOG.info("the disk answers again");
            endpoints.values().forEach(RaftEndpoint::linkChanged);
        }
    }

    /** Notifies the replicas that depend on a broker. */
    void notifyLinkChanged(BrokerId broker) {
        for (RaftEndpoint endpoint : endpoints.values()) {
            if (endpoint.watches(broker)) {
                endpoint.linkChanged();
            }
        }
    }

    /** The same, but only for replicas that lead, because only they have leases. */
    void notifyLeaders(BrokerId broker) {
        for (RaftEndpoint endpoint : endpoints.values()) {
            if (endpoint.isLeader() && endpoint.watches(broker)) {
                endpoint.linkChanged();
            }
        }
    }
}
