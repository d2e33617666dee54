package barnabas.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
    private static final long TIMEOUT_SECONDS = 20;

    private final List<WorkerPool> pools = new ArrayList<>();
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();

    private WorkerPool pool(int threads) {
        WorkerPool pool = new WorkerPool(threads, work -> {
            Thread thread = new Thread(work);
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((of, failure) -> failures.add(failure));
            return thread;
        });
        pools.add(pool);
        return pool;
    }

    @AfterEach
    void stop() {
        pools.forEach(WorkerPool::shutdown);
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void whatATaskGivesRiseToRunsOnTheSameThreadInOrder() throws Exception {
        WorkerPool pool = pool(4);
        Queue<Thread> threads = new ConcurrentLinkedQueue<>();
        Queue<Integer> order = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(5);
        pool.execute(() -> {
            for (int i = 0; i < 5; i++) {
                int number = i;
                pool.execute(() -> {
                    threads.add(Thread.currentThread());
                    order.add(number);
                    done.countDown();
                });
            }
        });
        await(done);
        assertThat(order).containsExactly(0, 1, 2, 3, 4);
        assertThat(threads).containsOnly(threads.peek());
    }

    @Test
    void aTaskThatFailsEndsNoWorker() throws Exception {
        WorkerPool pool = pool(1);
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(() -> {
            throw new IllegalStateException("a defect");
        });
        pool.execute(() -> {
            throw new AssertionError("an error");
        });
        pool.execute(done::countDown);
        await(done);
        assertThat(failures).extracting(Throwable::getMessage).containsExactly("a defect", "an error");
    }

    @Test
    void aSocketIsReportedOnceForEachRequest() throws Exception {
        WorkerPool pool = pool(1);
        Pipe pipe = pipe();
        BlockingQueue<String> reports = new LinkedBlockingQueue<>();
        SocketWatch watch = pool.watch(pipe.source(), () -> reports.add("readable"));
        pipe.sink().write(ByteBuffer.wrap(new byte[1]));
        CountDownLatch looked = new CountDownLatch(1);
        pool.execute(() -> pool.execute(looked::countDown));
        await(looked);
        assertThat(reports).isEmpty();
        watch.awaitReadable();
        assertThat(reports.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo("readable");
        watch.awaitReadable();
        assertThat(reports.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo("readable");
    }

    private static Pipe pipe() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().configureBlocking(false);
        return pipe;
    }

    /**
     * On one thread: an actor that always has more to do, as a busy connection, tasks that take long, as a slow
     * partition, and a third client.
     */
    @Test
    void aClientWaitsOnlyForSomeTasksOfTheOthers() throws Exception {
        WorkerPool pool = pool(1);
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger tasksOfOthers = new AtomicInteger();
        pool.execute(new Runnable() {
            @Override
            public void run() {
                tasksOfOthers.incrementAndGet();
                if (!over.get()) {
                    pool.execute(this);
                }
            }
        });
        pool.execute(new Runnable() {
            @Override
            public void run() {
                tasksOfOthers.incrementAndGet();
                spin(1_000_000);
                if (!over.get()) {
                    pool.execute(this);
                }
            }
        });
        Pipe client = pipe();
        BlockingQueue<Integer> waited = new LinkedBlockingQueue<>();
        AtomicInteger asked = new AtomicInteger();
        SocketWatch watch = pool.watch(client.source(), () -> waited.add(tasksOfOthers.get() - asked.get()));
        client.sink().write(ByteBuffer.wrap(new byte[1]));
        try {
            for (int i = 0; i < 20; i++) {
                asked.set(tasksOfOthers.get());
                watch.awaitReadable();
                assertThat(waited.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isBetween(0, 2 * Worker.TASKS_PER_SELECT);
            }
        } finally {
            over.set(true);
        }
    }

    @Test
    void aClientWaitsForFewerTasksIfTheyAreSlow() throws Exception {
        WorkerPool pool = pool(1);
        AtomicInteger finished = new AtomicInteger();
        BlockingQueue<Integer> waited = new LinkedBlockingQueue<>();
        Pipe client = pipe();
        client.sink().write(ByteBuffer.wrap(new byte[1]));
        SocketWatch watch = pool.watch(client.source(), () -> waited.add(finished.get()));

        pool.execute(() -> {
            for (int i = 0; i < Worker.TASKS_PER_SELECT; i++) {
                pool.execute(() -> {
                    spin(Worker.NANOS_PER_SELECT / 5);
                    finished.incrementAndGet();
                });
            }
            watch.awaitReadable();
        });

        assertThat(waited.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isBetween(0, Worker.TASKS_PER_SELECT / 2);
    }

    private static void spin(long nanos) {
        long began = System.nanoTime();
        while (System.nanoTime() - began < nanos) {
            Thread.onSpinWait();
        }
    }

    @Test
    void otherWorkersTakeWhatWaitsBehindALongTask() throws Exception {
        WorkerPool pool = pool(2);
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch behind = new CountDownLatch(2);
        Pipe client = pipe();
        client.sink().write(ByteBuffer.wrap(new byte[1]));
        pool.execute(() -> {
            pool.execute(behind::countDown);
            Worker stalled = Worker.current();
            try {
                stalled.watch(client.source(), behind::countDown).awaitReadable();
                release.await();
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        try {
            await(behind);
        } finally {
            release.countDown();
        }
    }

    @Test
    void acceptedTasksStillRunAfterAShutdown() throws Exception {
        WorkerPool pool = pool(2);
        AtomicInteger done = new AtomicInteger();
        CountDownLatch begun = new CountDownLatch(1);
        for (int i = 0; i < 1_000; i++) {
            pool.execute(() -> {
                begun.countDown();
                done.incrementAndGet();
            });
        }
        await(begun);
        pool.shutdown();
        assertThat(pool.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(done).hasValue(1_000);
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }
}
