package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.LinkWatch;
import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.consensus.ObservedSince;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.Settings;
import barnabas.consensus.SilenceTimeout;
import barnabas.consensus.StepContext;
import barnabas.model.BrokerId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * A simulated broker with a clock, links and one replica. This class simulates the process, with pauses, timers, pings
 * and announcements. {@link Driver} carries out what the replica decides.
 */
final class Node implements Links {
    static final String PARTITION = "partition";
    private static final long BEAT_MS = 100;
    private static final long LATE_MS = 200;
    private static final long PROBE_MS = 300;
    private static final long IMPOSTOR = -1;

    final int id;
    final World world;
    final Flaw flaw;
    private final ReplicaSet replicaSet;
    private final LinkWatch<String>[] watches;
    /** By peer, the incarnation of the last session. */
    private final long[] peerIncarnations;

    private final Deque<Runnable> whilePaused = new ArrayDeque<>();
    private final Deque<Runnable> whileStuck = new ArrayDeque<>();
    private Disk disk;
    private Driver driver;
    private boolean up;
    private boolean paused;
    private long pausedSinceMs;
    private boolean stuck;
    private boolean diskHangs;
    private long incarnation;
    private long clockAheadMs;
    private long lastBeatMs;
    private ObservedSince uptime;
    private SilenceTimeout silenceTimeout = new SilenceTimeout(Settings.DEFAULT.electionTimeoutMs());
    private int announced = NO_EPOCH;
    private long seen;

    @SuppressWarnings({"unchecked", "rawtypes"})
    Node(int id, World world, ReplicaSet replicaSet, Disk disk, Flaw flaw) {
        this.id = id;
        this.world = world;
        this.replicaSet = replicaSet;
        this.disk = disk;
        this.flaw = flaw;
        this.clockAheadMs = world.between(0, 100_000);
        this.watches = new LinkWatch[replicaSet.size()];
        this.peerIncarnations = new long[replicaSet.size()];
        this.uptime = new ObservedSince(Settings.DEFAULT.electionTimeoutMs(), clockMs());
    }

    void start() {
        up = true;
        paused = false;
        stuck = false;
        incarnation++;
        announced = NO_EPOCH;
        whilePaused.clear();
        whileStuck.clear();
        silenceTimeout = new SilenceTimeout(Settings.DEFAULT.electionTimeoutMs());
        for (int i = 0; i < watches.length; i++) {
            watches[i] = new LinkWatch<>(silenceTimeout);
        }
        lastBeatMs = clockMs();
        uptime = new ObservedSince(Settings.DEFAULT.electionTimeoutMs(), lastBeatMs);
        seen = -1;
        openReplica();
        replicaSet.network().started(id);
        beat(incarnation);
        ping(incarnation);
    }

    /** Opens the replica from the disk, at the start or after it has resigned. */
    void openReplica() {
        diskHangs = false;
        driver = new Driver(this, replicaSet, disk);
        driver.input(new Input.Target(replicaSet.target(), java.util.Set.of()));
        if (disk.tombstonesBelow > 0) {
            driver.input(new Input.TombstonesRemoved(disk.tombstonesBelow));
        }
        replicaSet.mirror().ifPresent(mirror -> driver.input(mirror.controller().eraAtOpening(this)));
    }

    void kill(boolean powerCut, boolean missed) {
        up = false;
        incarnation++;
        driver.gone();
        driver = null;
        announced = NO_EPOCH;
        if (powerCut) {
            disk.powerCut(world, replicaSet.acksWhenFlushed());
            if (flaw == Flaw.TRUSTS_UNCLEAN_DISK) {
                disk.soundAgain();
            }
        } else {
            disk.killed(world);
        }
        replicaSet.network().ended(id, !powerCut, missed);
    }

    long clockMs() {
        return world.nowMs() + clockAheadMs;
    }

    void stepClock(long byMs) {
        clockAheadMs += byMs;
    }

    /** Runs something in this process. While the process is paused, it waits. */
    void process(Runnable what) {
        if (!up) {
            return;
        }
        if (paused) {
            whilePaused.add(what);
            return;
        }
        noticeOwnPause();
        what.run();
    }

    void later(long delayMs, Runnable what) {
        long of = incarnation;
        world.after(delayMs, () -> {
            if (incarnation == of) {
                process(what);
            }
        });
    }

    void processFrom(int peer, long session, Runnable what) {
        process(() -> {
            if (!replicaSet.network().current(id, peer, session)) {
                return;
            }
            if (watches[peer].onReceived(clockMs())) {
                what.run();
            } else {
                replicaSet.network().reset(id, peer);
            }
        });
    }

    void toReplica(Runnable what) {
        if (driver != null) {
            what.run();
        }
    }

    /** Runs something on the disk. While the disk hangs, it waits. */
    void onDisk(Runnable what) {
        if (stuck) {
            whileStuck.add(what);
        } else {
            what.run();
        }
    }

    void reportDisk(boolean hangs) {
        diskHangs = hangs;
    }

    /** Rule T4: after its own pause, a broker gives the others more time. */
    private void noticeOwnPause() {
        long now = clockMs();
        if (now - lastBeatMs > BEAT_MS + LATE_MS) {
            for (LinkWatch<String> watch : watches) {
                watch.onLocalPause(lastBeatMs, now);
            }
            uptime.onLocalPause(lastBeatMs, now);
            silenceTimeout.onLocalPause(now);
            lastBeatMs = now;
        }
    }

    /** The timer of the broker. It checks the links, and notifies the replica if they have changed. */
    private void beat(long of) {
        if (incarnation != of) {
            return;
        }
        process(() -> {
            lastBeatMs = clockMs();
            long sees = 0;
            for (int peer = 0; peer < watches.length; peer++) {
                if (flaw == Flaw.DOUBT_MEANS_DEAD && !watches[peer].receivedWithin(PROBE_MS, clockMs())) {
                    watches[peer].markDead();
                }
                sees = sees * 31
                        + (isAlive(new BrokerId(peer)) ? 1 : 0)
                        + 7L * (watches[peer].announcedEpoch(PARTITION) + 2)
                        + 1001L * watches[peer].session();
            }
            if (sees != seen) {
                seen = sees;
                toReplica(() -> driver.input(new Input.Tick()));
            }
        });
        world.after(BEAT_MS, () -> beat(of));
    }

    private void ping(long of) {
        if (incarnation != of) {
            return;
        }
        process(() -> {
            for (int peer = 0; peer < watches.length; peer++) {
                if (peer != id) {
                    ping(peer);
                }
            }
        });
        world.after(200, () -> ping(of));
    }

    private void ping(int peer) {
        long sentMs = clockMs();
        long session = watches[peer].session();
        replicaSet
                .network()
                .say(
                        id,
                        peer,
                        () -> replicaSet.network().say(peer, id, () -> {
                            long counts = flaw == Flaw.LEASE_FROM_ECHO ? clockMs() : sentMs;
                            watches[peer].onEcho(session, counts);
                        }));
    }

    /** Rule F6. */
    boolean admits(int peer, long ofIncarnation) {
        return peerIncarnations[peer] == ofIncarnation
                || watches[peer].admitsAnotherProcess(clockMs())
                || flaw == Flaw.ADMITS_A_SECOND_PROCESS;
    }

    /** A new process claims the id of a broker. It leads nothing, and says nothing more. */
    void meetImpostorOf(int peer) {
        process(() -> {
            if (admits(peer, IMPOSTOR)) {
                replicaSet.network().reset(id, peer);
                peerIncarnations[peer] = IMPOSTOR;
                watches[peer].onSessionOpened(clockMs());
                watches[peer].onLeaderList(Map.of());
                toReplica(() -> driver.input(new Input.Tick()));
            }
        });
    }

    void opened(int peer, long session) {
        peerIncarnations[peer] = replicaSet.node(peer).incarnation();
        watches[peer].onSessionOpened(clockMs());
        Map<String, Integer> led = new HashMap<>();
        if (announced != NO_EPOCH) {
            led.put(PARTITION, announced);
        }
        ReplicaId self = disk.self;
        replicaSet.network().say(id, peer, () -> replicaSet.node(peer).listed(id, self, led));
        ping(peer);
        toReplica(() -> driver.input(new Input.Tick()));
    }

    private void listed(int peer, ReplicaId leader, Map<String, Integer> led) {
        watches[peer].onLeaderList(led);
        tellOfLeader(peer, leader);
    }

    private void tellOfLeader(int peer, ReplicaId leader) {
        int epoch = watches[peer].announcedEpoch(PARTITION);
        if (epoch == NO_EPOCH) {
            toReplica(() -> driver.input(new Input.Tick()));
        } else {
            toReplica(() -> driver.input(new Input.LeaderAnnounced(leader, epoch)));
        }
    }

    /** Announces or withdraws the leadership on all links. */
    void announce(int epoch, boolean leads) {
        if (!leads && announced > epoch) {
            return;
        }
        announced = leads ? epoch : NO_EPOCH;
        ReplicaId self = disk.self;
        for (int i = 0; i < watches.length; i++) {
            int peer = i;
            if (peer != id) {
                replicaSet.network().say(id, peer, () -> {
                    Node other = replicaSet.node(peer);
                    if (leads) {
                        other.watches[id].onAnnounced(PARTITION, epoch);
                    } else {
                        other.watches[id].onWithdrawn(PARTITION, epoch);
                    }
                    other.tellOfLeader(id, self);
                });
            }
        }
    }

    /** Withdraws the announcement of a replica that has stopped (rule T1). */
    void disown() {
        if (announced != NO_EPOCH) {
            announce(announced, false);
            toReplica(() -> driver.input(new Input.Tick()));
        }
    }

    void refusedBy(int peer) {
        process(() -> {
            watches[peer].markDead();
            toReplica(() -> driver.input(new Input.Tick()));
        });
    }

    void linkReset(int peer) {
        if (flaw == Flaw.RESET_MEANS_DEAD) {
            refusedBy(peer);
        }
    }

    void receive(int peer, Message message) {
        long session = watches[peer].session();
        toReplica(() -> driver.input(new Input.Received(message, session)));
    }

    void pause() {
        paused = up;
        pausedSinceMs = world.nowMs();
    }

    void resume() {
        if (paused) {
            paused = false;
            if (flaw == Flaw.FORGETS_SUSPENDED_TIME) {
                clockAheadMs -= world.nowMs() - pausedSinceMs;
            }
            noticeOwnPause();
            Runnable next = whilePaused.poll();
            while (next != null && up && !paused) {
                next.run();
                next = whilePaused.poll();
            }
        }
    }

    void stick() {
        if (up && !stuck) {
            stuck = true;
        }
    }

    void unstick() {
        stuck = false;
        Runnable next = whileStuck.poll();
        while (next != null && !stuck && driver != null) {
            next.run();
            next = whileStuck.poll();
        }
    }

    /** Replaces the broker's disk by an empty one. */
    void newDisk(Disk empty) {
        disk = empty;
    }

    StepContext context() {
        return new StepContext(clockMs(), world.number(), this, 0);
    }

    boolean up() {
        return up;
    }

    boolean paused() {
        return paused;
    }

    boolean stuck() {
        return stuck;
    }

    long incarnation() {
        return incarnation;
    }

    Disk disk() {
        return disk;
    }

    Driver driver() {
        return driver;
    }

    @Override
    public boolean isAlive(BrokerId broker) {
        return broker.value() == id || watches[broker.value()].isAlive(clockMs());
    }

    @Override
    public long session(BrokerId broker) {
        return watches[broker.value()].session();
    }

    @Override
    public long echoedMs(BrokerId broker) {
        return watches[broker.value()].echoedMs();
    }

    @Override
    public int announcedEpoch(BrokerId broker) {
        return watches[broker.value()].announcedEpoch(PARTITION);
    }

    @Override
    public int ownAnnouncedEpoch() {
        return announced;
    }

    @Override
    public boolean diskHangs() {
        return diskHangs;
    }

    @Override
    public long silenceTimeoutMs() {
        return silenceTimeout.ms(clockMs());
    }

    @Override
    public long observedSinceMs() {
        return uptime.sinceMs();
    }
}
