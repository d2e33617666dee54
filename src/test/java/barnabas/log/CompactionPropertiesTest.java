package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.file.DurableFiles;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.Producers;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Compaction never removes a record that is still needed, in any sequence of appends, restarts and crashes. */
class CompactionPropertiesTest {
    private static final int STEPS = 60;
    private static final int KEYS = 8;

    /** These producers write only in transactions. */
    private static final long TRANSACTIONAL_FROM = 10;

    /** A record as it was written. */
    private record Written(long offset, long timestamp, String key, String value) {}

    /** A transaction, whose first batch begins at this offset. */
    private record Open(long start, List<Written> records) {}

    /** Interrupts the swap of segments. */
    private static final class Crash extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** One log, and everything that was ever written to it. */
    private static final class World {
        final Random random;
        final Path home;
        final Path folder;
        final List<ByteBuffer> batches = new ArrayList<>();
        final List<Written> written = new ArrayList<>();
        final NavigableMap<Long, Integer> epochStarts = new TreeMap<>();
        final Map<Long, Integer> sequences = new HashMap<>();
        final Map<Long, Short> producerEpochs = new HashMap<>();
        final Map<Long, Open> open = new HashMap<>();
        /** What consumers with {@code read_committed} may see. */
        final NavigableMap<Long, Written> committed = new TreeMap<>();
        /**
         * By offset: when the record's batch was first seen with a delete horizon. A compaction pass had just set it.
         */
        final Map<Long, Long> firstCleanedMs = new HashMap<>();

        final LogOptions options;
        PartitionLog log;
        ProducerStates producers;
        long nowMs = 1_000_000;
        int epoch = 1;

        World(long seed) throws IOException {
            random = new Random(seed);
            home = Files.createTempDirectory("compaction");
            folder = home.resolve("p");
            options = LogOptions.DEFAULT
                    .withSegmentBytes(300 + random.nextInt(2_000))
                    .withIndexIntervalBytes(random.nextInt(400));
            log = open(0);
        }

        PartitionLog open(long flushed) throws IOException {
            PartitionLog opened = PartitionLog.open(
                    folder,
                    options,
                    new LogStart(0, flushed),
                    new SegmentFiles(1 + random.nextInt(6)),
                    () -> Instant.ofEpochMilli(nowMs));
            producers = Transactional.recover(opened, folder);
            return opened;
        }

        void reopen() throws IOException {
            long flushed = log.flushedOffset();
            log.close();
            log = open(flushed);
        }

        void append() throws IOException {
            long base = log.endOffset();
            if (random.nextInt(12) == 0) {
                epoch += 1 + random.nextInt(2);
                append(base, RecordBatches.leaderChange(base, epoch, nowMs, 1, Set.of(1, 2)));
            } else {
                long producer = random.nextInt(4) + (random.nextBoolean() ? TRANSACTIONAL_FROM : 0);
                boolean ends = open.containsKey(producer) && random.nextBoolean();
                append(base, ends ? marker(base, producer) : data(base, producer));
            }
        }

        private void append(long base, ByteBuffer batch) throws IOException {
            epochStarts.putIfAbsent(startOf(base), epoch);
            log.append(new ByteBuffer[] {batch.duplicate()}, base);
            batches.add(batch);
            producers.replay(BatchHeader.read(batch, 0), ControlBatches.readEndMarker(batch));
        }

        /** Half of the markers begin a new epoch, as in version 2 of the protocol. */
        private ByteBuffer marker(long base, long producer) {
            boolean commit = random.nextBoolean();
            if (random.nextBoolean()) {
                producerEpochs.merge(producer, (short) 1, (a, b) -> (short) (a + b));
                sequences.remove(producer);
            }
            Open ended = open.remove(producer);
            if (commit) {
                ended.records().forEach(record -> committed.put(record.offset(), record));
            }
            ByteBuffer marker = ControlBatches.endMarker(
                    nowMs, producer, producerEpochs.getOrDefault(producer, (short) 0), new EndMarker(commit, epoch));
            BatchHeader.stampOffset(marker, 0, base);
            BatchHeader.stampEpoch(marker, 0, epoch);
            return marker;
        }

        long lastStableOffset() {
            return open.values().stream().mapToLong(Open::start).min().orElse(log.endOffset());
        }

        private long startOf(long base) {
            return !epochStarts.isEmpty() && epochStarts.lastEntry().getValue() == epoch ? epochStarts.lastKey() : base;
        }

        private ByteBuffer data(long base, long producer) {
            boolean transactional = producer >= TRANSACTIONAL_FROM;
            List<LogRecord> records = new ArrayList<>();
            int count = 1 + random.nextInt(4);
            for (int i = 0; i < count; i++) {
                String key = "k" + random.nextInt(KEYS);
                String value = random.nextInt(4) == 0 ? null : "v" + (base + i);
                long timestamp = nowMs - random.nextInt(3);
                records.add(Compaction.record(timestamp, key, value));
                Written record = new Written(base + i, timestamp, key, value);
                written.add(record);
                if (transactional) {
                    open.computeIfAbsent(producer, begins -> new Open(base, new ArrayList<>()))
                            .records()
                            .add(record);
                } else {
                    committed.put(record.offset(), record);
                }
            }
            BatchFields fields = BatchFields.at(base, epoch);
            if (producer > 0) {
                int sequence = sequences.merge(producer, count, Integer::sum) - count;
                short producerEpoch = producerEpochs.getOrDefault(producer, (short) 0);
                fields = new BatchFields(base, epoch, producer, producerEpoch, sequence, transactional, false);
            }
            return RecordBatches.build(fields, List.of("none", "lz4", "gzip").get(random.nextInt(3)), records);
        }

        /** Runs a compaction pass with a random last stable offset. Returns false if the swap was interrupted. */
        boolean clean(Cleaning.Swap swap) throws IOException {
            for (long producer : random.nextBoolean() ? Set.copyOf(open.keySet()) : Set.<Long>of()) {
                append(log.endOffset(), marker(log.endOffset(), producer));
            }
            long bound = random.nextBoolean() ? log.endOffset() : random.nextLong(log.endOffset() + 1);
            long lastStableOffset = Math.min(bound, lastStableOffset());
            long lagMs = random.nextInt(3) == 0 ? 2_000 : 0;
            long activeBase = log.view().activeSegment().baseOffset();
            List<ByteBuffer> before = Compaction.batches(log.view());
            CompactionOptions options = new CompactionOptions(0, lagMs, Long.MAX_VALUE, 3_000);
            try {
                Compaction.clean(log, lastStableOffset, nowMs, options, 64 * 1024 + random.nextInt(8_000), swap);
            } catch (Crash crash) {
                return false;
            }
            long untouched = Math.min(activeBase, lastStableOffset);
            assertThat(from(untouched, Compaction.batches(log.view())))
                    .as("batches from offset=%d on", untouched)
                    .isEqualTo(from(untouched, before));
            return true;
        }

        /** The batches that begin at an offset or above it. */
        private static List<ByteBuffer> from(long offset, List<ByteBuffer> batches) {
            return batches.stream()
                    .filter(batch -> BatchHeader.read(batch, batch.position()).baseOffset() >= offset)
                    .toList();
        }

        /** Simulates a crash or a power failure after some steps of a swap. */
        void crashInSwap() throws IOException {
            boolean through = clean(replacement -> {
                List<SegmentSwap.Step> steps = SegmentSwap.steps(folder, replacement.replaced(), replacement.cleaned());
                int flushed = random.nextInt(flushes(replacement).size());
                int sure = flushes(replacement).get(flushed);
                for (int i = 0; i <= sure; i++) {
                    steps.get(i).run();
                }
                // Before the next flush of the folder, any of the later renames may be on disk.
                boolean last = flushed == flushes(replacement).size() - 1;
                for (int i = sure + 1; !last && i < flushes(replacement).get(flushed + 1); i++) {
                    if (random.nextBoolean()) {
                        steps.get(i).run();
                    }
                }
                throw new Crash();
            });
            long flushed = log.flushedOffset();
            if (!through) {
                log = open(flushed); // the previous object's files are no longer valid
            }
        }

        /** The steps of a swap that flush the folder. -1 stands for the flush before the swap. */
        private static List<Integer> flushes(Replacement replacement) {
            int swapped = 2 * replacement.replaced().size() + 3;
            return List.of(-1, 1, swapped, swapped + 2);
        }

        void check() throws IOException {
            LogView view = log.view();
            assertThat(view.endOffset()).isEqualTo(end());
            List<LogRecord> left = new ArrayList<>();
            for (ByteBuffer batch : Compaction.batches(view)) {
                RecordBatches.forEachRecord(batch, 0, left::add);
                if (BatchHeader.read(batch, batch.position()).hasDeleteHorizon()) {
                    RecordBatches.forEachRecord(batch, 0, record -> firstCleanedMs.putIfAbsent(record.offset(), nowMs));
                }
            }
            checkOrderAndBytes(left);
            checkLastValues(readCommitted(view));
            checkTimes(left, view);
            assertThat(view.epochStarts()).isEqualTo(epochStarts);
            assertThat(Scrubbed.damagedSegments(view)).isZero();
            checkProducers(view);
        }

        private long end() {
            ByteBuffer last = batches.getLast();
            return BatchHeader.read(last, 0).nextOffset();
        }

        private void checkOrderAndBytes(List<LogRecord> left) {
            Map<Long, Written> byOffset = new HashMap<>();
            written.forEach(record -> byOffset.put(record.offset(), record));
            long before = -1;
            for (LogRecord record : left) {
                assertThat(record.offset()).isGreaterThan(before);
                before = record.offset();
                assertThat(new Written(
                                record.offset(),
                                record.timestamp(),
                                Compaction.text(record.key()),
                                Compaction.text(record.value())))
                        .isEqualTo(byOffset.get(record.offset()));
            }
        }

        /** What a consumer gets that leaves out the records of aborted transactions. */
        private List<LogRecord> readCommitted(LogView view) throws IOException {
            long end = lastStableOffset();
            AbortedBatches aborted = new AbortedBatches(view.abortedTransactions(0, end));
            List<LogRecord> records = new ArrayList<>();
            for (ByteBuffer batch : Compaction.batches(view)) {
                BatchHeader header = BatchHeader.read(batch, batch.position());
                if (header.baseOffset() < end && !aborted.contains(header)) {
                    RecordBatches.forEachRecord(batch, 0, records::add);
                }
            }
            return records;
        }

        private void checkLastValues(List<LogRecord> left) {
            assertThat(committed.keySet())
                    .as("records of aborted transactions are visible")
                    .containsAll(left.stream().map(LogRecord::offset).toList());
            Map<String, Written> newest = new HashMap<>();
            committed.headMap(lastStableOffset()).values().forEach(record -> newest.put(record.key(), record));
            Map<String, Long> found = new HashMap<>();
            for (LogRecord record : left) {
                found.put(Compaction.text(record.key()), record.offset());
            }
            newest.forEach((key, last) -> {
                if (last.value() != null) {
                    assertThat(found).containsEntry(key, last.offset());
                } else if (found.containsKey(key)) {
                    assertThat(found).as("an older value came back").containsEntry(key, last.offset());
                } else {
                    assertThat(firstCleanedMs.getOrDefault(last.offset(), nowMs))
                            .as("tombstone at=%d was removed too early", last.offset())
                            .isLessThanOrEqualTo(nowMs - 3_000);
                }
            });
        }

        private static void checkTimes(List<LogRecord> left, LogView view) throws IOException {
            for (LogRecord wanted : left) {
                long first = left.stream()
                        .filter(record -> record.timestamp() >= wanted.timestamp())
                        .findFirst()
                        .orElseThrow()
                        .offset();
                assertThat(view.offsetForTimestamp(wanted.timestamp(), view.endOffset())
                                .orElseThrow()
                                .offset())
                        .isEqualTo(first);
            }
            assertThat(view.offsetOfMaxTimestamp(view.endOffset()).map(newest -> newest.timestamp()))
                    .isEqualTo(left.stream().map(LogRecord::timestamp).max(Long::compare));
        }

        /** If a producer resends one of its last five batches, it gets the same response as without compaction. */
        private void checkProducers(LogView view) throws IOException {
            ProducerStates before = Producers.remembered(Compaction.PRODUCERS_MAX, Compaction.PRODUCER_AGE);
            batches.forEach(batch -> before.replay(BatchHeader.read(batch, 0), ControlBatches.readEndMarker(batch)));
            ProducerStates after = Producers.remembered(Compaction.PRODUCERS_MAX, Compaction.PRODUCER_AGE);
            view.forEachBatch(0, (header, batch) -> {
                after.replay(header, Transactional.markerIn(header, batch));
                return true;
            });
            assertThat(after.active().stream().map(World::withoutTime))
                    .isEqualTo(before.active().stream().map(World::withoutTime).toList());
            assertThat(after.snapshot().lastOffsets())
                    .isEqualTo(before.snapshot().lastOffsets());
            for (ByteBuffer batch : batches) {
                BatchHeader header = BatchHeader.read(batch, 0);
                if (header.hasProducerId() && !header.isControl()) {
                    checkResent(header, before, after);
                }
            }
        }

        private static void checkResent(BatchHeader header, ProducerStates before, ProducerStates after) {
            Object expected = withoutTime(before.check(header));
            Object actual = withoutTime(after.check(header));
            boolean isBeforeLastFive = !before.snapshot().lastOffsets().contains(header.lastOffset());
            if (isBeforeLastFive && !actual.equals(expected)) {
                // Compaction need not keep the last batches of former leaders (rule A5), so one side may refuse them.
                assertThat(List.of(expected, actual))
                        .contains(List.of(header.baseOffset(), header.lastOffset()))
                        .hasAtLeastOneElementOfType(ProducerStates.Rejected.class);
            } else {
                assertThat(actual).isEqualTo(expected);
            }
        }

        private static ProducerStates.Active withoutTime(ProducerStates.Active active) {
            return new ProducerStates.Active(
                    active.producerId(),
                    active.epoch(),
                    active.lastSequence(),
                    0,
                    active.transactionStart(),
                    active.coordinatorEpoch(),
                    active.lastOffset());
        }

        /** The timestamp may differ, because compaction may have removed the newest record of the batch. */
        private static Object withoutTime(ProducerStates.Check check) {
            return check instanceof ProducerStates.Duplicate duplicate
                    ? List.of(duplicate.baseOffset(), duplicate.lastOffset())
                    : check;
        }

        /** A follower that copies the log from its beginning gets the same batches. */
        void feedFollower() throws IOException {
            Path other = home.resolve("follower");
            LogView view = log.view();
            PartitionLog follower = Logs.open(other, options, 0);
            follower.allowGapsBelow(view.endOffset());
            while (follower.endOffset() < view.endOffset()) {
                ByteBuffer read =
                        ((ReadResult.Batches) view.read(follower.endOffset(), 700, view.endOffset(), true)).bytes();
                follower.append(new ByteBuffer[] {read}, follower.endOffset());
            }
            follower.close();
            PartitionLog again = Logs.open(other, options, 0);
            assertThat(Compaction.batches(again.view())).isEqualTo(Compaction.batches(view));
            assertThat(again.position()).isEqualTo(log.position());
            assertThat(again.view().epochStarts()).isEqualTo(epochStarts);
            Transactional.recover(again, other);
            assertThat(readCommitted(again.view())).isEqualTo(readCommitted(view));
            again.close();
        }
    }

    @Property(tries = 25, shrinking = ShrinkingMode.OFF)
    void everyKeyKeepsItsLastValue(@ForAll long seed) throws IOException {
        World world = new World(seed);
        try {
            for (int i = 0; i < 5; i++) {
                world.append();
            }
            for (int step = 0; step < STEPS; step++) {
                world.nowMs += world.random.nextInt(1_500);
                switch (world.random.nextInt(12)) {
                    case 0 -> world.log.flush();
                    case 1 -> world.reopen();
                    case 2, 3, 4 -> world.clean(world.log::replace);
                    case 5 -> world.crashInSwap();
                    case 6 -> world.log.prepareRetention(world.nowMs, 0);
                    case 7 -> Transactional.checkpoint(world.log, world.folder, world.producers);
                    default -> world.append();
                }
                world.check();
            }
            world.feedFollower();
        } finally {
            world.log.close();
            DurableFiles.deleteTree(world.home);
        }
    }
}
