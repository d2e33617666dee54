package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Below the last stable offset, a log always knows exactly which of its records were aborted: after restarts,
 * truncations, deletions, resets, compaction and damage of the index.
 */
class AbortedTransactionsPropertiesTest {
    private static final int STEPS = 150;
    private static final int PRODUCERS = 5;

    private static final class World {
        final Random random;
        final Path home;
        final Path folder;
        final LogOptions options;
        /** Everything that was appended and not truncated, by base offset. */
        final NavigableMap<Long, ByteBuffer> appended = new TreeMap<>();

        PartitionLog log;
        ProducerStates producers;
        long compactedTo;
        long nowMs = 1_000_000;

        World(long seed) throws IOException {
            random = new Random(seed);
            home = Files.createTempDirectory("aborted");
            folder = home.resolve("p");
            options = LogOptions.DEFAULT.withSegmentBytes(300 + random.nextInt(2_000));
            open(0);
        }

        void open(long flushed) throws IOException {
            log = PartitionLog.open(
                    folder,
                    options,
                    new LogStart(0, flushed),
                    new SegmentFiles(1 + random.nextInt(6)),
                    () -> Instant.ofEpochMilli(nowMs));
            recover();
        }

        void recover() throws IOException {
            producers = Transactional.recover(log, folder);
        }

        void append() throws IOException {
            long base = log.endOffset();
            long producer = random.nextInt(PRODUCERS);
            ByteBuffer batch = switch (random.nextInt(5)) {
                case 0 -> Batches.batch(base, 0, 1, 10);
                case 1, 2 -> Transactional.marker(base, producer, random.nextBoolean());
                default -> Transactional.batch(base, producer, 0, 1 + random.nextInt(3));
            };
            Compaction.append(log, batch.duplicate());
            appended.put(base, batch);
            producers.replay(BatchHeader.read(batch, 0), ControlBatches.readEndMarker(batch));
        }

        void reopen() throws IOException {
            long flushed = log.flushedOffset();
            log.close();
            open(flushed);
        }

        void damageAndReopen() throws IOException {
            List<String> indexes = LogFolder.names(folder).stream()
                    .filter(name -> name.contains("txnindex"))
                    .sorted()
                    .toList();
            if (!indexes.isEmpty()) {
                Path file = folder.resolve(indexes.get(random.nextInt(indexes.size())));
                byte[] content = Files.readAllBytes(file);
                if (content.length == 0 || random.nextBoolean()) {
                    Files.delete(file);
                } else {
                    content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
                    Files.write(file, content);
                }
            }
            reopen();
        }

        void compact() throws IOException {
            long lastStable = producers.lastStableOffset(log.endOffset());
            Compaction.clean(log, lastStable, nowMs);
            compactedTo = Math.max(compactedTo, lastStable);
        }

        /** As the journal does it. */
        void truncate() throws IOException {
            long lowest = Math.max(log.startOffset(), compactedTo);
            Long offset = appended.ceilingKey(Math.max(lowest, log.endOffset() - random.nextInt(12)));
            if (offset != null) {
                if (offset < CheckpointFile.read(folder).orElse(Checkpoint.NONE).endOffset()) {
                    CheckpointFile.delete(folder);
                }
                log.truncateTo(offset);
                appended.tailMap(log.endOffset(), true).clear();
                recover();
            }
        }

        /** A follower continues behind the end of its log, with the producers that its leader sends. */
        void reset() throws IOException {
            Checkpoint sent =
                    new Checkpoint(log.position(), 1, producers.snapshot().below(log.endOffset()));
            CheckpointFile.delete(folder);
            log.reset(new LogOrigin(sent.position(), List.of()));
            CheckpointFile.write(folder, sent);
            recover();
        }

        void check() throws IOException {
            long lastStable = producers.lastStableOffset(log.endOffset());
            LogView view = log.view();
            long from = view.startOffset() + random.nextLong(1 + Math.max(0, lastStable - view.startOffset()));
            long upTo = from + random.nextLong(1 + Math.max(0, lastStable - from));
            AbortedBatches found = new AbortedBatches(view.abortedTransactions(from, upTo));
            Map<Long, Boolean> committed = committed();
            view.forEachHeader(from, header -> {
                boolean read = header.baseOffset() >= from && header.baseOffset() < upTo && header.recordCount() > 0;
                if (read && header.isTransactional() && !header.isControl()) {
                    assertThat(committed)
                            .as("below the last stable offset=%d", lastStable)
                            .containsEntry(header.baseOffset(), !found.contains(header));
                }
                return true;
            });
        }

        /** For each data batch whose transaction has ended, whether it was committed. */
        private Map<Long, Boolean> committed() {
            Map<Long, Boolean> committed = new HashMap<>();
            Map<Long, Set<Long>> open = new HashMap<>();
            appended.forEach((base, batch) -> {
                BatchHeader header = BatchHeader.read(batch, 0);
                EndMarker marker = ControlBatches.readEndMarker(batch);
                Set<Long> bases = open.computeIfAbsent(header.producerId(), producer -> new HashSet<>());
                if (marker != null) {
                    bases.forEach(ended -> committed.put(ended, marker.commit()));
                    bases.clear();
                } else if (header.isTransactional()) {
                    bases.add(base);
                }
            });
            return committed;
        }
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void abortedRecordsAreAlwaysKnown(@ForAll long seed) throws IOException {
        World world = new World(seed);
        try {
            world.append();
            for (int step = 0; step < STEPS; step++) {
                world.nowMs += world.random.nextInt(1_500);
                switch (world.random.nextInt(30)) {
                    case 0, 1 -> world.reopen();
                    case 2 -> world.damageAndReopen();
                    case 3, 4 -> world.truncate();
                    case 5 -> world.reset();
                    case 6, 7 -> Transactional.checkpoint(world.log, world.folder, world.producers);
                    case 8 -> world.log.flushTransactions(world.log.endOffset()); // and a crash before the checkpoint
                    case 9, 10 -> world.compact();
                    case 11 ->
                        world.log.advanceStart(world.log.startOffset()
                                + world.random.nextLong(1 + world.log.endOffset() - world.log.startOffset()));
                    default -> world.append();
                }
                world.check();
            }
        } finally {
            world.log.close();
            DurableFiles.deleteTree(world.home);
        }
    }
}
