package barnabas.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The consumers of a share group, each on its own thread. They accept every record. Each waits with its first records
 * until {@link #begin}, so the first members do not drain the queue while the others join.
 */
public final class Workers implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    /** Longer than a lock, after which a record that a consumer has not received comes again. */
    private static final Duration MISSING_MAX = Duration.ofSeconds(45);

    /**
     * How the consumers work.
     *
     * @param commits whether they call {@code commitSync} after each poll. If not, the next fetch acknowledges
     * @param workMs how long they take for each poll
     * @param onRecord sees each record when it is delivered, on the thread of its consumer
     */
    public record Plan(
            int consumers,
            Map<String, Object> settings,
            boolean commits,
            int workMs,
            Consumer<ConsumerRecord<byte[], byte[]>> onRecord) {

        public static Plan pollsOf(int records, int consumers) {
            return new Plan(consumers, Map.of("max.poll.records", records), false, 0, record -> {});
        }

        public static Plan oneByOne(int consumers, int workMs) {
            return new Plan(
                    consumers,
                    Map.of("max.poll.records", 1, "share.acquire.mode", "record_limit"),
                    true,
                    workMs,
                    record -> {});
        }

        public Plan committing() {
            return new Plan(consumers, settings, true, workMs, onRecord);
        }

        public Plan watchedBy(Consumer<ConsumerRecord<byte[], byte[]>> watcher) {
            return new Plan(consumers, settings, commits, workMs, watcher);
        }

        /** The same with a check that the records of each key arrive in their order. */
        public Plan checkingOrder(Confirmations confirmations) {
            AtomicIntegerArray last = new AtomicIntegerArray(Jobs.KEYS);
            return watchedBy(job -> {
                if (last.getAndSet(Jobs.key(job), Jobs.number(job)) > Jobs.number(job)) {
                    confirmations.found("key=" + Jobs.key(job) + " is out of order at offset=" + job.offset());
                }
            });
        }
    }

    private final Plan plan;
    private final Confirmations confirmations;
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ending = new CountDownLatch(1);
    private final AtomicInteger slowPolls = new AtomicInteger();
    private volatile Duration slowPoll = Duration.ZERO;
    private volatile long confirmedBeforeSlowPolls;
    private volatile boolean isClosed;

    public Workers(String bootstrap, String group, String topic, Plan plan, Confirmations confirmations) {
        this.plan = plan;
        this.confirmations = confirmations;
        for (int i = 0; i < plan.consumers(); i++) {
            boolean isFirst = i == 0;
            threads.add(new Thread(
                    () -> run(consumer(bootstrap, group, plan.settings()), topic, isFirst), "worker-" + i));
        }
        threads.forEach(Thread::start);
    }

    /** A consumer with Kafka's default settings, except for these. */
    public static ShareConsumer<byte[], byte[]> consumer(String bootstrap, String group, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of("bootstrap.servers", bootstrap, "group.id", group, "enable.metrics.push", false));
        return new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private void run(ShareConsumer<byte[], byte[]> consumer, String topic, boolean isFirst) {
        try {
            consumer.setAcknowledgementCommitCallback(this::answered);
            consumer.subscribe(List.of(topic));
            while (!isClosed) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    work(records, isFirst);
                    if (plan.commits()) {
                        consumer.commitSync();
                    }
                }
            }
        } catch (RuntimeException | InterruptedException failure) {
            confirmations.found("a consumer failed: " + failure);
        } finally {
            consumer.close(CLOSE_MAX);
        }
    }

    private void work(ConsumerRecords<byte[], byte[]> records, boolean isFirst) throws InterruptedException {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            confirmations.delivered(record.partition(), record.offset(), Jobs.number(record));
            plan.onRecord().accept(record);
        }
        begun.await();
        if (isFirst && !slowPoll.isZero()) {
            if (slowPolls.get() == 0) {
                confirmedBeforeSlowPolls = confirmations.count();
            }
            slowPolls.incrementAndGet();
            ending.await(slowPoll.toNanos(), TimeUnit.NANOSECONDS);
        } else if (plan.workMs() > 0) {
            Thread.sleep(plan.workMs());
        }
    }

    private void answered(Map<TopicIdPartition, Set<Long>> offsets, Exception failure) {
        offsets.forEach((partition, ofPartition) -> {
            if (failure == null) {
                confirmations.confirmed(partition.partition(), ofPartition, System.nanoTime());
            } else {
                confirmations.failed(partition.partition(), ofPartition);
            }
        });
    }

    public void begin() {
        begun.countDown();
    }

    /** From now on, one consumer takes this long for each poll. */
    public void slowDownOne(Duration each) {
        slowPoll = each;
    }

    /** How many polls the slow consumer has begun to work on. */
    public int slowPolls() {
        return slowPolls.get();
    }

    /** The count at the very moment of the first slow poll. Apache Kafka's burst is over a few milliseconds later. */
    public long confirmedBeforeSlowPolls() {
        return confirmedBeforeSlowPolls;
    }

    /** Lets all consumers work at full speed until these records are acknowledged. The turn is void if one is not. */
    public void finish(BitSet expected) throws InterruptedException {
        ending.countDown();
        long deadline = System.nanoTime() + MISSING_MAX.toNanos();
        while (confirmations.missing(expected) > 0 && confirmations.fault().isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                confirmations.found(
                        "expected=" + expected.cardinality() + " missing=" + confirmations.missing(expected));
            }
            Thread.sleep(20);
        }
    }

    /** The same for all records with a lower number than this. */
    public void finish(int records) throws InterruptedException {
        BitSet all = new BitSet();
        all.set(0, records);
        finish(all);
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        begun.countDown();
        ending.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
