package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.Output;
import barnabas.consensus.RaftNode;
import barnabas.model.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates the journal and {@code state.log} of an open replica. Writes take time, complete in order, and may fail.
 */
final class DriverWrites {
    private final Node node;
    private final ReplicaSet replicaSet;
    private final Disk disk;
    private final Driver driver;
    private final World world;

    /**
     * All batches that were handed over for writing, by producer. They determine the states of the producers (rule A5).
     */
    private final Map<Integer, List<Entry>> byProducer = new HashMap<>();

    private final List<Entry> handedOut;
    private Position base;
    private long generation;
    private long writtenAtMs;
    private long flushedAtMs;
    private long storedAtMs;
    private int pending;

    DriverWrites(Node node, ReplicaSet replicaSet, Disk disk, Driver driver) {
        this.node = node;
        this.replicaSet = replicaSet;
        this.disk = disk;
        this.driver = driver;
        this.world = node.world;
        this.handedOut = new ArrayList<>(disk.entries());
        this.base = disk.base();
        handedOut.forEach(this::index);
    }

    private void index(Entry entry) {
        if (entry.producer() != Entry.NOBODY) {
            byProducer
                    .computeIfAbsent(entry.producer(), any -> new ArrayList<>())
                    .add(entry);
        }
    }

    Entry lastOf(int producer) {
        List<Entry> entries = byProducer.get(producer);
        return entries == null || entries.isEmpty()
                ? replicaSet.history().lastBelow(producer, base.endOffset())
                : entries.getLast();
    }

    List<Entry> handedOut() {
        return handedOut;
    }

    Position lastHandedOut() {
        return handedOut.isEmpty() ? base : handedOut.getLast().end();
    }

    private void later(long delayMs, Runnable what) {
        node.later(
                delayMs,
                () -> node.onDisk(() -> {
                    if (!driver.isGone()) {
                        what.run();
                    }
                }));
    }

    private void tell(Input input) {
        node.toReplica(() -> driver.input(input));
    }

    /**
     * {@code RaftDriver} saves followers this input, but rule A2 must not rely on that: a follower that has just led
     * also knows of writes that are not flushed. So followers get the input for some of their writes.
     */
    private void tellWritten(Input.Written written) {
        boolean tellsFollower = world.chance(0.2);
        node.toReplica(() -> {
            if (tellsFollower || driver.status().kind() == RaftNode.Kind.LEADER) {
                driver.input(written);
            }
        });
    }

    void store(Output.Store store) {
        disk.store(store);
        storedAtMs = Math.max(storedAtMs, world.nowMs() + delay(0, 4));
        later(storedAtMs - world.nowMs(), () -> {
            if (replicaSet.faults().failsStore(node.id)) {
                node.toReplica(driver::storageFailed);
                return;
            }
            disk.stored(store.sequence());
            tell(new Input.StateStored(store.sequence()));
        });
    }

    private long delay(long low, long high) {
        return world.chance(replicaSet.faults().slowDisk())
                ? world.between(20, replicaSet.faults().slowMs())
                : world.between(low, high);
    }

    void persist(Output.Persist persist, List<Entry> entries) {
        handedOut.addAll(entries);
        entries.forEach(this::index);
        disk.write(entries);
        pending++;
        writtenAtMs = Math.max(writtenAtMs, world.nowMs() + delay(0, 1));
        later(writtenAtMs - world.nowMs(), () -> {
            pending--;
            if (replicaSet.faults().failsWrite(node.id) || !disk.written(persist.expectedEnd())) {
                node.toReplica(driver::storageFailed);
                return;
            }
            if (replicaSet.acksWhenFlushed()) {
                tellWritten(new Input.Written(persist.generation(), disk.end()));
            }
            flush(persist.generation(), disk.end());
        });
    }

    private void flush(long of, long endOffset) {
        if (!replicaSet.acksWhenFlushed()) {
            if (world.chance(0.2)) {
                disk.flushed(endOffset);
            }
            tell(new Input.Flushed(of, endOffset));
            return;
        }
        flushedAtMs = Math.max(flushedAtMs, world.nowMs() + delay(1, 4));
        later(flushedAtMs - world.nowMs(), () -> {
            if (replicaSet.faults().failsFlush(node.id)) {
                node.toReplica(driver::storageFailed);
                return;
            }
            if (node.flaw != Flaw.LIES_ABOUT_FLUSH && of == generation) {
                disk.flushed(endOffset);
            }
            tell(new Input.Flushed(of, endOffset));
        });
    }

    void cut(Output.Cut cut) {
        requireQuiet();
        generation = cut.generation();
        handedOut.removeIf(entry -> entry.batch().nextOffset() > cut.endOffset());
        reindex();
        later(delay(0, 5), () -> {
            disk.cut(cut.endOffset());
            tell(new Input.CutDone(cut.generation()));
        });
    }

    void reset(Output.NewLog reset) {
        requireQuiet();
        generation = reset.generation();
        handedOut.clear();
        base = reset.start();
        reindex();
        later(delay(0, 20), () -> {
            if (reset.discardsCommitted()) {
                disk.markIncomplete();
            }
            disk.copiedFrom.clear();
            disk.reset(reset.start(), reset.membership(), reset.explicitLogStart());
            replicaSet.history().opened(node.id);
            tell(new Input.ResetDone(reset.generation()));
        });
    }

    private void requireQuiet() {
        if (pending > 0) {
            throw new AssertionError(
                    "node=" + node.id + " L6: the log is truncated while persists=" + pending + " are under way");
        }
    }

    private void reindex() {
        byProducer.clear();
        handedOut.forEach(this::index);
    }
}
