package barnabas.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerMemory;
import barnabas.log.producer.ProducerStates;
import barnabas.mirror.CopyPlan;
import barnabas.model.Eras;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Copies a {@link SourceLog} with the real {@link CopyPlan}, while leaders change, responses are damaged and the source is restored. Then it promotes
 * the copy with the real {@link ProducerStates}.
 */
public final class CopySimulation {
    private static final int STEPS = 150;
    private static final int FETCHES_TO_BE_LEVEL = 2 * STEPS;

    private final Random random;
    private final SourceLog source;
    private final List<ByteBuffer> log = new ArrayList<>();
    private CopyPlan plan;
    private long position;
    private long session;
    private int damagedResponses;
    private boolean hasDiverged;
    private String stop;

    private CopySimulation(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.source = new SourceLog(random);
    }

    /** Throws an {@link AssertionError} if a rule is broken. Returns whether the copy has stopped. */
    public static boolean play(long seed) {
        return new CopySimulation(seed).run();
    }

    private boolean run() {
        elect();
        for (int step = 0; step < STEPS; step++) {
            step();
        }
        for (int fetch = 0; fetch < FETCHES_TO_BE_LEVEL; fetch++) {
            fetch(false);
        }
        if (hasDiverged) {
            assertThat(stop)
                    .as("YI4: why the copy of a truncated source has stopped")
                    .isNotNull();
        } else {
            assertThat(stop).as("YI4: why the copy has stopped").isNull();
            assertThat(end()).as("YI4: the end of the copy").isEqualTo(source.end());
        }
        promote();
        return stop != null;
    }

    private void step() {
        int dice = random.nextInt(100);
        if (dice < 40) {
            source.append();
        } else if (dice < 75) {
            fetch(damagedResponses < 2 && random.nextInt(20) == 0);
        } else if (hasDiverged) {
            return; // the source's retention and compaction would hide the difference (rule Y12)
        } else if (dice < 85) {
            source.compact();
        } else if (dice < 89) {
            source.deleteRecords();
        } else if (dice < 92) {
            loseConnection();
        } else {
            changeLeader();
        }
    }

    /** A source that is restored from a backup uses its epochs again, so the fetcher notices nothing. */
    private void loseConnection() {
        session++;
        hasDiverged = random.nextInt(20) == 0 && losesLastCopiedBatch();
    }

    private boolean losesLastCopiedBatch() {
        BatchHeader last = last();
        return last != null && !last.isFiller() && source.truncate(last.baseOffset());
    }

    /** Within one leadership, the fetcher notices a truncation by the source's epochs. So it happens between two. */
    private void changeLeader() {
        log.subList(Math.max(0, log.size() - random.nextInt(3)), log.size()).clear();
        hasDiverged = random.nextInt(15) == 0 && losesLastCopiedBatch();
        elect();
    }

    private void elect() {
        plan = new CopyPlan(end(), last(), Integer.MAX_VALUE);
        position = plan.beginFetching();
    }

    private BatchHeader last() {
        return log.isEmpty() ? null : BatchHeader.read(log.getLast(), 0);
    }

    private long end() {
        return log.isEmpty() ? 0 : last().nextOffset();
    }

    private void fetch(boolean damages) {
        if (stop != null) {
            return;
        }
        if (position < source.start() || position > source.end()) {
            stop = position < source.start() ? null : plan.onOutOfRange(position, source.end());
            position = source.start();
            return;
        }
        ByteBuffer response = source.read(position);
        RecordBatches.forEachHeader(response, (header, at) -> position = header.nextOffset());
        if (damages && response.hasRemaining()) {
            damagedResponses++;
            response.put(response.limit() - 1, (byte) 0x55);
        }
        CopyPlan.Step step = plan.onResponse(session, response, source.start(), source.end());
        if (step.append() != null) {
            assertThat(hasDiverged)
                    .as("YI1: a change of the copy after the source was truncated")
                    .isFalse();
            assertThat(step.append().expectedEnd()).isEqualTo(end());
            step.append().batches().forEach(this::append);
        }
        position = step.fetchFrom().orElse(position);
        stop = step.stop();
    }

    private void append(ByteBuffer batch) {
        BatchHeader header = BatchHeader.read(batch, 0);
        assertThat(header.baseOffset()).as("YI1: the offset of the next batch").isEqualTo(end());
        assertThat(header.isRaftControl())
                .as("YI2: a copy that passes for an entry of our own")
                .isFalse();
        assertThat(source.between(header.baseOffset(), header.nextOffset()))
                .as("YI1: what the source has at these offsets")
                .isEqualTo(header.isFiller() ? List.of() : List.of(batch));
        log.add(batch);
    }

    private void promote() {
        ProducerStates producers =
                new ProducerLimits(100, Duration.ofDays(1), new ProducerMemory(1 << 20)).createUncounted();
        log.add(ControlBatches.promotion(end(), Eras.FIRST_PROMOTED, 0, List.of()));
        log.forEach(batch -> producers.replay(BatchHeader.read(batch, 0), ControlBatches.readEndMarker(batch)));
        assertThat(producers.active())
                .as("YI3: the producers after the promotion batch")
                .isEmpty();
        assertThat(producers.lastStableOffset(end())).isEqualTo(end());
    }
}
