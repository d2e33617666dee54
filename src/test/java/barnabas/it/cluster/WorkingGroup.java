package barnabas.it.cluster;

import barnabas.it.cluster.history.QueueHistory;
import barnabas.it.cluster.history.QueueHistory.Delivery;
import barnabas.it.cluster.history.QueueHistory.Job;
import barnabas.it.cluster.history.QueueHistory.Rules;
import barnabas.it.cluster.history.QueueHistory.Times;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** A share group whose members accept, release and reject records, stall until their locks expire, and crash. */
final class WorkingGroup extends ChangingGroup {
    static final Duration LOCK = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

    /** The share of polls after which a member stalls, and that after which it crashes. */
    private static final double MISHAPS = 0.01;

    private static final double RELEASES = 0.15;
    private static final double REJECTS = 0.03;

    /** With dead letters, one of so many records is always released. */
    private static final int POISON_EVERY = 50;

    private final Cluster cluster;
    private final String name;
    private final String topic;
    private final Rules rules;
    private final Random random;
    private final QueueHistory history;
    private final ConcurrentMap<Integer, Long> lastConfirmed = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> mishaps = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isCalm;
    private Duration requestTimeout = Duration.ofSeconds(2);

    WorkingGroup(Cluster cluster, String name, String topic, Rules rules, long seed) {
        this.cluster = cluster;
        this.name = name;
        this.topic = topic;
        this.rules = rules;
        this.random = new Random(seed + name.hashCode());
        this.history = new QueueHistory(rules);
    }

    /** Sets the group's settings. It begins at the latest offsets, which is the default. */
    void configure(String deadLetterTopic) throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("share.record.lock.duration.ms", Long.toString(LOCK.toMillis()));
        settings.put("share.delivery.count.limit", Integer.toString(rules.deliveryLimit()));
        settings.put("barnabas.share.order", rules.isOrdered() ? "key" : "none");
        settings.put("barnabas.share.delay.headers", Boolean.toString(rules.hasDelays()));
        settings.put("barnabas.share.backoff.ms", rules.hasDeadLetters() ? "50" : "0");
        if (rules.hasDeadLetters()) {
            settings.put("errors.deadletterqueue.topic.name", deadLetterTopic);
            settings.put("errors.deadletterqueue.copy.record.enable", Boolean.toString(rules.isOrdered()));
        }
        cluster.configureGroup(name, settings);
    }

    private final class Worker extends Member {
        Worker() {
            super("working");
        }

        @Override
        public void run() {
            try {
                // While a heartbeat is overdue, both threads of Kafka's consumer are in a busy loop (KAFKA-20253). A
                // dozen members would take all processors from the brokers, just when the next coordinator loads.
                OneProcessor.confineCurrentThread();
                while (!isLeaving()) {
                    workUntilCrash();
                }
            } catch (RuntimeException | IOException | InterruptedException unexpected) {
                failures.add("a member failed: " + unexpected);
                unexpected.printStackTrace();
            }
        }

        private void workUntilCrash() throws InterruptedException {
            long joined = System.nanoTime();
            ShareConsumer<byte[], byte[]> consumer = consumer();
            try {
                consumer.subscribe(List.of(topic));
                boolean isAlive = true;
                long emptyPoll = joined;
                while (isAlive && !isLeaving()) {
                    long polled = System.nanoTime();
                    ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                    emptyPoll = records.isEmpty() ? polled : emptyPoll;
                    isAlive = records.isEmpty() || work(consumer, records, joined, emptyPoll);
                }
            } finally {
                // Without time to close, a consumer just drops its connections, as a process that has crashed.
                close(consumer, isLeaving() ? CLOSE_MAX : Duration.ZERO);
            }
        }
    }

    /**
     * With a record limit, a consumer waits at each empty broker in turn, and may get fewer records than are written.
     * The member of a calm group is alone and is never replaced, so it must not have one.
     */
    private ShareConsumer<byte[], byte[]> consumer() {
        return cluster.clients()
                .shareConsumer(Map.of(
                        "group.id",
                        name,
                        "share.acknowledgement.mode",
                        "explicit",
                        "share.acquire.mode",
                        !isCalm && random.nextBoolean() ? "record_limit" : "batch_optimized",
                        "max.poll.records",
                        isCalm ? 500 : 1 + random.nextInt(30),
                        "fetch.max.wait.ms",
                        100,
                        "request.timeout.ms",
                        (int) requestTimeout.toMillis(),
                        "default.api.timeout.ms",
                        2 * (int) requestTimeout.toMillis()));
    }

    private void close(ShareConsumer<byte[], byte[]> consumer, Duration atMost) {
        try {
            consumer.close(atMost);
        } catch (KafkaException unfinished) {
            count("unfinished close");
        }
    }

    /** Acknowledges the records of a poll, and records what became of them. Returns false if the member crashes. */
    private boolean work(
            ShareConsumer<byte[], byte[]> consumer,
            ConsumerRecords<byte[], byte[]> records,
            long joined,
            long emptyPoll)
            throws InterruptedException {
        long received = System.nanoTime();
        long receivedMs = System.currentTimeMillis();
        boolean crashes = happens("crash");
        if (happens("stall")) {
            // Around the end of the lock, so that acknowledgements also race with it.
            Thread.sleep(LOCK.toMillis() - 200 + random.nextInt(700));
        }
        Map<Job, AcknowledgeType> types = new HashMap<>();
        if (!crashes) {
            for (ConsumerRecord<byte[], byte[]> record : records) {
                AcknowledgeType type = decide(record);
                types.put(JobWriter.job(record), type);
                consumer.acknowledge(record, type);
            }
        }
        long sent = System.nanoTime();
        Set<Integer> confirmed = crashes ? Set.of() : commit(consumer);
        Times times = new Times(joined, emptyPoll, received, sent, System.nanoTime());
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Job job = JobWriter.job(record);
            history.delivered(new Delivery(
                    job,
                    record.deliveryCount().orElseThrow(),
                    receivedMs,
                    types.get(job),
                    confirmed.contains(record.partition()),
                    times));
        }
        confirmed.forEach(partition -> lastConfirmed.put(partition, sent));
        return !crashes;
    }

    /**
     * Without dead letters, a record must stay far from its limit: a last delivery that no consumer sees would look like
     * a loss.
     */
    private AcknowledgeType decide(ConsumerRecord<byte[], byte[]> record) {
        if (rules.hasDeadLetters() && record.offset() % POISON_EVERY == 0) {
            return AcknowledgeType.RELEASE;
        }
        double dice = random.nextDouble();
        if (dice < RELEASES && record.deliveryCount().orElseThrow() < 3) {
            return AcknowledgeType.RELEASE;
        }
        return dice > 1 - REJECTS ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    /** Returns the partitions whose acknowledgements were confirmed. */
    private Set<Integer> commit(ShareConsumer<byte[], byte[]> consumer) {
        Set<Integer> confirmed = new HashSet<>();
        try {
            consumer.commitSync()
                    .forEach((partition, failure) -> failure.ifPresentOrElse(
                            refused -> count(refused.getClass().getSimpleName()),
                            () -> confirmed.add(partition.partition())));
        } catch (TimeoutException unknown) {
            count("TimeoutException");
        }
        return confirmed;
    }

    private boolean happens(String mishap) {
        boolean happens = !isCalm && random.nextDouble() < MISHAPS;
        if (happens) {
            count(mishap);
        }
        return happens;
    }

    private void count(String mishap) {
        mishaps.merge(mishap, 1, Integer::sum);
    }

    @Override
    protected Member newMember() {
        return new Worker();
    }

    /** From now on, members neither stall nor crash. */
    void calmDown() {
        isCalm = true;
    }

    boolean hasDeadLetters() {
        return rules.hasDeadLetters();
    }

    /** Call this BEFORE members join. */
    void useDefaultTimeouts() {
        requestTimeout = Availability.DEFAULT_TIMEOUT;
    }

    Duration requestTimeout() {
        return requestTimeout;
    }

    boolean isCalm() {
        return isCalm;
    }

    /** Whether an acknowledgement that was sent after this moment has been confirmed. */
    boolean hasConfirmedSince(int partition, long nanos) {
        return lastConfirmed.getOrDefault(partition, nanos) - nanos > 0;
    }

    /** The lag of each partition that has a start offset; -1 if it is not known. */
    Map<Integer, Long> lags() throws Exception {
        Map<TopicPartition, SharePartitionOffsetInfo> offsets = cluster.admin()
                .listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name)
                .get(20, TimeUnit.SECONDS);
        Map<Integer, Long> lags = new HashMap<>();
        offsets.forEach((partition, info) -> Optional.ofNullable(info)
                .ifPresent(known -> lags.put(partition.partition(), known.lag().orElse(-1L))));
        return lags;
    }

    String name() {
        return name;
    }

    QueueHistory history() {
        return history;
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        return name + " " + history + " mishaps=" + mishaps;
    }
}
