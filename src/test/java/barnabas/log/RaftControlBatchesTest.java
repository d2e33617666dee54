package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.BatchHeader;
import barnabas.records.OffsetAtTime;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients do not see the control batches that elections and membership changes write into the log. */
class RaftControlBatchesTest {
    /** Much later than the timestamp of any record. */
    private static final long ELECTED_MS = 1_000_000;

    private static final long RETENTION_MS = 10_000;
    private static final int MAX = 64 << 10;

    @TempDir
    Path folder;

    private PartitionLog log;
    private final List<Long> ofClients = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        log = open(0);
    }

    private PartitionLog open(long flushed) throws IOException {
        LogOptions options = LogOptions.DEFAULT.withSegmentBytes(60_000).withRetention(-1, RETENTION_MS);
        return PartitionLog.open(
                folder.resolve("p"), options, new LogStart(0, flushed), new SegmentFiles(4), InstantSource.system());
    }

    @AfterEach
    void close() {
        log.close();
    }

    private void records(int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            ofClients.add(log.endOffset());
            log.append(Batches.one(log.endOffset(), 0, 1, 1000), log.endOffset());
        }
    }

    private void elections(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            ByteBuffer election = RecordBatches.leaderChange(log.endOffset(), 0, ELECTED_MS + i, 1, Set.of(1, 2, 3));
            log.append(new ByteBuffer[] {election}, log.endOffset());
        }
    }

    /** Writes elections before, between and after records. One segment contains only elections. */
    private void mixed() throws IOException {
        elections(2);
        records(10);
        elections(1);
        records(90);
        elections(800);
        records(1);
        elections(3);
        records(100);
        elections(2);
    }

    private List<Long> readFrom(long start) throws IOException {
        List<Long> found = new ArrayList<>();
        long offset = start;
        while (true) {
            ReadResult.Found read = (ReadResult.Found) log.view().readToSend(offset, MAX, log.endOffset(), true);
            ByteBuffer bytes = read.batches() instanceof WireBytes.InFile inFile
                    ? inFile.read(0, inFile.size())
                    : ((WireBytes.InMemory) read.batches()).bytes();
            if (!bytes.hasRemaining()) {
                return found;
            }
            for (BatchHeader header : Batches.headers(bytes)) {
                found.add(header.baseOffset());
                offset = header.nextOffset();
            }
        }
    }

    @Test
    void clientsReadEveryRecordButNoControlBatch() throws IOException {
        mixed();
        assertThat(readFrom(0)).isEqualTo(ofClients);
        assertThat(readFrom(500)).isEqualTo(ofClients.subList(100, ofClients.size()));
        log.close();
        log = open(log.endOffset());
        assertThat(log.view().isHot(0)).isFalse();
        assertThat(readFrom(0)).as("read from the disk").isEqualTo(ofClients);
        assertThat(readFrom(500)).isEqualTo(ofClients.subList(100, ofClients.size()));
    }

    @Test
    void replicasReadControlBatchesToo() throws IOException {
        mixed();
        long offset = 0;
        while (offset < log.endOffset()) {
            ReadResult.Batches read = (ReadResult.Batches) log.view().read(offset, MAX, log.endOffset(), true);
            for (BatchHeader header : Batches.headers(read.bytes())) {
                assertThat(header.baseOffset()).isEqualTo(offset);
                offset = header.nextOffset();
            }
        }
    }

    @Test
    void consecutiveControlBatchesBeforeAnOffsetAreFoundAcrossSegments() throws IOException {
        mixed();
        LogView view = log.view();
        assertThat(view.controlBefore(0)).isZero();
        assertThat(view.controlBefore(2)).isZero();
        assertThat(view.controlBefore(12)).isEqualTo(12);
        assertThat(view.controlBefore(13)).isEqualTo(12);
        assertThat(view.segmentOf(103)).isLessThan(view.segmentOf(902));
        assertThat(view.controlBefore(903)).isEqualTo(103);
        assertThat(view.controlBefore(500)).isEqualTo(103);
        assertThat(view.controlBefore(view.endOffset())).isEqualTo(view.endOffset() - 2);
    }

    @Test
    void searchesByTimeSkipElections() throws IOException {
        records(3);
        elections(1);
        records(1);
        elections(1);
        LogView view = log.view();
        assertThat(view.offsetOfMaxTimestamp(view.endOffset())).contains(new OffsetAtTime(4, 1_004));
        assertThat(view.offsetForTimestamp(1_003, view.endOffset())).contains(new OffsetAtTime(4, 1_004));
        assertThat(view.offsetForTimestamp(1_005, view.endOffset())).isEmpty();
    }

    @Test
    void electionsDoNotDelayRetention() throws IOException {
        records(3);
        elections(2);
        assertThat(log.prepareRetention(1_002 + RETENTION_MS, log.endOffset())).isZero();
        assertThat(log.prepareRetention(1_003 + RETENTION_MS, log.endOffset())).isEqualTo(5);
    }
}
