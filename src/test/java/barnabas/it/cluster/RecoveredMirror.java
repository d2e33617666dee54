package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.client.consume.Fetcher;
import barnabas.it.mirror.MockSource;
import barnabas.it.mirror.TestMirror;
import barnabas.management.mirrors.MirrorViews;
import barnabas.records.BatchFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The mirrored topic of a {@link RecoveryRun}. It is copied, promoted, written to, deleted and copied again. At any time, it
 * has the source's first records at their offsets, and behind them only its own.
 */
final class RecoveredMirror implements AutoCloseable {
    static final String TOPIC = "mirrored";

    private static final String OWN = "own";

    private final Cluster cluster;
    private final MockSource source = new MockSource(Fetcher.TOPIC_IDS_SINCE);
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final TestMirror mirror;

    /** The records that the last check has read. No step may lose them, unless it puts an older copy back. */
    private List<String> known = List.of();

    private int acts;

    RecoveredMirror(Cluster cluster) throws IOException {
        this.cluster = cluster;
        produceAtSource();
        mirror = TestMirror.create(cluster, "old", source.bootstrap(), TOPIC);
    }

    private void produceAtSource() {
        batches.add(MockSource.batch(BatchFields.at(batches.size(), 0), "source " + batches.size()));
        source.put(TOPIC, 1, 0, batches);
    }

    /** Every third time, it promotes the copy, or deletes the promoted topic to have it copied again. */
    void act() throws Exception {
        check();
        if (++acts % 3 != 0) {
            return;
        }
        if (state().equals(MirrorViews.PROMOTED)) {
            cluster.admin().deleteTopics(List.of(TOPIC)).all().get();
            await().until(() -> !state().equals(MirrorViews.PROMOTED));
            forget();
        } else {
            mirror.promote(TOPIC);
        }
        check();
    }

    void forget() {
        known = List.of();
    }

    private String state() throws IOException {
        return mirror.describe().partitions().stream()
                .map(MirrorViews.MirrorPartition::state)
                .findFirst()
                .orElse("missing");
    }

    void check() throws Exception {
        produceAtSource();
        await("the copy is level, has stopped or is promoted")
                .ignoreExceptions()
                .until(() -> {
                    MirrorViews.MirrorPartition partition =
                            mirror.describe().partitions().get(0);
                    return partition.state().equals(MirrorViews.COPYING)
                            ? partition.end() == batches.size()
                            : Set.of(MirrorViews.STOPPED, MirrorViews.PROMOTED).contains(partition.state());
                });
        if (state().equals(MirrorViews.STOPPED)) {
            assertThat(mirror.describe().partitions().get(0).reason()).contains("cluster recover");
            mirror.promote(TOPIC);
        }
        boolean isPromoted = state().equals(MirrorViews.PROMOTED);
        if (isPromoted) {
            try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
                producer.send(new ProducerRecord<>(TOPIC, OWN.getBytes(UTF_8))).get();
            }
        }
        List<String> records = cluster.clients().readAll(TOPIC).get(0).stream()
                .map(record -> new String(record.value(), UTF_8) + " at " + record.offset())
                .toList();
        assertThat(records).containsAll(known).hasSizeGreaterThan(known.size());
        int copied =
                (int) records.stream().filter(record -> !record.startsWith(OWN)).count();
        assertThat(records.subList(0, copied))
                .isEqualTo(IntStream.range(0, isPromoted ? copied : batches.size())
                        .mapToObj(offset -> "source " + offset + " at " + offset)
                        .toList());
        known = records;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
