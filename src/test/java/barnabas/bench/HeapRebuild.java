package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.Jobs;
import barnabas.bench.load.Workers;
import barnabas.it.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * Kills the leader of a partition whose records are due tomorrow, just before one more record at its end is due. The
 * next leader delivers that record only when it has rebuilt the whole heap (rule Q26). So the time from the kill to the
 * delivery includes the election and the client's search for the leader.
 */
record HeapRebuild(int records) implements QueueExercise {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int DUE_IN_MS = 2000;
    private static final int KILL_BEFORE_MS = 100;

    @Override
    public void prepare(Bout bout) throws Exception {
        bout.createTopic(bout.keptTopic(), 1);
        configure(bout, bout.keptTopic(), Map.of("barnabas.share.delay.headers", "true"));
        long tomorrow = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1);
        try (Jobs jobs = Jobs.inBatches(bout.cluster().bootstrap(), bout.keptTopic(), 1)) {
            for (int i = 0; i < records; i++) {
                jobs.sendDueAt(tomorrow + Math.floorMod(i * 7919L, records));
            }
        }
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        String topic = bout.keptTopic();
        Node leader;
        double rebuiltMs;
        try (Jobs jobs = Jobs.atOnce(bout.cluster().bootstrap(), topic, 1);
                ShareConsumer<byte[], byte[]> consumer =
                        Workers.consumer(bout.cluster().bootstrap(), topic, Map.of())) {
            consumer.subscribe(List.of(topic));
            long soonMs = System.currentTimeMillis() + KILL_BEFORE_MS;
            jobs.sendDueAt(soonMs);
            accept(consumer, soonMs); // the present leader has the whole heap

            long dueMs = System.currentTimeMillis() + DUE_IN_MS;
            jobs.sendDueAt(dueMs);
            jobs.send();
            accept(consumer, 0); // the saved cursor is beyond the record that is due next
            leader = bout.cluster().leader(topic, 0);
            Thread.sleep(Math.max(0, dueMs - KILL_BEFORE_MS - System.currentTimeMillis()));
            long killedMs = System.currentTimeMillis();
            leader.kill();
            rebuiltMs = accept(consumer, dueMs) - killedMs;
        }
        long lag = lag(bout);
        restart(bout, leader, Topic.GROUP_METADATA_TOPIC_NAME);
        return Outcome.of(
                Map.of(Figure.REBUILT, rebuiltMs),
                lag == records ? "" : "delayed=" + records + " lag=" + lag,
                List.of());
    }

    /** Waits for the record with this time, which must be the next one. Returns when it was delivered. */
    private static long accept(ShareConsumer<byte[], byte[]> consumer, long dueMs) {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (System.nanoTime() - deadline < 0) {
            long deliveredMs = -1;
            for (ConsumerRecord<byte[], byte[]> job : consumer.poll(POLL)) {
                deliveredMs = System.currentTimeMillis();
                if (Jobs.dueMs(job) != dueMs || deliveredMs < dueMs) {
                    throw new AssertionError(
                            "expected dueMs=" + dueMs + ", but got dueMs=" + Jobs.dueMs(job) + " at ms=" + deliveredMs);
                }
            }
            if (deliveredMs >= 0 && consumer.commitSync().values().stream().allMatch(failure -> failure.isEmpty())) {
                return deliveredMs;
            }
        }
        throw new AssertionError("the record with dueMs=" + dueMs + " was not confirmed");
    }

    private static long lag(Bout bout) throws Exception {
        String topic = bout.keptTopic();
        return bout.cluster()
                .admin()
                .listShareGroupOffsets(Map.of(topic, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(topic)
                .get(1, TimeUnit.MINUTES)
                .get(new TopicPartition(topic, 0))
                .lag()
                .orElse(-1L);
    }

    @Override
    public void finish(Bout bout) throws Exception {
        bout.deleteTopic(bout.keptTopic());
    }
}
