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
    static final String GROUP = "group";
    private static final long BEAT_MS = 100;
    private static final long LATE_MS = 200;
    private static final long PROBE_MS = 300;

    final int id;
    final World world;
    final Flaw flaw;
    private final Group group;
    private final LinkWatch<String>[] watches;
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
    private SilenceTimeout patience = new SilenceTimeout(Settings.DEFAULT.electionTimeoutMs());
    private int announced = NO_EPOCH;
    private long seen;

    @SuppressWarnings({"unchecked", "rawtypes"})
    Node(int id, World world, Group group, Disk disk, Flaw flaw) {
        this.id = id;
        this.world = world;
        this.group = group;
        this.disk = disk;
        this.flaw = flaw;
        this.clockAheadMs = world.between(0, 100_000);
        this.watches = new LinkWatch[group.size()];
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
        patience = new SilenceTimeout(Settings.DEFAULT.electionTimeoutMs());
        for (int i = 0; i < watches.length; i++) {
            watches[i] = new LinkWatch<>(patience);
        }
        lastBeatMs = clockMs();
        uptime = new ObservedSince(Settings.DEFAULT.electionTimeoutMs(), lastBeatMs);
        seen = -1;
        openReplica();
        group.network().started(id);
        beat(incarnation);
        ping(incarnation);
    }

    /** Opens the replica from the disk, at the start or after it has resigned. */
    void openReplica() {
        diskHangs = false;
        driver = new Driver(this, group, disk);
        driver.input(new Input.Target(group.target(), java.util.Set.of()));
    }

    void kill(boolean powerCut, boolean missed) {
        up = false;
        incarnation++;
        driver.gone();
        driver = null;
        announced = NO_EPOCH;
        if (powerCut) {
            disk.powerCut(world, group.acksWhenFlushed());
            if (flaw == Flaw.TRUSTS_UNCLEAN_DISK) {
                disk.soundAgain();
            }
        } else {
            disk.killed(world);
        }
        group.network().ended(id, !powerCut, missed);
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
            if (!group.network().current(id, peer, session)) {
                return;
            }
            if (watches[peer].onReceived(clockMs())) {
                what.run();
            } else {
                group.network().reset(id, peer);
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
            patience.onLocalPause(now);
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
                        + 7L * (watches[peer].announcedEpoch(GROUP) + 2)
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
        group.network().say(id, peer, () -> group.network().say(peer, id, () -> {
            long counts = flaw == Flaw.LEASE_FROM_ECHO ? clockMs() : sentMs;
            watches[peer].onEcho(session, counts);
        }));
    }

    void opened(int peer, long session) {
        watches[peer].onSessionOpened(clockMs());
        Map<String, Integer> led = new HashMap<>();
        if (announced != NO_EPOCH) {
            led.put(GROUP, announced);
        }
        ReplicaId self = disk.self;
        group.network().say(id, peer, () -> group.node(peer).listed(id, self, led));
        ping(peer);
        toReplica(() -> driver.input(new Input.Tick()));
    }

    private void listed(int peer, ReplicaId leader, Map<String, Integer> led) {
        watches[peer].onLeaderList(led);
        tellOfLeader(peer, leader);
    }

    private void tellOfLeader(int peer, ReplicaId leader) {
        int epoch = watches[peer].announcedEpoch(GROUP);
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
                group.network().say(id, peer, () -> {
                    Node other = group.node(peer);
                    if (leads) {
                        other.watches[id].onAnnounced(GROUP, epoch);
                    } else {
                        other.watches[id].onWithdrawn(GROUP, epoch);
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

    StepContext moment() {
        return new StepContext(clockMs(), world.number(), this);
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
        return watches[broker.value()].announcedEpoch(GROUP);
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
        return patience.ms(clockMs());
    }

    @Override
    public long observedSinceMs() {
        return uptime.sinceMs();
    }
}
