package barnabas.log.directory;

import barnabas.log.file.DiskFullException;
import barnabas.log.file.StorageException;
import barnabas.model.Backoff;
import barnabas.model.TopicIdPartition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link ReplicaRecord} of every replica of a broker in one file, {@code state.log}: above all its epoch and
 * its vote (rule L4). Changes that arrive during a flush share the next one, so ten thousand elections need only a
 * handful of flushes. {@link StateFile} reads and writes the file.
 *
 * <p>No change is answered before it is flushed. What the file contains when it is opened counts only after it was
 * written and flushed again. After a failed write or flush, every change fails until the file has been written and
 * flushed again, which is tried after pauses until the file is closed (rule L7). If the file is found damaged, changes
 * fail for good. On a full disk, only those changes fail for which there is no space: the part that was written is cut
 * off again. If there is no space to rewrite the file, it continues to grow.
 *
 * <p>{@link #state} and {@link #update} may be called from any thread and never block. {@link #open} and {@link #close}
 * block.
 */
public final class StateLog implements AutoCloseable {
    /**
     * Limit on the changes that wait for their flush. Further ones are rejected. A replica waits for one change at a
     * time.
     */
    public static final int PENDING_MAX = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(StateLog.class);
    /** Pause before the file is written again after a failure. It doubles with each attempt. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration PAUSE_MAX = Duration.ofSeconds(16);
    /** After this many failed attempts, which take half a minute, the file counts as lost. */
    private static final int TRIES = 5;

    private record Pending(
            TopicIdPartition partition,
            Function<ReplicaRecord, Optional<ReplicaRecord>> change,
            CompletableFuture<ReplicaRecord> answer) {}

    private record Answer(CompletableFuture<ReplicaRecord> to, ReplicaRecord state) {}

    private final Path file;
    private final Executor flushing;
    private final StateFile content;
    private final BiConsumer<Duration, Runnable> later;
    private volatile CompletableFuture<String> lost = new CompletableFuture<>();
    private volatile Map<TopicIdPartition, ReplicaRecord> partitions;

    private final Object queueLock = new Object();
    private ArrayDeque<Pending> queue = new ArrayDeque<>();
    private boolean flushScheduled;
    private @Nullable StorageException failure;
    private boolean closed;

    private final Optional<String> damage;

    private StateLog(
            Path root, Executor flushing, UnaryOperator<FileChannel> disk, BiConsumer<Duration, Runnable> later)
            throws IOException {
        this.file = root.resolve(StateFile.NAME);
        this.flushing = flushing;
        this.content = new StateFile(root, disk);
        this.later = later;
        StateFile.Found found = content.load();
        this.partitions = new ConcurrentHashMap<>(found.states());
        this.damage = found.damage();
        damage.ifPresent(reason -> failure = new StorageException("file=" + file + " is damaged: " + reason, null));
    }

    /**
     * Reads the file. Cuts off a torn end, which was never acknowledged. {@link #damage()} reports any other damage.
     *
     * @param flushing a single thread that writes and flushes, and may block on the disk. It also completes the results
     */
    public static StateLog open(DataDirectory directory, Executor flushing) {
        return open(
                directory.root(),
                flushing,
                UnaryOperator.identity(),
                (pause, step) -> CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, flushing)
                        .execute(step));
    }

    /**
     * For tests.
     *
     * @param disk may replace the file by one that fails
     * @param later runs a step after a pause, on the thread of {@code flushing}
     */
    static StateLog open(
            Path root, Executor flushing, UnaryOperator<FileChannel> disk, BiConsumer<Duration, Runnable> later) {
        try {
            return new StateLog(root, flushing, disk, later);
        } catch (IOException e) {
            throw new StorageException("file=" + root.resolve(StateFile.NAME) + " cannot be opened: " + e, e);
        }
    }

    /** What is wrong with the file. If it is damaged, no replica of the directory may vote or lead (rules L4, L8). */
    public Optional<String> damage() {
        return damage;
    }

    /**
     * Completes with the reason when the file could not be written for half a minute. Until it can be written again, no
     * replica can vote or enter a new epoch. After that, this method returns a new stage.
     */
    public CompletionStage<String> lost() {
        return lost;
    }

    /** The newest flushed state of a partition's replica. {@link ReplicaRecord#NEW} if there is none. */
    public ReplicaRecord state(TopicIdPartition partition) {
        return partitions.getOrDefault(partition, ReplicaRecord.NEW);
    }

    /** The partitions that have a state. */
    public Set<TopicIdPartition> partitions() {
        return Set.copyOf(partitions.keySet());
    }

    /**
     * Changes the state of a partition's replica.
     *
     * @param change a pure function. It gets the newest state, which includes the changes that were queued before
     * @return the new state, once it is flushed. Fails with the exception that {@code change} throws, and then nothing
     *     changes. Or fails with {@link StorageException}, and then it is unknown whether the change is on disk
     */
    public CompletionStage<ReplicaRecord> update(TopicIdPartition partition, UnaryOperator<ReplicaRecord> change) {
        return submit(partition, state -> Optional.of(change.apply(state)));
    }

    /** Forgets a partition whose replica was deleted. */
    public CompletionStage<ReplicaRecord> remove(TopicIdPartition partition) {
        return submit(partition, state -> Optional.empty());
    }

    private CompletionStage<ReplicaRecord> submit(
            TopicIdPartition partition, Function<ReplicaRecord, Optional<ReplicaRecord>> change) {
        CompletableFuture<ReplicaRecord> answer = new CompletableFuture<>();
        synchronized (queueLock) {
            if (failure != null) {
                return CompletableFuture.failedFuture(failure);
            }
            if (queue.size() >= PENDING_MAX) {
                return CompletableFuture.failedFuture(new IllegalStateException(
                        "file=" + file + " pending=" + queue.size() + " has reached the limit"));
            }
            queue.add(new Pending(partition, change, answer));
            if (flushScheduled) {
                return answer;
            }
            flushScheduled = true;
        }
        try {
            flushing.execute(this::flushPending);
        } catch (RejectedExecutionException e) {
            fail(new StorageException("file=" + file + " cannot be flushed, because the broker is stopping", e));
        }
        return answer;
    }

    private synchronized void flushPending() {
        for (List<Pending> batch = take(); !batch.isEmpty(); batch = take()) {
            try {
                flush(batch);
            } catch (IOException e) {
                StorageException failed = new StorageException("file=" + file + " cannot be written: " + e, e);
                if (!(e instanceof DiskFullException)) {
                    fail(failed);
                    writeAgainLater(new Backoff(PAUSE, PAUSE_MAX), 1);
                }
                batch.forEach(pending -> pending.answer().completeExceptionally(failed));
            }
        }
    }

    /** Takes the changes for the next frame. If there are none, the next change schedules a flush again. */
    private List<Pending> take() {
        synchronized (queueLock) {
            List<Pending> batch = new ArrayList<>(Math.min(queue.size(), StateLogFormat.ENTRIES_MAX));
            while (batch.size() < StateLogFormat.ENTRIES_MAX && !queue.isEmpty()) {
                batch.add(queue.remove());
            }
            flushScheduled = !batch.isEmpty();
            return batch;
        }
    }

    private void flush(List<Pending> batch) throws IOException {
        Map<TopicIdPartition, Optional<ReplicaRecord>> changed = new LinkedHashMap<>();
        List<Answer> answers = new ArrayList<>(batch.size());
        for (Pending pending : batch) {
            Optional<ReplicaRecord> known = changed.containsKey(pending.partition())
                    ? changed.get(pending.partition())
                    : Optional.ofNullable(partitions.get(pending.partition()));
            try {
                Optional<ReplicaRecord> next = pending.change().apply(known.orElse(ReplicaRecord.NEW));
                if (!next.equals(known)) {
                    changed.put(pending.partition(), next);
                }
                answers.add(new Answer(pending.answer(), next.orElse(ReplicaRecord.NEW)));
            } catch (RuntimeException refused) {
                pending.answer().completeExceptionally(refused);
            }
        }
        if (!changed.isEmpty()) {
            content.append(changed);
            changed.forEach((partition, state) ->
                    state.ifPresentOrElse(s -> partitions.put(partition, s), () -> partitions.remove(partition)));
        }
        answers.forEach(answer -> answer.to().complete(answer.state()));
        content.rewriteIfMostlyGarbage(partitions);
    }

    private void writeAgainLater(Backoff pauses, int attempt) {
        later.accept(pauses.next(), () -> writeAgain(pauses, attempt));
    }

    /** The disk may have recovered. Changes that have failed may or may not be in the file. */
    private synchronized void writeAgain(Backoff pauses, int attempt) {
        if (closed) {
            return;
        }
        try {
            StateFile.Found found = content.load();
            if (found.damage().isPresent()) {
                throw new IOException(found.damage().get());
            }
            partitions = new ConcurrentHashMap<>(found.states());
            synchronized (queueLock) {
                failure = null;
            }
            if (lost.isDone()) {
                lost = new CompletableFuture<>();
            }
            LOG.info("file={} can be written again", file);
        } catch (IOException e) {
            LOG.error("file={} cannot be written: {}", file, e.toString());
            if (attempt == TRIES) {
                lost.complete("file=" + file + " cannot be written: " + e);
            }
            writeAgainLater(pauses, attempt + 1);
        }
    }

    private void fail(StorageException cause) {
        ArrayDeque<Pending> lost;
        synchronized (queueLock) {
            if (failure == null) {
                failure = cause;
            }
            lost = queue;
            queue = new ArrayDeque<>();
        }
        lost.forEach(pending -> pending.answer().completeExceptionally(cause));
    }

    /** Flushes the queued changes and closes the file. Blocks. Later changes fail. */
    @Override
    public synchronized void close() {
        flushPending();
        closed = true;
        fail(new StorageException("file=" + file + " is closed", null));
        try {
            content.close();
        } catch (IOException e) {
            throw new StorageException("file=" + file + " cannot be closed: " + e, e);
        }
    }
}
