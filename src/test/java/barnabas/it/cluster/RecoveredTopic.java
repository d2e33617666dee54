package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.LiveFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** A topic of a {@link RecoveryRun}. It is written, tiered and compacted, and knows what its consumers have to get. */
final class RecoveredTopic {
    private static final int ACTIONS_PER_STEP = 2;
    private static final long SEGMENT_MS = 50;

    /** A write of several records has one with this key. Compaction removes all but the last of these. */
    private static final String REUSED_KEY = "alice";

    private enum Action {
        WRITE,
        /** Switches tiering on, and keeps the local segments. */
        UPLOAD,
        /** Switches tiering on, and keeps only what is not uploaded. */
        DROP_LOCAL,
        SWITCH_OFF,
        /** Switches tiering off first. */
        COMPACT,
        /** Moves the log start, as retention does. */
        DELETE_OLDEST
    }

    /**
     * What a copy of a broker has.
     *
     * @param storeDeletions how often objects had been deleted until then
     */
    record Snapshot(NavigableMap<Long, String> records, boolean isTiered, int storeDeletions) {}

    private final Cluster cluster;
    private final TopicPartition partition;
    private final Random random;
    private final List<String> story = new ArrayList<>();

    /** The values that consumers must get, by offset. Each value is written once in a run. */
    private NavigableMap<Long, String> expected = new TreeMap<>();

    private int written;
    private boolean isTiered;
    private int storeDeletions;

    /** The lost history has deleted objects that the copy needs. */
    private boolean mayLackObjects;

    /** An older copy runs, and no recovery has followed. */
    private boolean mayStopUploads;

    RecoveredTopic(Cluster cluster, String name, long seed) {
        this.cluster = cluster;
        this.partition = new TopicPartition(name, 0);
        this.random = new Random(seed);
    }

    String name() {
        return partition.topic();
    }

    void create() throws Exception {
        cluster.createTopic(
                name(), 1, Map.of("segment.ms", Long.toString(SEGMENT_MS), "min.cleanable.dirty.ratio", "0"));
    }

    void act() throws Exception {
        write();
        for (int i = 0; i < ACTIONS_PER_STEP; i++) {
            Action action = Action.values()[random.nextInt(Action.values().length)];
            story.add(action.name());
            switch (action) {
                case WRITE -> write();
                case UPLOAD -> upload();
                case DROP_LOCAL -> dropLocal();
                case SWITCH_OFF -> switchOff();
                case COMPACT -> compact();
                case DELETE_OLDEST -> deleteBelow(expected.isEmpty() ? 0 : expected.firstKey() + 1);
            }
        }
        check();
    }

    /** In the end, consumers get all records from the store. */
    void finish() throws Exception {
        story.add("finish");
        dropLocal();
        check();
    }

    /** Few sizes, so that two histories often cut their segments at the same offsets. */
    private void write() throws Exception {
        write(3 * (1 + random.nextInt(2)));
    }

    private void write(int records) throws Exception {
        Thread.sleep(SEGMENT_MS + 1); // closes the segment before
        Map<String, Future<RecordMetadata>> sent = new TreeMap<>();
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            for (int left = records; left > 0; left--) {
                String key = left == 2 ? REUSED_KEY : "key " + written;
                String value = "<" + key + "=" + written++ + ">";
                sent.put(
                        value, producer.send(new ProducerRecord<>(name(), key.getBytes(UTF_8), value.getBytes(UTF_8))));
            }
        }
        for (Map.Entry<String, Future<RecordMetadata>> each : sent.entrySet()) {
            expected.put(each.getValue().get().offset(), each.getKey());
        }
    }

    private void upload() throws Exception {
        switchOn("-2");
        long closedBelow = offset(OffsetSpec.latest());
        write();
        await("the closed segments are uploaded")
                .ignoreExceptions()
                .until(() -> offset(OffsetSpec.earliestPendingUpload()) >= closedBelow || hasStoppedUploads());
    }

    private void dropLocal() throws Exception {
        switchOn("1");
        long end = offset(OffsetSpec.latest());
        await("the records are only in the store")
                .ignoreExceptions()
                .until(() -> offset(OffsetSpec.earliestLocal()) >= end || hasStoppedUploads());
    }

    private void switchOn(String localRetentionMs) throws Exception {
        cluster.configureTopic(name(), Map.of("remote.storage.enable", "true", "local.retention.ms", localRetentionMs));
        isTiered = true;
    }

    private boolean hasStoppedUploads() throws IOException, InterruptedException {
        return mayStopUploads
                && cluster.broker(1)
                        .get("/api/topics/" + name() + "/tiering")
                        .contains("\"conflict\":\"other-history\"");
    }

    private void switchOff() throws Exception {
        cluster.configureTopic(
                name(), Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        await("the leader has given up the store")
                .ignoreExceptions()
                .until(() -> offset(OffsetSpec.earliestPendingUpload()) < 0
                        && offset(OffsetSpec.earliest()) == offset(OffsetSpec.earliestLocal()));
        if (isTiered) {
            expected.headMap(offset(OffsetSpec.earliest())).clear();
            storeDeletions++;
        }
        isTiered = false;
    }

    private void compact() throws Exception {
        switchOff();
        write();
        List<String> replaced = new ArrayList<>(expected.values().stream()
                .filter(value -> value.contains(REUSED_KEY))
                .toList());
        replaced.removeLast();
        // Closes the segment with the value that stays, because compaction does not read the active one.
        write(1);
        cluster.configureTopic(name(), Map.of("cleanup.policy", "compact"));
        await("each replica has removed " + replaced)
                .ignoreExceptions()
                .until(() -> cluster.nodes().stream()
                        .map(node -> new String(LiveFiles.contents(node.partitionFolder(name(), 0)), ISO_8859_1))
                        .allMatch(bytes -> replaced.stream().noneMatch(bytes::contains)));
        cluster.configureTopic(name(), Map.of("cleanup.policy", "delete"));
        expected.values().removeAll(new HashSet<>(replaced));
    }

    private void deleteBelow(long offset) throws Exception {
        cluster.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get(30, TimeUnit.SECONDS);
        expected.headMap(offset).clear();
        storeDeletions++;
    }

    Snapshot snapshot() {
        story.add("copy");
        return new Snapshot(new TreeMap<>(expected), isTiered, storeDeletions);
    }

    void goBackTo(Snapshot copy) {
        story.add("back");
        expected = new TreeMap<>(copy.records());
        isTiered = copy.isTiered();
        mayLackObjects = storeDeletions > copy.storeDeletions();
        mayStopUploads = true;
    }

    void recovered() {
        story.add("recover");
        mayStopUploads = false;
    }

    /** Consumers get each expected record, and no other: neither a removed one nor one of a lost history. */
    void check() throws Exception {
        if (mayLackObjects) {
            // As the manual says for objects that are lost.
            mayLackObjects = false;
            deleteBelow(offset(OffsetSpec.earliestLocal()));
        }
        Map<Long, String> served = new TreeMap<>();
        for (ConsumerRecord<byte[], byte[]> record :
                cluster.clients().readAll(name()).get(0)) {
            served.put(record.offset(), new String(record.value(), UTF_8));
        }
        assertThat(served).isEqualTo(expected);
    }

    private long offset(OffsetSpec wanted) throws Exception {
        return cluster.offset(partition, wanted);
    }

    @Override
    public String toString() {
        return name() + " with the story " + story;
    }
}
