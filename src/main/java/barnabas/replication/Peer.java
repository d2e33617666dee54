package barnabas.replication;

import barnabas.consensus.LinkWatch;
import barnabas.consensus.Links;
import barnabas.consensus.SilenceTimeout;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Another broker, as the links see it: whether it is alive, which partitions it leads, and which connection to it is in
 * use.
 *
 * <p>While there is no session, both brokers dial, so there may be two connections. The broker with the lower id
 * decides: while it is dialing, it refuses the connection of the other one.
 *
 * <p>Times are those of {@link LinkRouter#nowMs}. Thread-safe. It sends messages to actors and never waits for them.
 */
final class Peer {
    /** What {@link Links} says about one broker and one partition, all read at the same moment. */
    record Snapshot(boolean alive, long session, long echoedMs, int announcedEpoch) {
        static final Snapshot NOT_CONNECTED = new Snapshot(false, 0, Links.NEVER, Links.NO_EPOCH);
    }

    /** A broker is seldom more than two members at a time. */
    private static final int FENCED_MAX = 4;

    private final BrokerId id;
    private final boolean selfHasLowerId;
    private final long leaseMs;
    private final LinkWatch<TopicIdPartition> watch;
    /** What the broker leads, by its last announcements. */
    private final AnnouncedPartitions announcements;
    /** What the broker passes on about others. */
    private final RelayedLeaders relayedLeaders;

    private final ReconnectBackoff retry = new ReconnectBackoff();
    private @Nullable InetSocketAddress address;
    private @Nullable UUID directory;
    /** Of the process of the last session. */
    private long incarnation;
    /** The last incarnations that were fenced. */
    private final Deque<Long> fenced = new ArrayDeque<>();
    /** The connection that is to become the session. */
    private @Nullable LinkSession attempt;
    /** The connection of the session. */
    private @Nullable LinkSession current;

    private final AtomicLong dropped = new AtomicLong();
    private final LinkBudget.Account incoming;
    private final RequestBudget requests = new RequestBudget();
    private boolean refused;
    private boolean everConnected;

    /** The broker was removed from the cluster, and is forgotten as soon as it counts as dead. */
    private boolean removed;
    /**
     * The address has changed since the last session. If the new address refuses a connection, that says nothing about
     * the process of that session.
     */
    private boolean addressChanged;
    /** Whether the broker was alive when it was last checked. */
    private boolean alive;

    private ReplicationLinks.Contact contact = new ReplicationLinks.Contact(false, false, 0);

    private final FormerLeaders formerLeaders;

    Peer(
            BrokerId id,
            LinkSettings settings,
            SilenceTimeout silenceTimeout,
            FormerLeaders formerLeaders,
            LeaderIndex index,
            LinkBudget incomingBudget) {
        this.id = id;
        this.announcements = new AnnouncedPartitions(index, id, id);
        this.relayedLeaders = new RelayedLeaders(index, id);
        this.incoming = incomingBudget.newAccount();
        this.formerLeaders = formerLeaders;
        this.selfHasLowerId = settings.self().compareTo(id) < 0;
        this.leaseMs = settings.leaseMs();
        this.watch = new LinkWatch<>(silenceTimeout);
    }

    BrokerId id() {
        return id;
    }

    // For replicas and the rest of the broker.

    synchronized Snapshot snapshot(TopicIdPartition partition, long nowMs) {
        return new Snapshot(watch.isAlive(nowMs), watch.session(), watch.echoedMs(), watch.announcedEpoch(partition));
    }

    /** What the broker announced last about a partition that it led, whether it is alive or not. */
    synchronized Optional<Frame.InSync> lastAnnouncement(TopicIdPartition partition) {
        return Optional.ofNullable(announcements.get(partition));
    }

    /** What the broker announces about a partition that it leads. Empty if the broker is not alive. */
    synchronized Optional<Frame.InSync> announcement(TopicIdPartition partition, long nowMs) {
        return watch.isAlive(nowMs) ? Optional.ofNullable(announcements.get(partition)) : Optional.empty();
    }

    /** Everything that the broker leads. */
    synchronized List<Frame.InSync> allAnnouncements() {
        return List.copyOf(announcements.all());
    }

    /** What the broker passes on about a partition that {@code origin} leads. Empty if the broker is not alive. */
    synchronized Optional<Frame.InSync> relayedAnnouncement(BrokerId origin, TopicIdPartition partition, long nowMs) {
        return watch.isAlive(nowMs)
                ? Optional.ofNullable(relayedLeaders.announcement(origin, partition))
                : Optional.empty();
    }

    /** The brokers whose announcements this one passes on. */
    synchronized Set<BrokerId> relayedBrokers(long nowMs) {
        return watch.isAlive(nowMs) ? relayedLeaders.brokers() : Set.of();
    }

    synchronized Optional<UUID> directory() {
        return Optional.ofNullable(directory);
    }

    /** Empty if there has never been a session. */
    synchronized Optional<ReplicationLinks.Contact> contact(long nowMs) {
        updateContact(nowMs);
        return everConnected ? Optional.of(contact) : Optional.empty();
    }

    /** Empty if there has never been a session. */
    synchronized Optional<ReplicationLinks.Liveness> liveness(long nowMs) {
        return everConnected
                ? Optional.of(
                        new ReplicationLinks.Liveness(incarnation, watch.isAlive(nowMs), refused && !addressChanged))
                : Optional.empty();
    }

    /** Whether there is a session, and something has arrived in it within the election timeout. */
    synchronized boolean isConnected(long nowMs) {
        return current != null && watch.isAlive(nowMs);
    }

    /**
     * Whether the broker has been silent for so long that its leases have ended, but not long enough to count as dead
     * (rule T2).
     */
    synchronized boolean isWithoutLease(long nowMs) {
        return isConnected(nowMs) && !watch.receivedWithin(leaseMs, nowMs);
    }

    /** Whether the broker is connected, and has not been silent for as long as a lease lasts. */
    synchronized boolean mayHaveLease(long nowMs) {
        return current != null && watch.receivedWithin(leaseMs, nowMs);
    }

    synchronized boolean wasHeardWithin(long ms, long nowMs) {
        return watch.receivedWithin(ms, nowMs);
    }

    /** See {@link Links#echoedMs}. */
    synchronized long echoedMs() {
        return watch.echoedMs();
    }

    /** The connection for messages; null if there is no session. */
    synchronized @Nullable LinkSession current() {
        return current;
    }

    /** Sends a message. Drops it and returns false if there is no session, or if too much is queued. */
    boolean send(ByteBuffer frame, ByteBuffer records) {
        LinkSession session = current();
        if (session == null) {
            return false;
        }
        boolean isQueued = session.send(frame, records);
        if (!isQueued) {
            dropped.incrementAndGet();
        }
        return isQueued;
    }

    /** What this broker uses of the budget for incoming messages, in all sessions together. */
    LinkBudget.Account incoming() {
        return incoming;
    }

    /** Limits the requests of this broker that wait for a response, in all sessions together. */
    RequestBudget requests() {
        return requests;
    }

    /** A response was dropped, because too much was queued. */
    void countDropped() {
        dropped.incrementAndGet();
    }

    /** How many messages were dropped since the last call, because too much was queued. */
    long takeDropped() {
        return dropped.getAndSet(0);
    }

    // Connecting.

    /** Whether the broker has an address or has had a session, and has not been forgotten since. */
    synchronized boolean isKnown() {
        return address != null || everConnected;
    }

    /**
     * The broker was removed from the cluster (rule W10). While it is alive, it may have a lease that relies on this
     * broker (rule T4), so nothing changes until then.
     */
    synchronized void forget(long nowMs) {
        removed = true;
        if (!watch.isAlive(nowMs)) {
            clear();
        }
    }

    /** Only the number of the last session remains, because that of the next one must be higher. */
    private void clear() {
        if (attempt != null) {
            attempt.abort();
            attempt = null;
        }
        announcements.replaceAll(List.of());
        relayedLeaders.clear();
        watch.onLeaderList(Map.of());
        watch.markDead();
        address = null;
        directory = null;
        refused = false;
        everConnected = false;
        removed = false;
    }

    synchronized void setAddress(InetSocketAddress to) {
        removed = false;
        if (!to.equals(address)) {
            addressChanged = address != null;
            address = to;
            retry.reset();
        }
    }

    /**
     * Ends the session with this process, and refuses further ones (rule F9). The broker must NOT count as dead at once:
     * it may have a lease that relies on this broker's last echo. It is silent from now on, and rule T4 does the rest.
     *
     * @return whether there was a session with it
     */
    synchronized boolean fence(long ofIncarnation, long nowMs) {
        if (!isFenced(ofIncarnation)) {
            fenced.addLast(ofIncarnation);
        }
        if (fenced.size() > FENCED_MAX) {
            fenced.removeFirst();
        }
        if (attempt != null
                && attempt.hello()
                        .filter(hello -> hello.incarnation() == ofIncarnation)
                        .isPresent()) {
            attempt.abort();
            attempt = null;
        }
        if (current == null || incarnation != ofIncarnation) {
            return false;
        }
        current.abort();
        current = null;
        retry.onLost(nowMs);
        return true;
    }

    synchronized boolean isFenced(long ofIncarnation) {
        return fenced.contains(ofIncarnation);
    }

    /** The address to connect to; null if no attempt is due. */
    synchronized @Nullable InetSocketAddress addressToDial(long nowMs) {
        return current == null && attempt == null && retry.waitMs(nowMs) == 0 ? address : null;
    }

    /** Whether this broker's attempt to connect may continue. */
    synchronized boolean tryBeginDial(LinkSession session) {
        if (current != null || attempt != null) {
            return false;
        }
        attempt = session;
        return true;
    }

    /**
     * The other end of a connection has introduced itself as this broker.
     *
     * @return why the connection is refused; null if it is not
     */
    synchronized @Nullable Refusal onHello(LinkSession session, Frame.Hello hello, long nowMs) {
        if (isFenced(hello.incarnation())) {
            return new Refusal("the process is no member of the cluster any more", false);
        }
        if (isRival(hello, nowMs)) {
            // Without a session, the broker has probably restarted, and its former process counts as dead soon.
            return new Refusal(
                    "incarnation=" + hello.incarnation() + " directory=" + hello.directory()
                            + " is a second process with broker-id=" + id + ": incarnation=" + incarnation
                            + " directory=" + directory + " is alive",
                    current != null);
        }
        if (session.dialed()) {
            return session.equals(attempt) ? null : new Refusal("another connection is in use", false);
        }
        if (attempt != null && attempt.dialed() && selfHasLowerId) {
            return new Refusal("this broker is already connecting to the other one", false);
        }
        if (attempt != null) {
            attempt.abort();
        }
        attempt = session;
        return null;
    }

    /** Whether another process claims the broker's id while that of the last session is alive (rule F6). */
    private boolean isRival(Frame.Hello hello, long nowMs) {
        boolean isSameProcess =
                hello.incarnation() == incarnation && hello.directory().equals(directory);
        return !isSameProcess && !watch.admitsAnotherProcess(nowMs);
    }

    /**
     * Begins a session with the list of everything that the broker leads.
     *
     * @return false if another connection is used
     */
    synchronized boolean open(LinkSession session, Frame.Hello hello, List<Frame.InSync> list, long nowMs) {
        if (!session.equals(attempt)) {
            return false;
        }
        attempt = null;
        if (current != null) {
            current.abort();
        }
        current = session;
        watch.onSessionOpened(nowMs);
        session.onOpened(watch.session());
        Map<TopicIdPartition, Integer> epochs = new HashMap<>();
        announcements.all().forEach(partition -> formerLeaders.record(id, partition));
        announcements.replaceAll(list);
        relayedLeaders.clear();
        list.forEach(partition -> epochs.put(partition.partition(), partition.epoch()));
        watch.onLeaderList(epochs);
        directory = hello.directory();
        incarnation = hello.incarnation();
        refused = false;
        everConnected = true;
        removed = false;
        addressChanged = false;
        retry.onOpened(nowMs);
        updateLiveness(nowMs);
        return true;
    }

    /**
     * A connection has ended.
     *
     * @return whether the broker counts as dead because of that
     */
    synchronized boolean onConnectionEnded(LinkSession session, boolean wasRefused, long nowMs) {
        if (session.equals(current)) {
            current = null;
            retry.onLost(nowMs);
        } else if (session.equals(attempt)) {
            attempt = null;
            retry.onFailed(nowMs);
            if (current == null && session.dialed()) {
                refused = wasRefused;
            }
            if (current == null && wasRefused && !addressChanged) {
                watch.markDead();
            }
        }
        return updateLiveness(nowMs);
    }

    // What arrives.

    /**
     * Something has arrived.
     *
     * @return whether it counts; if not, close the connection
     */
    synchronized boolean onReceived(LinkSession session, long nowMs) {
        if (!session.equals(current) || !watch.onReceived(nowMs)) {
            return false;
        }
        return true;
    }

    synchronized void onAnnounced(LinkSession session, TopicIdPartition partition, int epoch) {
        if (session.equals(current)) {
            watch.onAnnounced(partition, epoch);
            announcements.onLead(partition, epoch);
        }
    }

    synchronized void onRelayed(LinkSession session, Frame.Relayed relayed) {
        if (session.equals(current)) {
            relayedLeaders.onRelayed(relayed);
        }
    }

    synchronized void onRelayEnded(LinkSession session, BrokerId origin) {
        if (session.equals(current)) {
            relayedLeaders.forget(origin);
        }
    }

    synchronized void onWithdrawn(LinkSession session, TopicIdPartition partition, int epoch) {
        if (session.equals(current)) {
            watch.onWithdrawn(partition, epoch);
            Frame.InSync last = announcements.onWithdraw(partition, epoch);
            if (last != null && epoch != RaftEndpoint.ALL_EPOCHS) {
                formerLeaders.record(id, last);
            }
        }
    }

    synchronized void onInSync(LinkSession session, Frame.InSync announced) {
        if (session.equals(current)) {
            announcements.onInSync(announced);
        }
    }

    /**
     * A ping has been echoed.
     *
     * @return whether a lease that had ended because of this link may begin again
     */
    synchronized boolean onEcho(LinkSession session, long sentMs, long nowMs) {
        long before = watch.echoedMs();
        watch.onEcho(session.number(), sentMs);
        return watch.echoedMs() > before && nowMs - before >= leaseMs;
    }

    // Timers.

    /**
     * Akka's membership suspects the broker, so it is contacted at once. If its machine refuses the connection, its
     * process is dead. The suspicion itself proves nothing: the broker may have a lease that relies on this broker's
     * echoes (rule T4).
     */
    synchronized void probe() {
        if (current != null) {
            current.ping();
        } else {
            retry.reset();
        }
    }

    synchronized void onLocalPause(long awakeMs, long nowMs) {
        watch.onLocalPause(awakeMs, nowMs);
    }

    synchronized void ping() {
        if (current != null) {
            current.ping();
        }
    }

    /**
     * Closes the connection of a silent broker.
     *
     * @return whether the broker counts as dead now, and did not at the last check
     */
    synchronized boolean checkSilence(long nowMs) {
        if (current != null && !watch.isAlive(nowMs)) {
            current.abort();
            current = null;
            retry.onLost(nowMs);
        }
        if (removed && !watch.isAlive(nowMs)) {
            clear();
        }
        return updateLiveness(nowMs);
    }

    private boolean updateLiveness(long nowMs) {
        boolean was = alive;
        alive = watch.isAlive(nowMs);
        updateContact(nowMs);
        if (was && !alive) {
            // Others may be candidates by now. So the broker must not revive if this one learns that it was paused.
            watch.markDead();
            return true;
        }
        return false;
    }

    private void updateContact(long nowMs) {
        boolean connected = isConnected(nowMs);
        if (connected != contact.connected() || refused != contact.knownDead()) {
            contact = new ReplicationLinks.Contact(connected, refused, nowMs);
        }
    }
}
