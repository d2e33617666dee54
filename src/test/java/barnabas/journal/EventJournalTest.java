package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.persistence.PersistentRepr;
import akka.serialization.SerializationExtension;
import barnabas.log.SegmentFiles;
import barnabas.log.file.FolderLock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Akka requests replays from any thread and at any time. */
class EventJournalTest {
    private static final EventRange ALL = new EventRange(1, Long.MAX_VALUE, Long.MAX_VALUE);

    @TempDir
    Path dir;

    private final ExecutorService blocking = Executors.newFixedThreadPool(2);
    private final SegmentFiles files = new SegmentFiles(SegmentFiles.OPEN_MAX);
    /** Runs once, when the journal next submits work to the pool. */
    private final AtomicReference<Runnable> meanwhile = new AtomicReference<>();

    private JournalDriver system;
    private EventJournal journal;

    @BeforeEach
    void open() {
        system = JournalDriver.open(dir.resolve("unused"));
        journal = new EventJournal(
                new JournalSettings(dir, false, 1 << 20, 2),
                files,
                this::submit,
                new EventCodec(SerializationExtension.get(system.system), InstantSource.system()),
                new LongAdder());
    }

    private void submit(Runnable work) {
        Runnable first = meanwhile.getAndSet(null);
        if (first != null) {
            first.run();
        }
        blocking.execute(work);
    }

    @AfterEach
    void close() {
        journal.close().join();
        blocking.shutdown();
        system.close();
    }

    @Test
    void aReplayWaitsWhileIdleLogsAreClosed() throws Exception {
        for (int actor = 0; actor < 4; actor++) {
            write(actor);
        }
        CompletableFuture<List<Object>> other = new CompletableFuture<>();
        Thread otherThread = new Thread(() -> replay(1).thenAccept(other::complete));
        meanwhile.set(() -> {
            otherThread.start();
            awaitBlockedOrEnded(otherThread);
        });
        assertThat(replay(0).get(20, TimeUnit.SECONDS)).containsExactly("event of 0");
        assertThat(other.get(20, TimeUnit.SECONDS)).containsExactly("event of 1");
        journal.close().join();
        assertThat(files.openCount())
                .as("open files after the journal was closed")
                .isZero();
    }

    @Test
    void aLateReplayDoesNotLockTheFolderAgain() throws Exception {
        write(0);
        journal.close().join();
        assertThatThrownBy(() -> replay(0).join()).hasMessageContaining("has stopped");
        FolderLock.acquire(dir.resolve("events")).close();
    }

    private void write(int actor) {
        PersistentRepr event = system.event("actor" + actor, 1, "event of " + actor);
        journal.write("actor" + actor, List.of(system.atomic(event))).join();
    }

    private CompletableFuture<List<Object>> replay(int actor) {
        List<Object> payloads = new ArrayList<>();
        return journal.replay("actor" + actor, ALL, event -> payloads.add(event.payload()))
                .thenApply(done -> payloads);
    }

    private static void awaitBlockedOrEnded(Thread thread) {
        Set<Thread.State> there = Set.of(Thread.State.BLOCKED, Thread.State.WAITING, Thread.State.TERMINATED);
        await("the other replay has reached the journal").until(() -> there.contains(thread.getState()));
    }
}
