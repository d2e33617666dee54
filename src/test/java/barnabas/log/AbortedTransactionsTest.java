package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.ChannelFile;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates;
import barnabas.records.ControlBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every row of the index of aborted transactions survives restarts, truncations and damage (rules X30 to X32). */
class AbortedTransactionsTest {
    private static final AbortedTransaction FIRST = new AbortedTransaction(1, 0, 4, 2);
    private static final AbortedTransaction SECOND = new AbortedTransaction(2, 2, 7, 8);
    private static final String INDEX = "00000000000000000000.txnindex";

    @TempDir
    Path folder;

    private PartitionLog log;
    private ProducerStates producers;
    private int headersRead;

    @BeforeEach
    void open() throws IOException {
        log = Logs.open(folder, LogOptions.DEFAULT, 0);
        producers = Transactional.recover(log, folder);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private void append(ByteBuffer... batches) throws IOException {
        for (ByteBuffer batch : batches) {
            Compaction.append(log, batch.duplicate());
            Batches.headers(batch).forEach(header -> {
                producers.replay(header, header.isEndMarker() ? ControlBatches.readEndMarker(batch) : null);
            });
        }
    }

    /** Producers 1 and 2 abort, and producer 3 commits. */
    private void appendTransactions() throws IOException {
        append(
                Transactional.batch(0, 1, 0, 2),
                Transactional.batch(2, 2, 0, 1),
                Transactional.batch(3, 1, 2, 1),
                Transactional.marker(4, 1, false),
                Transactional.batch(5, 3, 0, 1),
                Transactional.marker(6, 3, true),
                Transactional.marker(7, 2, false));
    }

    private void reopen() throws IOException {
        long flushed = log.flushedOffset();
        log.close();
        log = Logs.open(folder, LogOptions.DEFAULT, flushed);
        producers = Transactional.recover(log, folder);
    }

    private List<AbortedTransaction> all() throws IOException {
        return log.view().abortedTransactions(0, Long.MAX_VALUE);
    }

    @Test
    void aReaderGetsTheTransactionsAroundWhatItReads() throws IOException {
        appendTransactions();
        assertThat(all()).containsExactly(FIRST, SECOND);
        assertThat(log.view().abortedTransactions(0, 2)).containsExactly(FIRST);
        assertThat(log.view().abortedTransactions(5, 8)).containsExactly(SECOND);
        assertThat(log.view().abortedTransactions(8, 9)).isEmpty();
    }

    @Test
    void rowsAreTheSameFromMemoryFileAndReplay() throws IOException {
        appendTransactions();
        reopen();
        assertThat(all()).as("replayed").containsExactly(FIRST, SECOND);
        Transactional.checkpoint(log, folder, producers);
        assertThat(all()).as("written").containsExactly(FIRST, SECOND);
        reopen();
        assertThat(all()).as("from the file").containsExactly(FIRST, SECOND);
        assertThat(log.view().abortedTransactions(0, 2)).containsExactly(FIRST);
        assertThat(log.view().abortedTransactions(5, 8)).containsExactly(SECOND);
    }

    @Test
    void rowsThatTheScrubberHasFoundDamagedAreNotServed() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        assertThat(Scrubbed.damagedSegments(log.view())).isZero();
        byte[] rows = Files.readAllBytes(folder.resolve(INDEX));
        rows[9] ^= 1;
        Files.write(folder.resolve(INDEX), rows);
        assertThatThrownBy(() -> Scrubbed.damagedSegments(log.view()))
                .isInstanceOf(DamagedIndexException.class)
                .hasMessageContaining(INDEX);
        assertThatThrownBy(this::all).isInstanceOf(DamagedIndexException.class);
    }

    @Test
    void theScrubberFindsThatRowsAreMissing() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        Files.write(folder.resolve(INDEX), new byte[0]);
        assertThatThrownBy(() -> Scrubbed.damagedSegments(log.view())).isInstanceOf(DamagedIndexException.class);
    }

    @Test
    void aTransactionThatIsOpenAtTheCheckpointIsKnownAfterwards() throws IOException {
        append(Transactional.batch(0, 1, 0, 2));
        Transactional.checkpoint(log, folder, producers);
        reopen();
        append(Transactional.marker(2, 1, false));
        assertThat(all()).containsExactly(new AbortedTransaction(1, 0, 2, 3));
    }

    @Test
    void aFollowerThatBeginsLaterHasTheSameRows() throws IOException {
        append(Transactional.batch(0, 1, 0, 2));
        Checkpoint sent = new Checkpoint(log.position(), 1, producers.snapshot());
        log.reset(new LogOrigin(sent.position(), List.of()));
        CheckpointFile.write(folder, sent);
        producers = Transactional.recover(log, folder);
        append(Transactional.batch(2, 1, 2, 1), Transactional.marker(3, 1, false));
        assertThat(all()).containsExactly(new AbortedTransaction(1, 0, 3, 4));
    }

    @Test
    void aTruncatedMarkerAbortsNothing() throws IOException {
        appendTransactions();
        log.truncateTo(7);
        producers = Transactional.recover(log, folder);
        assertThat(all()).containsExactly(FIRST);
        append(Transactional.marker(7, 2, true));
        assertThat(all()).containsExactly(FIRST);
    }

    @Test
    void aTruncationBelowTheCheckpointRemovesRowsFromTheFile() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        CheckpointFile.delete(folder);
        log.truncateTo(7);
        producers = Transactional.recover(log, folder);
        assertThat(all()).containsExactly(FIRST);
        append(Transactional.marker(7, 2, true));
        Transactional.checkpoint(log, folder, producers);
        reopen();
        assertThat(all()).containsExactly(FIRST);
    }

    @Test
    void aDamagedIndexIsBuiltAgain() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        Path index = folder.resolve(INDEX);
        byte[] right = Files.readAllBytes(index);
        assertThat(right).hasSize(2 * AbortedIndex.ROW_BYTES);
        for (int at = 0; at < right.length; at++) {
            byte[] wrong = right.clone();
            wrong[at] ^= 8;
            Files.write(index, wrong);
            reopen();
            assertThat(all()).as("changed byte %d", at).containsExactly(FIRST, SECOND);
            assertThat(index).hasBinaryContent(right);
        }
    }

    @Test
    void aMissingOrShortIndexIsBuiltAgain() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        Path index = folder.resolve(INDEX);
        Files.delete(index);
        reopen();
        assertThat(all()).containsExactly(FIRST, SECOND);

        Files.write(index, new byte[AbortedIndex.ROW_BYTES + 3]);
        reopen();
        assertThat(all()).containsExactly(FIRST, SECOND);

        Files.delete(folder.resolve(AbortedIndexFile.NAME));
        reopen();
        assertThat(all()).containsExactly(FIRST, SECOND);
    }

    @Test
    void aMissingIndexNeverLooksLikeNoAbortedTransaction() throws IOException {
        appendTransactions();
        Transactional.checkpoint(log, folder, producers);
        log.releaseFiles();
        Files.delete(folder.resolve(INDEX));
        assertThatThrownBy(this::all).isInstanceOf(DamagedLogException.class).hasMessageContaining(INDEX);
    }

    /** A crash can come between the write of the rows and that of the checkpoint. */
    @Test
    void rowsBehindTheCheckpointAreIgnored() throws IOException {
        appendTransactions();
        log.flush();
        log.flushTransactions(8);
        reopen();
        assertThat(all()).containsExactly(FIRST, SECOND);
        Transactional.checkpoint(log, folder, producers);
        Files.write(folder.resolve(INDEX), new byte[] {1, 2, 3}, StandardOpenOption.APPEND);
        reopen();
        assertThat(all()).containsExactly(FIRST, SECOND);
        assertThat(folder.resolve(INDEX)).hasSize(2 * AbortedIndex.ROW_BYTES);
    }

    @Test
    void aRestartReadsNoMarkerOneByOne() throws IOException {
        int transactions = 50_000;
        List<ByteBuffer> batches = new ArrayList<>();
        for (int i = 0; i < transactions; i++) {
            batches.add(Transactional.batch(2L * i, 1, i, 1));
            batches.add(Transactional.marker(2L * i + 1, 1, false));
        }
        append(batches.toArray(ByteBuffer[]::new));
        long bytes = log.sizeBytes();
        assertThat(readsOfAnOpening()).as("without a checkpoint").isLessThan((int) (bytes / 4096));
        assertThat(all()).hasSize(transactions);
        Transactional.checkpoint(log, folder, producers);
        assertThat(readsOfAnOpening()).as("with a checkpoint").isLessThan(transactions / 50);
        assertThat(all()).hasSize(transactions);
    }

    private int readsOfAnOpening() throws IOException {
        long flushed = log.endOffset();
        log.flush();
        log.close();
        headersRead = 0;
        SegmentFiles counting =
                new SegmentFiles(10, (path, writable) -> new ForwardingFile(ChannelFile.open(path, writable)) {
                    @Override
                    public void read(ByteBuffer into, long position) throws IOException {
                        headersRead++;
                        super.read(into, position);
                    }
                });
        log = PartitionLog.open(folder, LogOptions.DEFAULT, new LogStart(0, flushed), counting, InstantSource.system());
        producers = Transactional.recover(log, folder);
        return headersRead;
    }
}
