package barnabas.simulation;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Input;
import barnabas.consensus.LeaseCondition;
import barnabas.consensus.Membership;
import barnabas.consensus.Message;
import barnabas.consensus.Output;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaLoop;
import barnabas.consensus.StepContext;
import barnabas.model.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of a replica while it is open, on a simulated disk and network. The order is that of
 * {@link ReplicaLoop}, which brokers use, too.
 */
final class Driver implements ReplicaLoop.Host<Driver.Source> {
    private static final int PARKED_MAX = 50;
    private static final int COLD_READ_MS_MAX = 30;
    /** The probability that a new high watermark is recorded on disk. */
    private static final double RECORDS_COMMIT = 0.1;

    /** Where the batches come from that the replica wants written. */
    interface Source {
        Entry entry(Batch batch, Position previous, Output.Persist persist);
    }

    private record Waiting(Request request, long endOffset) {}

    private record Delete(long offset) {}

    private final Node node;
    private final ReplicaSet replicaSet;
    private final World world;
    private final Disk disk;
    private final RaftNode replica;
    private final DriverWrites writes;
    private final ReplicaLoop<Source> loop;
    private final List<Waiting> waiting = new ArrayList<>();
    private final List<Delete> deletes = new ArrayList<>();
    private final Deque<Request> parked = new ArrayDeque<>();
    private boolean gone;
    private boolean contradicted;
    private long wakeAtMs = Output.NO_WAKE;
    private long highWatermark;
    private int firstEpochOfEra;
    private RaftNode.Kind kind = RaftNode.Kind.FOLLOWER;
    /** The lease that readers see. */
    private Optional<LeaseCondition> lease = Optional.empty();

    Driver(Node node, ReplicaSet replicaSet, Disk disk) {
        this.node = node;
        this.replicaSet = replicaSet;
        this.world = node.world;
        this.disk = disk;
        this.replica = replicaSet.rules().open(disk.open(true));
        this.writes = new DriverWrites(node, replicaSet, disk, this);
        this.loop = new ReplicaLoop<>(replica, this, this::own);
        this.highWatermark = 0;
        replicaSet.history().opened(node.id);
    }

    void gone() {
        gone = true;
        waiting.clear();
        parked.clear();
    }

    boolean isGone() {
        return gone;
    }

    void input(Input input) {
        Source source = input instanceof Input.Received received
                ? (batch, previous, persist) -> received(received.message(), batch, previous, persist)
                : this::own;
        input(input, source);
    }

    private void input(Input input, Source batches) {
        if (!gone) {
            loop.input(input, batches);
            retryParked();
        }
    }

    /** A control batch of the leader itself. */
    private Entry own(Batch batch, Position previous, Output.Persist persist) {
        if (batch.control() instanceof Control.Data) {
            throw new AssertionError("node=" + node.id + " writes " + batch + ", which nobody has proposed");
        }
        return made(new Entry(batch, previous, Entry.NOBODY, 0, world.number()));
    }

    /** The batch of a producer, or one of the leader itself in the same step. */
    private Entry proposed(Request request, Batch batch, Position previous, Output.Persist persist) {
        if (!(batch.control() instanceof Control.Data)) {
            return own(batch, previous, persist);
        }
        waiting.add(new Waiting(request, batch.nextOffset()));
        return made(new Entry(batch, previous, request.producer(), request.sequence(), world.number()));
    }

    private Entry made(Entry entry) {
        replicaSet.mirror().ifPresent(mirror -> mirror.requireOwnBatchFits(entry));
        replicaSet.history().made(node.id, entry);
        return entry;
    }

    /** A batch of the leader. */
    private Entry received(Message message, Batch batch, Position previous, Output.Persist persist) {
        if (kind == RaftNode.Kind.LEADER) {
            return own(batch, previous, persist);
        }
        Entry entry = replicaSet.history().copied(node.id, batch, previous, persist.expectedEnd());
        replicaSet
                .tombstones()
                .copied(
                        message,
                        entry,
                        writes.handedOut(),
                        disk,
                        replica.status(context()).starts());
        return entry;
    }

    @Override
    public StepContext context() {
        return node.context();
    }

    @Override
    public void processed(Input input, StepContext context) {
        kind = replica.kind();
        if (input instanceof Input.Era era) {
            firstEpochOfEra = Math.max(firstEpochOfEra, era.firstEpoch());
        }
    }

    @Override
    public void store(Output.Store store) {
        writes.store(store);
    }

    @Override
    public void announce(Output.Leadership leadership) {
        node.announce(leadership.epoch(), leadership.leads());
        if (leadership.leads()) {
            replicaSet.history().elected(node.id, disk.self, leadership.epoch(), logOf(status()));
            replicaSet
                    .mirror()
                    .ifPresent(mirror ->
                            mirror.requireEraKnown(leadership.epoch(), firstEpochOfEra, writes.lastHandedOut()));
            waiting.clear();
        }
    }

    private History.Log logOf(RaftNode.Status status) {
        return new History.Log(writes.handedOut(), status.starts().localStart(), status.logEnd());
    }

    @Override
    public void publish(Output output) {
        lease = replica.leaseCondition();
        if (output.reset() != null && replicaSet.tombstones().areRemoved()) {
            // Only a reset for tombstones sets the high watermark back (rule M7).
            replicaSet.history().opened(node.id);
        }
        if (kind == RaftNode.Kind.LEADER) {
            replicaSet
                    .mirror()
                    .ifPresent(mirror -> mirror.controller().requireVotersOfEra(replica.term(), replica.membership()));
        }
        replicaSet
                .history()
                .exposed(
                        node.id,
                        highWatermark,
                        output.highWatermark(),
                        output.starts().localStart(),
                        disk);
        replicaSet.history().began(node.id, output.starts());
        if (output.highWatermark() > highWatermark && world.chance(RECORDS_COMMIT)) {
            disk.committed(output.highWatermark());
        }
        highWatermark = output.highWatermark();
    }

    @Override
    public void cut(Output.Cut cut) {
        writes.cut(cut);
    }

    @Override
    public void reset(Output.NewLog reset) {
        writes.reset(reset);
    }

    @Override
    public void persist(Output.Persist persist, Source batches) {
        List<Entry> entries = new ArrayList<>();
        Position previous = writes.lastHandedOut();
        for (Batch batch : persist.batches()) {
            Entry entry = batches.entry(batch, previous, persist);
            previous = entry.end();
            entries.add(entry);
        }
        writes.persist(persist, entries);
    }

    /** Reads batches from the log and sends them. */
    @Override
    public @Nullable Input sendBatches(Output.SendBatches feed) {
        requireAnnounced();
        if (!replicaSet.faults().hasColdReads() || feed.head().previous().endOffset() >= highWatermark) {
            return readAndSend(feed);
        }
        node.later(world.between(1, COLD_READ_MS_MAX), () -> {
            if (!gone
                    && kind == RaftNode.Kind.LEADER
                    && replica.term() == feed.head().term()) {
                input(readAndSend(feed));
            }
        });
        return null;
    }

    private Input readAndSend(Output.SendBatches feed) {
        long from = feed.head().previous().endOffset();
        if (from < disk.tombstonesBelow && feed.tombstonesBelow() < disk.tombstonesBelow) {
            return new Input.TombstonesRemoved(disk.tombstonesBelow);
        }
        List<Batch> read = new ArrayList<>();
        int bytes = 0;
        long next = from;
        List<Entry> entries = disk.entries();
        for (int i = disk.indexOf(from); i < entries.size(); i++) {
            Batch batch = entries.get(i).batch();
            if (batch.nextOffset() > feed.endOffset() || bytes >= feed.maxBytes()) {
                break;
            }
            read.add(batch);
            bytes += (int) (batch.nextOffset() - batch.baseOffset()) * 100;
            next = batch.nextOffset();
        }
        Message.Append append = feed.head().with(read);
        replicaSet.tombstones().read(append, disk);
        replicaSet.network().send(node.id, append.to().broker().value(), append);
        return new Input.BatchesSent(feed.head().to(), from, next, bytes);
    }

    @Override
    public void send(Message message) {
        requireAnnounced();
        if (message instanceof Message.TakeOver
                && lease.filter(shown -> shown.holds(node, node.clockMs())).isPresent()) {
            throw new AssertionError(
                    "node=" + node.id + " C6: " + message.to() + " may lead now, and readers here still see a lease");
        }
        if (message instanceof Message.Append append
                && append.previous().endOffset() < append.starts().localStart()) {
            throw new AssertionError("node=" + node.id + " M6: names a position that it has deleted: " + append);
        }
        replicaSet.network().send(node.id, message.to().broker().value(), message);
    }

    /** Rule T1: what a leader sends comes after the announcement that it leads. */
    private void requireAnnounced() {
        if (kind == RaftNode.Kind.LEADER && node.ownAnnouncedEpoch() != replica.term()) {
            throw new AssertionError("node=" + node.id + " T1: leads in epoch=" + replica.term()
                    + ", sends messages, and has not announced it");
        }
    }

    /**
     * Answers the producers and the DeleteRecords requests whose conditions are met. When a leadership ends, the
     * results are unknown, and the producers try again.
     */
    @Override
    public void acknowledge(Output output) {
        answer(output);
        wake(output.wakeAtMs());
        if (kind == RaftNode.Kind.RESIGNED && !gone) {
            discard();
        }
    }

    private void answer(Output output) {
        if (kind != RaftNode.Kind.LEADER) {
            waiting.forEach(open -> open.request().answer().accept(Request.Answer.NOT_LEADER));
            waiting.clear();
            deletes.clear();
            return;
        }
        RaftNode.Status status = status();
        if (status.serves() && status.knowsLatest()) {
            replicaSet.history().served(node.id, status);
        }
        Iterator<Waiting> open = waiting.iterator();
        while (open.hasNext()) {
            Waiting next = open.next();
            if (next.endOffset() <= output.ackThrough()) {
                open.remove();
                replicaSet.history().acked(next.request(), next.endOffset());
                next.request().answer().accept(Request.Answer.ACKED);
            }
        }
        for (Iterator<Delete> each = deletes.iterator(); each.hasNext(); ) {
            Delete delete = each.next();
            if (output.recordedLogStart() >= delete.offset()) {
                each.remove();
                replicaSet.history().deleted(delete.offset());
            }
        }
    }

    @Override
    public void notice(Output.Notice notice) {
        switch (notice) {
            case SOUND_AGAIN -> disk.soundAgain();
            case DATA_MAY_BE_LOST -> replicaSet.history().mayBeLost(node.id);
            case CONTRADICTION -> {
                contradicted = true;
                replicaSet.history().contradicted(node.id);
            }
            case DISK_HANGS -> node.reportDisk(true);
            case DISK_ANSWERS -> node.reportDisk(false);
            case TRANSFER_FAILED -> {}
        }
    }

    private void wake(long atMs) {
        if (atMs >= wakeAtMs) {
            return;
        }
        wakeAtMs = atMs;
        node.later(Math.max(1, atMs - node.clockMs()), () -> {
            if (wakeAtMs == atMs) {
                wakeAtMs = Output.NO_WAKE;
                node.toReplica(() -> input(new Input.Tick()));
            }
        });
    }

    /** Rule L7. As in a broker, the replica gets no further input, and its producers learn nothing of their batches. */
    void storageFailed() {
        if (!gone && node.flaw != Flaw.GOES_ON_AFTER_A_FAILED_WRITE) {
            waiting.forEach(open -> open.request().answer().accept(Request.Answer.NOT_LEADER));
            discard();
        }
    }

    /** The broker opens the replica again after a while. */
    private void discard() {
        gone();
        node.disown();
        node.later(
                world.between(300, 1500),
                () -> node.onDisk(() -> {
                    if (node.driver() == this) {
                        disk.killed(world);
                        if (contradicted) {
                            disk.setAside();
                        }
                        node.openReplica();
                    }
                }));
    }

    void produce(Request request) {
        if (gone) {
            request.answer().accept(Request.Answer.NOT_LEADER);
            return;
        }
        switch (replica.admission(node.context())) {
            case CLOSED, READ_ONLY -> request.answer().accept(Request.Answer.NOT_LEADER);
            case PARKED -> {
                if (parked.size() < PARKED_MAX) {
                    parked.add(request);
                }
            }
            case OPEN -> propose(request);
        }
    }

    private void propose(Request request) {
        Entry last = writes.lastOf(request.producer());
        int lastSequence = last == null ? -1 : last.sequence();
        if (request.sequence() <= lastSequence) {
            // Rule A5: the original may not be committed yet, so the answer waits for it.
            if (node.flaw == Flaw.ACKS_RESENT_AT_ONCE) {
                replicaSet.history().acked(request, last.batch().nextOffset());
                request.answer().accept(Request.Answer.ACKED);
                return;
            }
            wait(request, last.batch().nextOffset());
        } else if (request.sequence() > lastSequence + 1) {
            request.answer().accept(Request.Answer.OUT_OF_ORDER);
        } else {
            input(
                    new Input.Propose(List.of(request.records())),
                    (batch, previous, persist) -> proposed(request, batch, previous, persist));
        }
    }

    private void wait(Request request, long endOffset) {
        waiting.add(new Waiting(request, endOffset));
        input(new Input.Tick());
    }

    /** One request at a time, because the next one may be a repetition of it. */
    private void retryParked() {
        while (!gone && !parked.isEmpty() && replica.admission(node.context()) != RaftNode.Admission.PARKED) {
            produce(parked.poll());
        }
    }

    void copy(Input.Copy copy) {
        input(copy, (batch, previous, persist) -> {
            if (!(batch.control() instanceof Control.Data)) {
                return own(batch, previous, persist);
            }
            Entry entry = new Entry(batch, previous, Entry.NOBODY, 0, world.number());
            long offsetAtSource = copy.expectedEnd() + batch.baseOffset() - persist.expectedEnd();
            replicaSet.mirror().orElseThrow().requireCopyFits(entry, offsetAtSource);
            replicaSet.history().made(node.id, entry);
            return entry;
        });
    }

    boolean awaitsPromotionBatch() {
        return !gone && replica.awaitsPromotionBatch(node.context());
    }

    Optional<Membership> nextVoters() {
        return gone ? Optional.empty() : replica.nextVoters();
    }

    void promote(int openTransactions) {
        input(
                new Input.Promote(openTransactions),
                (batch, previous, persist) -> made(new Entry(batch, previous, Entry.NOBODY, 0, world.number())));
    }

    int lastEpochInLog() {
        return writes.lastHandedOut().epoch();
    }

    void delete(long offset) {
        if (kind == RaftNode.Kind.LEADER && !gone) {
            deletes.add(new Delete(offset));
            replicaSet.history().deletionAsked(offset);
            input(new Input.DeleteRecords(offset, replicaSet.history().isTiered()));
        }
    }

    /** The store has the records below an offset. */
    void dropLocal(long offset) {
        if (!gone) {
            input(new Input.DropLocal(offset));
        }
    }

    /** Whether the newest membership in the log is committed. */
    boolean membershipCommitted() {
        List<Entry> entries = writes.handedOut();
        for (int i = entries.size() - 1; i >= 0 && entries.get(i).batch().nextOffset() > highWatermark; i--) {
            if (entries.get(i).batch().control() instanceof Control.Voters) {
                return false;
            }
        }
        return true;
    }

    RaftNode.Status status() {
        return replica.status(node.context());
    }

    RaftNode.Kind kind() {
        return kind;
    }

    long highWatermark() {
        return highWatermark;
    }
}
