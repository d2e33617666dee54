package barnabas.simulation;

import barnabas.consensus.Control;
import barnabas.consensus.Input;
import barnabas.consensus.RaftNode;
import barnabas.model.Eras;
import barnabas.model.Position;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * What a mirrored partition has around it: a source that is busy at times and idle at others, a copier on each broker, and
 * a controller. It checks each batch that a leader makes.
 */
final class Mirror {
    private static final int BATCHES_PER_FETCH_MAX = 4;

    private final World world;
    private final ReplicaSet replicaSet;
    private final MirrorController controller;

    /** How many offsets each batch of the source covers, by its base offset. */
    private final NavigableMap<Long, Integer> source = new TreeMap<>();

    /** The positions behind a promotion batch. */
    private final Set<Position> afterPromotion = new HashSet<>();

    private long sourceEnd;
    private boolean sourceIsIdle;

    Mirror(World world, ReplicaSet replicaSet, MirrorController controller) {
        this.world = world;
        this.replicaSet = replicaSet;
        this.controller = controller;
    }

    MirrorController controller() {
        return controller;
    }

    void begin() {
        produceAtSource();
        for (Node node : replicaSet.nodes()) {
            runCopier(node);
        }
    }

    private void produceAtSource() {
        if (!sourceIsIdle) {
            int offsets = 1 + world.index(3);
            source.put(sourceEnd, offsets);
            sourceEnd += offsets;
            world.after(world.chance(0.15) ? world.between(300, 3000) : world.between(1, 150), this::produceAtSource);
        }
    }

    void stopSource() {
        sourceIsIdle = true;
    }

    long sourceEnd() {
        return sourceEnd;
    }

    private void runCopier(Node node) {
        node.process(() -> node.toReplica(() -> {
            Driver driver = node.driver();
            if (driver.awaitsPromotionBatch()) {
                driver.promote(world.index(3));
            }
            if (driver.kind() == RaftNode.Kind.LEADER) {
                fetch(node, driver.status().term(), driver.status().logEnd());
                driver.input(new Input.Tick());
                driver.nextVoters()
                        .ifPresent(voters -> controller.ask(driver.status().term(), voters));
            }
        }));
        world.after(world.between(10, 80), () -> runCopier(node));
    }

    /** A leader in any epoch fetches, and does not wait for its last response. The replica has to refuse what does not fit. */
    private void fetch(Node node, int epoch, long from) {
        List<Integer> counts = source.tailMap(from).values().stream()
                .limit(BATCHES_PER_FETCH_MAX)
                .toList();
        if (!counts.isEmpty()) {
            long delayMs = world.chance(0.1) ? world.between(50, 2000) : world.between(0, 10);
            node.later(delayMs, () -> node.toReplica(() -> node.driver().copy(new Input.Copy(epoch, from, counts))));
        }
    }

    void requireCopyFits(Entry entry, long offsetAtSource) {
        require(Eras.isMirrored(entry.batch().epoch()), "a copy in a promoted epoch", entry);
        require(entry.batch().baseOffset() == offsetAtSource, "a copy of the source's offset=" + offsetAtSource, entry);
    }

    /** For each batch that is no copy. */
    void requireOwnBatchFits(Entry entry) {
        require(Eras.isPromoted(entry.batch().epoch()), "a batch of our own in a mirrored epoch", entry);
        boolean followsPromotion = afterPromotion.contains(entry.previous());
        require(followsPromotion || entry.producer() == Entry.NOBODY, "a producer before the promotion batch", entry);
        if (followsPromotion || entry.batch().control() instanceof Control.Voters) {
            // A log that was reset can end within a batch.
            LongStream.rangeClosed(entry.batch().baseOffset() + 1, entry.batch().nextOffset())
                    .forEach(offset ->
                            afterPromotion.add(new Position(entry.batch().epoch(), offset)));
        }
    }

    /** Rule Y3: a leader counts the voters of its epoch's era, so its broker must have learned of that era. */
    void requireEraKnown(int epoch, int firstEpochOfKnownEra, Position logEnd) {
        if (!afterPromotion.contains(logEnd) && Eras.firstEpochOf(epoch) > firstEpochOfKnownEra) {
            throw new AssertionError("Y3: elected in epoch=" + epoch + " with the era=" + firstEpochOfKnownEra);
        }
    }

    private static void require(boolean holds, String fault, Entry entry) {
        if (!holds) {
            throw new AssertionError(fault + ": " + entry.batch());
        }
    }
}
