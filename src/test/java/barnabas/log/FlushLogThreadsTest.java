package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.file.DurableFiles;
import barnabas.log.flush.FlushLog;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The flush log with its real threads. */
class FlushLogThreadsTest extends FlushLogFixture {
    private static final int LOGS = 24;

    private final FlushLog.Machine threads = FlushLog.Machine.withThreads(() -> Long.MAX_VALUE, new Random(1));
    private final Flusher flusher = new Flusher(4);
    private final ExecutorService writers = Executors.newFixedThreadPool(LOGS);
    private final FlushLog flushLog =
            new FlushLog(disk.root(), () -> FeatureLevel.WRITE_CACHE, SteppedFlushLog.LIMITS, threads, doubts, process);

    @AfterEach
    void stopThreads() {
        writers.shutdownNow();
        flusher.close();
        threads.stop().run();
    }

    private PartitionLog openWithThreads(int partition) throws IOException {
        return PartitionLog.open(
                folder(partition),
                SteppedFlushLog.OPTIONS,
                LogStart.NEW,
                process.files,
                InstantSource.system(),
                flushLog);
    }

    /** Returns the batch when it is safe. */
    private ByteBuffer appendAndWait(PartitionLog log, int valueBytes) throws Exception {
        ByteBuffer batch = Batches.batch(log.endOffset(), 0, 1, valueBytes);
        log.append(new ByteBuffer[] {batch.duplicate()}, log.endOffset());
        assertThat(flusher.makeDurable(log, log.endOffset(), Runnable::run)
                        .toCompletableFuture()
                        .get())
                .isEqualTo(log.endOffset());
        assertThat(log.view().read(log.endOffset() - 1, 1 << 20, Long.MAX_VALUE, true))
                .isEqualTo(new ReadResult.Batches(batch));
        return batch;
    }

    @Test
    void manyLogsAtOnceKeepAllThatWasAnsweredThroughAPowerCut() throws Exception {
        DurableFiles.createFolders(folder(0).getParent());
        List<Callable<List<ByteBuffer>>> work = new ArrayList<>();
        for (int i = 0; i < LOGS; i++) {
            PartitionLog log = openWithThreads(i);
            Random random = new Random(i);
            work.add(() -> appendAndTruncate(log, random));
        }
        List<Future<List<ByteBuffer>>> answered = writers.invokeAll(work);
        disk.fail(call -> true); // nothing that is under way reaches the disk
        stopThreads();
        disk.heal();
        cutPower();
        assertThat(flushLog.counters().frames()).isPositive();
        for (int i = 0; i < LOGS; i++) {
            assertThat(Compaction.batches(open(i).view()))
                    .isEqualTo(answered.get(i).get());
        }
        assertThat(process.damage).isEmpty();
    }

    private List<ByteBuffer> appendAndTruncate(PartitionLog log, Random random) throws Exception {
        List<ByteBuffer> batches = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            batches.add(appendAndWait(log, random.nextInt(50) == 0 ? 9_000 : random.nextInt(500)));
            if (random.nextInt(30) == 0) {
                // The flush thread copies this batch while it is cut.
                log.append(Batches.one(log.endOffset(), 0, 1, 100), log.endOffset());
                flusher.makeDurable(log, log.endOffset(), Runnable::run);
                batches.removeLast();
                log.truncateTo(batches.size());
            }
        }
        return batches;
    }

    @Test
    void aLateFlushThatHangsDoesNotHoldUpTheFramesOfItsLog() throws Exception {
        PartitionLog log = openWithThreads(0);
        CompletableFuture<Void> hangs = new CompletableFuture<>();
        CompletableFuture<Void> continues = new CompletableFuture<>();
        disk.before = call -> {
            if (call.kind() == Kind.FLUSH && Thread.currentThread().getName().startsWith("barnabas-late-flush")) {
                hangs.complete(null);
                continues.join();
            }
        };
        try {
            while (entriesIn(second) == 0) {
                appendAndWait(log, 100);
            }
            hangs.get();
            long before = flushLog.counters().frames();
            appendAndWait(log, 100); // rule B2
            assertThat(flushLog.counters().frames()).isEqualTo(before + 1);
            assertThat(log.flushedOffset()).isEqualTo(JOINED);
        } finally {
            continues.complete(null);
        }
    }

    /** Rule B7. */
    @Test
    void theLateFlushesOfARoundAreUnderWayTogether() {
        CountDownLatch begun = new CountDownLatch(2);
        Runnable waitsForTheOther = () -> {
            begun.countDown();
            await().until(() -> begun.getCount() == 0);
        };
        assertThatNoException()
                .isThrownBy(() -> threads.sideBySide().accept(List.of(waitsForTheOther, waitsForTheOther)));
    }
}
