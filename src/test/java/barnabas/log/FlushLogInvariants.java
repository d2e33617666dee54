package barnabas.log;

import barnabas.log.ExpectedLog.Batch;
import barnabas.log.file.LogFile;
import barnabas.log.flush.Entry;
import barnabas.log.flush.Frames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares what a {@link PageCacheDisk} has on disk with what the logs are expected to have.
 *
 * <ol>
 *   <li>Each byte below a log's safe end is on disk, in its segment or in a valid entry whose token file is on disk.
 *   <li>Each valid entry with a token file equals the bytes that were appended to its segment.
 *   <li>See {@link ExpectedLog#opened}.
 *   <li>See {@link SimulatedLog#read}.
 * </ol>
 */
final class FlushLogInvariants {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Copy(long segment, int position, byte[] bytes) {
        boolean has(Batch batch) {
            return batch.segment() == segment
                    && batch.position() >= position
                    && batch.isIn(bytes, batch.position() - position);
        }
    }

    /** A file of the flush log, with its valid entries by the name of their token file. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Parsed(byte[] bytes, Map<String, List<Copy>> entries, Optional<String> damage) {}

    private final PageCacheDisk disk;
    private final Parsed[] files = new Parsed[2];

    FlushLogInvariants(PageCacheDisk disk) {
        this.disk = disk;
    }

    @SuppressWarnings("ReferenceEquality") // The disk replaces the array of a file that changes.
    void check(List<ExpectedLog> logs) throws IOException {
        Map<String, byte[]> root = disk.stored(disk.root());
        for (int i = 0; i < files.length; i++) {
            byte[] stored = root.getOrDefault("flush-" + i + ".log", new byte[0]);
            if (files[i] == null || files[i].bytes() != stored) {
                files[i] = parse(stored);
            }
        }
        for (ExpectedLog log : logs) {
            requireSafeBytesOnDisk(log);
            for (String name : disk.possibleNames(log.folder())) {
                if (name.startsWith("shared-")) {
                    requireEqualEntries(log, name);
                }
            }
        }
    }

    private void requireSafeBytesOnDisk(ExpectedLog log) {
        Map<String, byte[]> stored = disk.stored(log.folder());
        List<Copy> copies = new ArrayList<>();
        stored.keySet().forEach(name -> addEntries(name, copies));
        long base = -1;
        byte[] segment = {};
        for (Batch batch : log.safeInPlace()) {
            if (batch.segment() != base) {
                base = batch.segment();
                segment = stored.get(Segment.fileName(base, Segment.LOG));
            }
            // A replay creates no file, so an entry needs its segment too.
            if (segment == null
                    || (!batch.isIn(segment, batch.position())
                            && copies.stream().noneMatch(copy -> copy.has(batch)))) {
                log.require(false, "has the safe batch at offset=" + batch.offset() + " nowhere on disk (invariant 1)");
            }
        }
    }

    private void requireEqualEntries(ExpectedLog log, String tokenFile) {
        List<Copy> copies = new ArrayList<>();
        addEntries(tokenFile, copies);
        for (Copy copy : copies) {
            int equalBytes = 0;
            for (Batch batch : log.between(copy.segment(), Long.MAX_VALUE)) {
                equalBytes += copy.has(batch) ? batch.bytes().length : 0;
            }
            if (equalBytes != copy.bytes().length) {
                log.require(
                        false,
                        "has an entry that differs from segment=" + copy.segment() + " at position=" + copy.position()
                                + " (invariant 2)");
            }
        }
        for (Parsed file : files) {
            file.damage().ifPresent(how -> log.require(false, "has a token file while a flush log is damaged: " + how));
        }
    }

    private void addEntries(String tokenFile, List<Copy> to) {
        for (Parsed file : files) {
            to.addAll(file.entries().getOrDefault(tokenFile, List.of()));
        }
    }

    private static Parsed parse(byte[] stored) throws IOException {
        Map<String, List<Copy>> entries = new HashMap<>();
        Consumer<Entry> add = entry -> {
            byte[] bytes = new byte[entry.bytes().remaining()];
            entry.bytes().get(bytes);
            entries.computeIfAbsent("shared-" + HexFormat.of().toHexDigits(entry.token()), name -> new ArrayList<>())
                    .add(new Copy(entry.baseOffset(), entry.position(), bytes));
        };
        return new Parsed(stored, entries, Frames.read(fileOf(stored), add));
    }

    private static LogFile fileOf(byte[] bytes) {
        return new ForwardingFile(null) {
            @Override
            public void read(ByteBuffer into, long position) {
                into.put(bytes, (int) position, Math.min(into.remaining(), bytes.length - (int) position));
            }

            @Override
            public long size() {
                return bytes.length;
            }
        };
    }
}
