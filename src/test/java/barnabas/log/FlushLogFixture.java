package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.file.ChannelFile;
import barnabas.log.file.LogFile;
import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.Frames;
import barnabas.log.flush.TokenFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** A process with a flush log on a {@link PageCacheDisk}, and the steps that the tests of its rules share. */
abstract class FlushLogFixture {
    static final int BLOCK = Frames.BLOCK_BYTES;
    /** The end of a log that has just joined. */
    static final long JOINED = 2;

    final PageCacheDisk disk = new PageCacheDisk();
    final Path first = disk.root().resolve("flush-0.log");
    final Path second = disk.root().resolve("flush-1.log");
    /** The arguments of all calls of the default {@link #doubts}. */
    final List<Map<Path, Boolean>> doubted = new ArrayList<>();

    private final Random random = new Random(1);

    FlushLog.Limits limits = SteppedFlushLog.LIMITS;
    FlushLog.Doubts doubts = doubted::add;
    SteppedFlushLog process = newProcess();

    private SteppedFlushLog newProcess() {
        return new SteppedFlushLog(disk.root(), limits, random, logs -> doubts.record(logs));
    }

    /** The page cache survives. */
    void kill() {
        process = newProcess();
    }

    void cutPower() {
        disk.powerCut();
        kill();
    }

    Path folder(int partition) {
        return SteppedFlushLog.folder(disk.root(), partition);
    }

    Path segment(int partition) {
        return folder(partition).resolve(Segment.fileName(0, Segment.LOG));
    }

    PartitionLog open(int partition) throws IOException {
        return process.open(folder(partition), 0);
    }

    /** A new log that has a token file, and has flushed its own files. */
    PartitionLog joined(int partition) throws IOException {
        PartitionLog log = open(partition);
        while (log.endOffset() < JOINED) {
            appendSafely(log, 100);
        }
        assertThat(hasTokenFile(partition)).isTrue();
        return log;
    }

    boolean hasTokenFile(int partition) throws IOException {
        return !TokenFile.in(folder(partition)).isEmpty();
    }

    /** Appends one record, and asks to make it safe. */
    CompletableFuture<Long> append(PartitionLog log, int valueBytes) throws IOException {
        log.append(Batches.one(log.endOffset(), 0, 1, valueBytes), log.endOffset());
        return process.secure(log);
    }

    void appendSafely(PartitionLog log, int valueBytes) throws IOException {
        CompletableFuture<Long> answer = append(log, valueBytes);
        process.answer();
        assertThat(answer).isCompletedWithValue(log.endOffset());
    }

    /** Each frame takes one block. */
    void writeFrames(PartitionLog log, int count) throws IOException {
        long before = frames();
        for (int i = 0; i < count; i++) {
            appendSafely(log, 100);
        }
        assertThat(frames()).isEqualTo(before + count);
    }

    /** Writes frames until one more late flush is due. */
    void fillFile(PartitionLog log) throws IOException {
        for (int before = process.pauses.size(); process.pauses.size() == before; ) {
            writeFrames(log, 1);
        }
    }

    long frames() {
        return process.flushLog.counters().frames();
    }

    long ownFlushes(OwnFlush reason) {
        return process.flushLog.counters().ownFlushes(reason);
    }

    void failFlushesOf(Path file) {
        disk.fail(call -> call.kind() == Kind.FLUSH && call.path().equals(file));
    }

    /** The number of valid entries in a file of the flush log. */
    static int entriesIn(Path file) throws IOException {
        List<Long> tokens = new ArrayList<>();
        try (LogFile open = ChannelFile.open(file, false)) {
            Frames.read(open, entry -> tokens.add(entry.token()));
        }
        return tokens.size();
    }

    static void flipBit(Path file, int position) throws IOException {
        byte[] flipped = {(byte) (Files.readAllBytes(file)[position] ^ 1)};
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(flipped), position);
            channel.force(false);
        }
    }
}
