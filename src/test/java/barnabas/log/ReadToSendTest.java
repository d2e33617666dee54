package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.LogFile;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.WireBytes;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads from a log with segments of 100 KB and 310 batches. Each batch has three records and about 1 KiB. */
class ReadToSendTest {
    private static final int MAX = 64 << 10;
    private static final long END = 930;

    @TempDir
    Path folder;

    private PartitionLog log;
    private int reads;

    @BeforeEach
    void fill() throws IOException {
        LogOptions options = LogOptions.DEFAULT.withSegmentBytes(100_000);
        log = PartitionLog.open(
                folder.resolve("p"),
                options,
                LogStart.NEW,
                new SegmentFiles(4, this::counting),
                InstantSource.system());
        while (log.endOffset() < END) {
            log.append(Batches.one(log.endOffset(), 0, 3, 330), log.endOffset());
        }
    }

    private LogFile counting(Path path, boolean writable) throws IOException {
        return new ForwardingFile(ChannelFile.open(path, writable)) {
            @Override
            public void read(ByteBuffer into, long position) throws IOException {
                reads++;
                super.read(into, position);
            }
        };
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static ByteBuffer sent(WireBytes.InFile bytes) throws IOException {
        var out = new ByteArrayOutputStream();
        assertThat(bytes.transferTo(Channels.newChannel(out), 0, bytes.size())).isEqualTo(bytes.size());
        assertThat(bytes.read(0, bytes.size())).isEqualTo(ByteBuffer.wrap(out.toByteArray()));
        return ByteBuffer.wrap(out.toByteArray());
    }

    private static ByteBuffer bytes(ReadResult result) throws IOException {
        return result instanceof ReadResult.InFile inFile
                ? sent(inFile.batches())
                : ((ReadResult.Batches) result).bytes();
    }

    /**
     * The index can have a row for a batch that was appended after the reader's view was created. A row has the last
     * offset of its batch. If the batch has one record, this is exactly the offset that the reader waits for.
     */
    @Test
    void aReadAtTheEndBeginsNearTheEndEvenAfterAnAppend() throws IOException {
        for (int i = 0; i < 20; i++) {
            LogView before = log.view();
            log.append(Batches.one(log.endOffset(), 0, 1, 1000), log.endOffset());
            int end = before.active().bytes();
            assertThat(before.activeSegment().floorPosition(before.endOffset(), end))
                    .isGreaterThan(end - 8_192);
        }
    }

    @Test
    void aConsumerThatKeepsUpCostsOneReadForTheIndexRowAndOneForItsBatches() throws IOException {
        reads = 0;
        assertThat(Batches.headers(bytes(log.view().readToSend(END - 3, MAX, END, true))))
                .extracting(BatchHeader::baseOffset)
                .containsExactly(END - 3);
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void aFullResponseCostsNoRead() throws IOException {
        reads = 0;
        assertThat(log.view().readToSend(END - 3, 0, END, false)).isEqualTo(ReadResult.NOTHING);
        assertThat(log.view().readToSend(END + 1, 0, END, false)).isInstanceOf(ReadResult.OutOfRange.class);
        assertThat(reads).isZero();
    }

    @Test
    void readsFromTheFileAndIntoMemoryReturnTheSameBatches() throws IOException {
        int inFile = 0;
        for (long offset = 0; offset < END; offset++) {
            ReadResult result = log.view().readToSend(offset, MAX, END, true);
            inFile += result instanceof ReadResult.InFile ? 1 : 0;
            ByteBuffer left = bytes(result);
            ByteBuffer read = ((ReadResult.Batches) log.view().read(offset, MAX, END, true)).bytes();
            assertThat(left).isEqualTo(read.slice(0, left.remaining()));
            List<BatchHeader> headers = Batches.headers(left);
            assertThat(headers.get(0).baseOffset()).isEqualTo(offset / 3 * 3);
            assertThat(headers.stream().mapToInt(BatchHeader::sizeInBytes).sum())
                    .as("only complete batches")
                    .isEqualTo(left.remaining());
            assertThat(left.remaining()).isGreaterThan(Math.min(read.remaining(), MAX - 6_000) - 1);
        }
        assertThat(inFile).isGreaterThan(400);
    }

    @Test
    void consecutiveReadsReturnEveryBatchOnce() throws IOException {
        long offset = 0;
        while (offset < END) {
            for (BatchHeader header : Batches.headers(bytes(log.view().readToSend(offset, MAX, END, true)))) {
                assertThat(header.baseOffset()).isEqualTo(offset);
                offset = header.nextOffset();
            }
        }
        assertThat(offset).isEqualTo(END);
    }

    @Test
    void batchesOfASegmentThatContinuesAboveTheBoundAreReadIntoMemory() throws IOException {
        long active = log.view().activeSegment().baseOffset();
        assertThat(active).isLessThan(END - 60);
        for (long bound = active + 1; bound < END; bound += 7) {
            ReadResult result = log.view().readToSend(active, MAX, bound, true);
            assertThat(result).isInstanceOf(ReadResult.Batches.class);
            assertThat(result).isEqualTo(log.view().read(active, MAX, bound, true));
        }
        assertThat(log.view().readToSend(active, MAX, END, true)).isInstanceOf(ReadResult.InFile.class);
    }

    @Test
    void smallReadsGoIntoMemory() throws IOException {
        assertThat(log.view().readToSend(0, BatchReader.IN_FILE_MIN - 1, END, true))
                .isInstanceOf(ReadResult.Batches.class);
        assertThat(log.view().readToSend(END - 3, MAX, END, true)).isInstanceOf(ReadResult.Batches.class);
        assertThat(log.view().readToSend(END, MAX, END, true)).isEqualTo(ReadResult.NOTHING);
        assertThat(log.view().readToSend(END + 1, MAX, END, true)).isInstanceOf(ReadResult.OutOfRange.class);
    }

    @Test
    void batchesThatWereVerifiedForOneReaderAreNotReadForTheNext() throws IOException {
        log.close();
        AtomicLong read = new AtomicLong();
        LogFile.Disk disk = (path, writable) -> new ForwardingFile(ChannelFile.open(path, writable)) {
            @Override
            public void read(ByteBuffer into, long position) throws IOException {
                read.addAndGet(into.remaining());
                super.read(into, position);
            }
        };
        log = PartitionLog.open(
                folder.resolve("p"),
                LogOptions.DEFAULT.withSegmentBytes(100_000),
                LogStart.NEW,
                new SegmentFiles(4, disk),
                InstantSource.system());
        assertThat(log.view().isHot(0)).isFalse();

        read.set(0);
        ByteBuffer first = bytes(log.view().readToSend(0, MAX, END, true));
        assertThat(read).hasValueGreaterThan(first.remaining());
        read.set(0);
        WireBytes.InFile second = ((ReadResult.InFile) log.view().readToSend(0, MAX, END, true)).batches();

        assertThat(read).hasValueLessThan(first.remaining() / 2);
        assertThat(sent(second)).isEqualTo(first.slice(0, second.size()));
    }

    @Test
    void readingTheBytesOfADeletedSegmentFails() throws IOException {
        WireBytes.InFile left = ((ReadResult.InFile) log.view().readToSend(0, MAX, END, true)).batches();
        log.advanceStart(END);
        assertThatThrownBy(() -> left.read(0, 100)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> left.transferTo(Channels.newChannel(new ByteArrayOutputStream()), 0, 100))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void afterAResetOldBytesAreNotReadFromTheNewFiles() throws IOException {
        WireBytes.InFile left = ((ReadResult.InFile) log.view().readToSend(0, MAX, END, true)).batches();
        log.reset(new LogOrigin(Position.START, List.of()));
        while (log.endOffset() < END) {
            log.append(Batches.one(log.endOffset(), 0, 1, 700), log.endOffset());
        }
        assertThatThrownBy(() -> left.read(0, 100)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void aTruncatedFileIsDetected() throws IOException {
        WireBytes.InFile left = ((ReadResult.InFile) log.view().readToSend(0, MAX, END, true)).batches();
        Path file = folder.resolve("p").resolve(Segment.fileName(0, Segment.LOG));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(50);
        }
        assertThatThrownBy(() -> left.read(0, left.size())).isInstanceOf(EOFException.class);
        assertThat(left.transferTo(Channels.newChannel(new ByteArrayOutputStream()), 100, 100))
                .isZero();
    }
}
