package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.queue.QueueLimits;
import barnabas.queue.QueueSettings;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.SavedRecords;
import barnabas.queue.Span;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * One history: producers and consumers work under faults, then the lag must reach 0, and at last the brokers must give
 * back all that the group has used. The same seed always gives the same simulation.
 */
final class Simulation {
    static final String GROUP = "workers";
    static final String TOPIC = "jobs";
    static final Uuid TOPIC_ID = new Uuid(1, 1);

    private static final boolean TRACES = Boolean.getBoolean("simulation.trace");
    private static final long WALL_MS = 1_700_000_000_000L;
    private static final int BROKERS = 3;
    private static final int PARTITIONS = 2;
    private static final long FAULTS_MS = 10_000;
    private static final long DELAY_MS_MAX = 3000;
    private static final long RECOVERS_MS = 10_000;

    /** An unused share partition is dropped after five minutes (rule Q21). */
    private static final long IDLE_MS = 310_000;

    final World world;
    final Network network;
    final QueueLimits limits;
    final StoreModel store;
    final Coordinator coordinator;
    final List<Broker> brokers = new ArrayList<>();
    final List<Partition> partitions = new ArrayList<>();
    final List<Member> members = new ArrayList<>();

    /** The part of the records that consumers do not accept. */
    final double failureRate;

    final long workMsMax;

    private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
    private final int memberCount;
    private final int keys;
    private QueueSettings settings;
    private int sessionsMax;
    private long numbers;
    private boolean isOver;

    private Simulation(long seed) {
        this.world = new World(seed);
        this.network = new Network(world);
        this.limits = world.chance(0.15) ? QueueLimits.DEFAULT : tinyLimits();
        this.settings = anySettings(null);
        this.failureRate = world.chance(0.5) ? 0.2 : 0.6;
        this.workMsMax = world.chance(0.5) ? 10 : 150;
        this.memberCount = (int) world.between(1, 4);
        this.sessionsMax = world.chance(0.2) ? 2 : Integer.MAX_VALUE;
        this.keys = (int) world.between(1, 12);
        this.store = new StoreModel(this);
        this.coordinator = new Coordinator(this, PARTITIONS);
        for (int number = 0; number < BROKERS; number++) {
            brokers.add(new Broker(this, number));
        }
        for (int number = 0; number < PARTITIONS; number++) {
            partitions.add(new Partition(this, new TopicIdPartition(TOPIC_ID, number)));
        }
    }

    /** Returns how often each situation has occurred. */
    static Map<Situation, Long> play(long seed) {
        Simulation simulation = new Simulation(seed);
        simulation.run();
        return simulation.counts;
    }

    private void run() {
        trace(limits, settings);
        coordinator.takeOver();
        partitions.forEach(Partition::elect);
        // At the end of a quiet log, a leader has nothing to save.
        partitions.forEach(
                partition -> produce(partition, world.chance(0.6) ? FAULTS_MS : world.between(500, FAULTS_MS / 2)));
        startMembers();
        new Faults(this).begin();
        poll();
        runFor(FAULTS_MS);
        heal();
        // The last late message, and the last due time.
        runFor(Math.max(Network.LATE_MS_MAX, DELAY_MS_MAX));
        runFor(RECOVERS_MS);
        partitions.forEach(this::checkLag);
        isOver = true;
        stopMembers();
        runFor(IDLE_MS);
        brokers.forEach(Broker::checkEmpty);
    }

    private void runFor(long ms) {
        long untilMs = world.nowMs() + ms;
        while (world.step(untilMs)) {
            // the events do everything
        }
    }

    private void poll() {
        coordinator.tick();
        brokers.forEach(Broker::checkWaits);
        members.forEach(Member::act);
        if (!isOver && !network.isFaulty()) {
            partitions.forEach(this::discardAtTheLimit);
        }
        if (!isOver) {
            world.after(WaitCheck.INTERVAL_MS, this::poll);
        }
    }

    /** A partition that is full of failed records waits for an operator (rule Q42). */
    private void discardAtTheLimit(Partition partition) {
        ShareState state = store.states().get(partition.key);
        if (state != null && SavedRecords.of(state).failed().size() >= limits.failedRangesMax()) {
            partition.leader().sendBack(partition.key, new RedeliveryRequest.Failed(Integer.MAX_VALUE, true));
        }
    }

    private void heal() {
        network.heal();
        sessionsMax = Integer.MAX_VALUE;
        brokers.forEach(broker -> broker.setClock(0, true));
        for (Partition partition : partitions) {
            partition.log.endTransaction(world.chance(0.5), wallMs());
            partition.changed();
        }
        startMembers();
    }

    /** The save that says so was compared with the model, so each record has ended for a reason (QI2). */
    private void checkLag(Partition partition) {
        ShareState state = store.states().get(partition.key);
        require(
                state != null && state.unfinished() == 0 && state.startOffset() == partition.log.end(),
                "QI8: the lag does not reach 0",
                partition,
                partition.log.end(),
                String.valueOf(state),
                String.valueOf(partition.leader().status(partition)));
    }

    private void produce(Partition partition, long untilMs) {
        if (world.nowMs() >= untilMs) {
            return;
        }
        if (world.chance(0.15)) {
            partition.log.endTransaction(world.chance(0.5), wallMs());
        } else {
            for (DataLog.Slot slot : partition.log.append((int) world.between(1, 6), wallMs(), world.chance(0.15))) {
                slot.key = world.chance(0.1) ? Span.NO_KEY : world.between(1, keys);
                // Some are due already, and some at the same time.
                slot.dueMs =
                        world.chance(0.6) ? Span.NO_TIME : (wallMs() + world.between(-1000, DELAY_MS_MAX)) / 50 * 50;
            }
        }
        partition.changed();
        world.after(
                world.chance(0.05) ? world.between(500, 2000) : world.between(0, 200),
                () -> produce(partition, untilMs));
    }

    void startMembers() {
        while (members.size() < memberCount && !isOver) {
            Member member = new Member(this);
            members.add(member);
            member.heartbeat();
        }
    }

    void stopMembers() {
        members.forEach(member -> member.stop(true));
        members.clear();
    }

    private QueueLimits tinyLimits() {
        int open = (int) world.between(3, 30);
        return new QueueLimits(
                open,
                (int) world.between(1, open),
                (int) world.between(2, 40),
                (int) world.between(1, 4),
                (int) world.between(2, 16),
                (int) world.between(1, 20),
                (int) world.between(1, 12));
    }

    void changeSettings() {
        settings = anySettings(settings);
        trace("settings", settings);
    }

    /** Most settings stay as they were before. */
    private QueueSettings anySettings(@Nullable QueueSettings before) {
        QueueSettings other = new QueueSettings(
                world.chance(0.6) ? new QueueSettings.Start.Earliest() : new QueueSettings.Start.Latest(),
                world.chance(0.5),
                world.between(200, 2000),
                (int) world.between(2, 5),
                (int) world.between(2, 40),
                world.chance(0.9),
                world.chance(0.5),
                world.chance(0.5) ? 0 : world.between(10, 400),
                world.between(100, 1500),
                world.chance(0.8) ? 0 : world.between(10, 1000),
                world.chance(0.6),
                world.chance(0.7) ? "dlq.jobs" : null,
                false,
                world.chance(0.8));
        Supplier<QueueSettings> either = () -> before == null || world.chance(0.3) ? other : before;
        return new QueueSettings(
                either.get().start(),
                either.get().readCommitted(),
                either.get().lockMs(),
                either.get().deliveryLimit(),
                either.get().locksMax(),
                either.get().allowsRenewals(),
                either.get().keyOrder(),
                either.get().backoffMs(),
                either.get().backoffMaxMs(),
                either.get().delayMs(),
                either.get().delayHeaders(),
                either.get().deadLetterTopic(),
                false,
                other.keepsFailed() || (before != null && before.keepsFailed()));
    }

    QueueSettings settings() {
        return settings;
    }

    int sessionsMax() {
        return sessionsMax;
    }

    long wallMs() {
        return WALL_MS + world.nowMs();
    }

    long nextNumber() {
        return ++numbers;
    }

    Partition partition(TopicIdPartition key) {
        return partitions.get(key.partition());
    }

    void count(Situation situation) {
        counts.merge(situation, 1L, Long::sum);
    }

    void countIf(boolean occurs, Situation situation) {
        if (occurs) {
            count(situation);
        }
    }

    void trace(Object where, Object what) {
        if (TRACES) {
            System.out.println(
                    world.nowMs() + " " + where + " " + what.toString().replaceAll("\\w+=\\[](, )?", ""));
        }
    }
}
