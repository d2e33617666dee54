package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;
import static java.util.Objects.requireNonNull;

import barnabas.group.ShareStateRequest;
import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import barnabas.queue.DeadRecord;
import barnabas.queue.Deliveries;
import barnabas.queue.LogState;
import barnabas.queue.Now;
import barnabas.queue.QueueHost;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStatus;
import barnabas.queue.QueueStep;
import barnabas.queue.Read;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.Scan;
import barnabas.queue.SessionEnd;
import barnabas.queue.SharePartitionRef;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Runs the real {@link Deliveries} as {@code GroupDriver} does, and shows each event and step to the model. */
final class Broker implements QueueHost {
    /** More steps within a tenth of a second are a loop. */
    private static final int STEPS_MAX = 2500;

    private static final int TICKS_MAX = 60;

    private final Simulation simulation;
    private final World world;
    private final int number;
    private final Map<Long, Consumer<ShareResponse>> replies = new HashMap<>();
    private final Map<TopicIdPartition, WaitCheck> waits = new LinkedHashMap<>();
    private final Set<TopicIdPartition> watched = new HashSet<>();

    /** The results that were there at once. */
    private final List<Runnable> results = new ArrayList<>();

    private Deliveries deliveries;
    private BrokerModel model;
    private QueueSettings settings;
    private Now now;
    private int starts;
    private long timerMs = Now.NEVER;
    private long tickets;
    private int sessions;
    private long memoryBytes;
    private long memoryBytesMax = Long.MAX_VALUE;
    private long stalledUntilMs;
    private long clockErrorMs;
    private boolean isClockTrusted = true;
    private long countedFromMs;
    private int steps;
    private int ticks;

    Broker(Simulation simulation, int number) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.number = number;
        this.settings = simulation.settings();
        this.now = clock();
        this.deliveries = new Deliveries(this, simulation.limits, settings, now);
        this.model = new BrokerModel(simulation, this);
    }

    /** The time of the present step. */
    Now now() {
        return now;
    }

    Now clock() {
        return new Now(world.nowMs(), simulation.wallMs() + clockErrorMs, isClockTrusted);
    }

    QueueSettings settings() {
        return settings;
    }

    /** Changes when the broker restarts, which ends its connections. */
    int starts() {
        return starts;
    }

    boolean hasAllMemory() {
        return memoryBytesMax == Long.MAX_VALUE;
    }

    @Nullable QueueStatus status(Partition partition) {
        tell(same -> {});
        return deliveries.status(Set.of(partition.key)).get(partition.key);
    }

    /** Of an open share partition. */
    long startOffset(TopicIdPartition key) {
        QueueStatus status = deliveries.status(Set.of(key)).get(key);
        return status == null ? 0 : status.records().startOffset();
    }

    // The host

    @Override
    public LogState log(TopicIdPartition key) {
        LogState state = simulation.partition(key).stateAt(this);
        if (state.error() == Errors.NONE) {
            watched.add(key);
        }
        return state;
    }

    @Override
    public boolean tryOpenSession() {
        boolean hasRoom = sessions < simulation.sessionsMax();
        sessions += hasRoom ? 1 : 0;
        return hasRoom;
    }

    @Override
    public void sessionClosed() {
        sessions--;
    }

    @Override
    public boolean hasMemory() {
        return memoryBytes < memoryBytesMax;
    }

    @Override
    public void memoryChanged(long bytes) {
        memoryBytes += bytes;
        require(memoryBytes >= 0, "QI8: more memory is given back than was taken", this);
    }

    // Events

    long handle(ShareRequest request, Consumer<ShareResponse> reply) {
        long ticket = ++tickets;
        replies.put(ticket, reply);
        run(() -> {
            model.requests.handle(ticket, request);
            deliveries.handle(ticket, request);
        });
        return ticket;
    }

    void stopWaiting(long ticket) {
        run(() -> {
            model.requests.stopWaiting(ticket);
            deliveries.stopWaiting(ticket);
        });
    }

    void cancel(long ticket, String member) {
        run(() -> {
            model.requests.cancel(ticket, member);
            deliveries.cancel(ticket, member);
        });
    }

    void disconnected(long connection) {
        run(() -> {
            model.requests.disconnected(connection);
            deliveries.onDisconnected(connection, SessionEnd.BY_MEMBER);
        });
    }

    void drop(TopicIdPartition key) {
        run(() -> {
            model.drop(key);
            deliveries.drop(Set.of(key));
        });
    }

    void sendBack(TopicIdPartition key, RedeliveryRequest request) {
        long ticket = ++tickets;
        run(() -> {
            model.sendBack(ticket, key, request);
            deliveries.redeliver(ticket, key, request);
        });
    }

    /** Takes the group's present settings. */
    void configure() {
        run(() -> {
            for (ShareModel share : model.all()) {
                QueueStatus status = deliveries
                        .status(Set.of(share.share.topicIdPartition()))
                        .get(share.share.topicIdPartition());
                if (status != null) {
                    share.sawCursor(status.records().cursor());
                }
            }
            settings = simulation.settings();
            model.all().forEach(ShareModel::settingsChanged);
            deliveries.configure(settings);
        });
    }

    /** Only the first change after a look is reported. */
    void logChanged(Partition partition) {
        if (watched.remove(partition.key)) {
            later(world.between(0, 1), () -> run(() -> deliveries.onLogChanged(partition.key)));
        }
    }

    /** For events that the model need not know. */
    void tell(Consumer<Deliveries> event) {
        run(() -> event.accept(deliveries));
    }

    // Faults

    void restart() {
        starts++;
        replies.clear();
        waits.clear();
        watched.clear();
        sessions = 0;
        memoryBytes = 0;
        timerMs = Now.NEVER;
        settings = simulation.settings();
        deliveries = new Deliveries(this, simulation.limits, settings, clock());
        model = new BrokerModel(simulation, this);
        simulation.partitions.forEach(partition -> partition.restarted(this));
    }

    /** Its requests to the coordinator arrive only after this time. */
    void stallLink(long forMs) {
        stalledUntilMs = world.nowMs() + forMs;
    }

    void setClock(long errorMs, boolean trusted) {
        clockErrorMs = errorMs;
        isClockTrusted = trusted;
        simulation.partitions.forEach(partition -> waitsOf(partition.key).excuse());
    }

    void limitMemory(long bytes) {
        memoryBytesMax = bytes;
        simulation.partitions.forEach(partition -> waitsOf(partition.key).excuse());
    }

    // Checks

    void checkWaits() {
        model.requests.checkDeadlines(world.nowMs());
        simulation.partitions.forEach(partition -> waitsOf(partition.key).look(model));
    }

    void checkEmpty() {
        require(model.isIdle(), "QI8: a request has no response", this);
        require(
                deliveries.isEmpty() && sessions == 0 && memoryBytes == 0,
                "QI8: an unused group keeps something",
                this,
                sessions,
                memoryBytes);
    }

    private WaitCheck waitsOf(TopicIdPartition key) {
        return waits.computeIfAbsent(key, unknown -> new WaitCheck(simulation, this, simulation.partition(key)));
    }

    // Steps

    private void run(Runnable event) {
        now = clock();
        if (now.ms() >= countedFromMs + 100) {
            countedFromMs = now.ms();
            steps = 0;
            ticks = 0;
        }
        model.all().forEach(ShareModel::passTime);
        deliveries.advanceTime(now);
        for (List<Runnable> next = List.of(event); !next.isEmpty(); next = List.copyOf(results)) {
            results.clear();
            next.forEach(Runnable::run);
            carryOut(deliveries.step());
            require(++steps < STEPS_MAX && ticks < TICKS_MAX, "QI8: the leader spins", this, steps, ticks);
        }
        require(sessions == model.requests.sessions(), "Q2: the sessions are miscounted", this);
        long wakeMs = deliveries.nextTimerMs();
        if (wakeMs < timerMs) {
            timerMs = wakeMs;
            later(wakeMs - now.ms(), () -> {
                if (timerMs == wakeMs) {
                    timerMs = Now.NEVER;
                    run(() -> ticks++);
                }
            });
        }
    }

    private void later(long delayMs, Runnable then) {
        int began = starts;
        world.after(delayMs, () -> {
            if (starts == began) {
                then.run();
            }
        });
    }

    private void carryOut(QueueStep step) {
        simulation.trace(this, step);
        model.judge(step);
        step.opens().forEach(this::open);
        step.saves().forEach(this::save);
        step.letters().forEach(this::write);
        step.scans().forEach(this::scan);
        step.reads().forEach(this::read);
        step.responses()
                .forEach(response ->
                        requireNonNull(replies.remove(response.ticket())).accept(response));
    }

    private void open(QueueStep.Open open) {
        ask(
                open.partition(),
                new ShareStateRequest.Open(Simulation.GROUP, open.partition().topicIdPartition(), open.offset()),
                response -> {
                    OpenedShare answer = (OpenedShare) response;
                    model.opened(open.partition(), answer);
                    deliveries.onOpened(open, answer);
                    return answer.state() != null
                            && simulation
                                    .partition(open.partition().topicIdPartition())
                                    .stateAt(this)
                                    .canServe();
                });
    }

    private void save(QueueStep.Save save) {
        ask(
                save.partition(),
                new ShareStateRequest.Save(Simulation.GROUP, save.partition().topicIdPartition(), save.state()),
                result -> {
                    model.saved(save.partition(), (Errors) result);
                    deliveries.onSaved(save, (Errors) result);
                    return result == Errors.NONE;
                });
    }

    /** @param report returns false if the leader may pause now */
    private void ask(SharePartitionRef share, ShareStateRequest request, Predicate<Object> report) {
        WaitCheck wait = waitsOf(share.topicIdPartition());
        wait.workBegins();
        int began = starts;
        simulation.coordinator.call(request, Math.max(0, stalledUntilMs - world.nowMs()), response -> {
            wait.workEnds();
            if (starts == began) {
                simulation.trace(this, response);
                run(() -> {
                    if (!report.test(response)) {
                        wait.excuse();
                    }
                });
            }
        });
    }

    private void write(QueueStep.Letters letters) {
        List<DeadRecord> records = letters.records();
        Partition partition = simulation.partition(letters.partition().topicIdPartition());
        boolean fails = simulation.network.fails() || world.nowMs() < partition.lettersFailUntilMs;
        int count = fails ? world.index(records.size()) : (int) world.between(1, records.size());
        // A write that has failed may be in the topic all the same.
        for (DeadRecord letter : records.subList(0, fails && world.chance(0.5) ? records.size() : count)) {
            simulation.count(Situation.DEAD_LETTER);
            partition.deadLetters.add(letter.offset());
        }
        finish(letters.partition(), () -> {
            for (DeadRecord letter : records.subList(0, count)) {
                model.of(letters.partition()).finishDead(letter);
            }
            deliveries.onLettersWritten(letters, count, fails ? "the topic has no leader" : null);
        });
    }

    private void scan(Scan scan) {
        long limit = reach(scan.partition(), scan.readCommitted(), scan.from());
        Scan.Result result = simulation
                .partition(scan.partition().topicIdPartition())
                .log
                .scan(scan, limit, simulation.network.fails());
        finish(scan.partition(), () -> {
            simulation.trace(this, result);
            deliveries.onScanned(scan, result);
        });
    }

    private void read(Read read) {
        List<Read.Found> found = new ArrayList<>();
        for (Read.Part part : read.parts()) {
            long limit = reach(part.partition(), false, part.ranges().get(0).first());
            found.add(simulation
                    .partition(part.partition().topicIdPartition())
                    .log
                    .read(part.ranges(), limit, simulation.network.fails()));
        }
        finish(read.parts().get(0).partition(), () -> {
            for (int index = 0; index < found.size(); index++) {
                model.of(read.parts().get(index).partition()).read(read.ticket(), found.get(index));
            }
            deliveries.onRead(read, found);
        });
    }

    /** The offset at which a scan or a read ends. */
    private long reach(SharePartitionRef share, boolean readCommitted, long from) {
        Partition partition = simulation.partition(share.topicIdPartition());
        if (!partition.isLedBy(this, share)) {
            return from;
        }
        LogState log = partition.stateAt(this);
        long end = readCommitted ? log.lastStable() : log.latestOffset();
        return simulation.network.isFaulty() && world.chance(0.1) ? Math.min(end, from + world.between(0, 4)) : end;
    }

    /** Reports the result of work on a log: before the next step, or from another thread. */
    private void finish(SharePartitionRef share, Runnable report) {
        WaitCheck wait = waitsOf(share.topicIdPartition());
        wait.workBegins();
        Runnable result = () -> {
            wait.workEnds();
            report.run();
        };
        if (world.chance(0.5)) {
            results.add(result);
        } else {
            later(simulation.network.delayMs(), () -> run(result));
        }
    }

    @Override
    public String toString() {
        return "broker=" + number;
    }
}
