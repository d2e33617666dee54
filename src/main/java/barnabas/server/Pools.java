package barnabas.server;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads for long work, which would hold up all other blocking work. Idle ones end by themselves. */
final class Pools {
    /** Disks serve several reads at the same time faster than one after the other. */
    private static final int COLD_READERS = 8;
    /** A read behind so many others would hardly end before its client has given up. */
    private static final int COLD_READS_WAITING_MAX = 4096;

    private Pools() {}

    /** Reads old records. It rejects a read if too many wait. */
    static Executor coldReads() {
        return pool("barnabas-cold-reads-", COLD_READERS, new LinkedBlockingQueue<>(COLD_READS_WAITING_MAX));
    }

    /** Builds Kafka responses with thousands of partitions, and leaves half of the processors to other work. */
    static Executor largeResponses() {
        return pool(
                "barnabas-large-responses-", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    }

    /** Makes the balancer's plans, one at a time. */
    static Executor balancer() {
        return pool("barnabas-balancer-", 1);
    }

    /** Parses and compares schemas, one at a time. The registry limits how many wait (rule R5). */
    static Executor schemaAnalyses() {
        return pool("barnabas-schemas-", 1);
    }

    /** Builds the responses with the registry's answers. One with a large schema takes some MiB. */
    static Executor schemaAnswers() {
        return pool("barnabas-schema-answers-", 2);
    }

    private static Executor pool(String name, int threads) {
        return pool(name, threads, new LinkedBlockingQueue<>());
    }

    private static Executor pool(String name, int threads, BlockingQueue<Runnable> waiting) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 30, TimeUnit.SECONDS, waiting, work -> {
            Thread thread = new Thread(work, name + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
