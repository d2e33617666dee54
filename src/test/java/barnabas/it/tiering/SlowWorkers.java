package barnabas.it.tiering;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** Members of a share group that take one job at a time, and half a second for each. */
public final class SlowWorkers implements AutoCloseable {
    private static final Duration JOB = Duration.ofMillis(500);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> workers = new ArrayList<>();
    private final AtomicLong jobBytes = new AtomicLong();
    private final Set<Integer> partitions = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    public SlowWorkers(OldRecords jobs, int count) throws Exception {
        jobs.cluster().configureGroup(jobs.topic(), Map.of("share.auto.offset.reset", "earliest"));
        for (int worker = 0; worker < count; worker++) {
            workers.add(threads.submit(() -> work(jobs)));
        }
    }

    private boolean work(OldRecords jobs) throws InterruptedException {
        try (ShareConsumer<byte[], byte[]> consumer = jobs.cluster()
                .clients()
                .shareConsumer(Map.of(
                        "group.id", jobs.topic(), "max.poll.records", 1, "share.acquire.mode", "record_limit"))) {
            consumer.subscribe(List.of(jobs.topic()));
            while (!isClosed) {
                for (ConsumerRecord<byte[], byte[]> job : consumer.poll(JOB)) {
                    jobBytes.addAndGet(job.value().length);
                    partitions.add(job.partition());
                    Thread.sleep(JOB.toMillis());
                }
            }
        }
        return true;
    }

    public long jobBytes() {
        return jobBytes.get();
    }

    /** From how many partitions jobs have come. */
    public int partitions() {
        return partitions.size();
    }

    @Override
    public void close() throws Exception {
        isClosed = true;
        threads.shutdown();
        for (Future<?> worker : workers) {
            worker.get();
        }
    }
}
