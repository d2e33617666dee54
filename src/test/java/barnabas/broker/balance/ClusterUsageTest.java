package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import akka.actor.typed.Scheduler;
import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metrics.ByteMeter;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.replication.ReplicationLinks;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule W2: broker 1 asks. Broker 2 has the replicas, broker 3 never answers, and broker 4 is offline. */
class ClusterUsageTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId SILENT = new BrokerId(3);
    private static final BrokerId OFFLINE = new BrokerId(4);
    private static final Uuid ORDERS = new Uuid(7, 1);

    private final List<Replica> replicas = new ArrayList<>();
    private final List<BrokerId> asked = new CopyOnWriteArrayList<>();
    private volatile long pageTakesMs;

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }

    private static ByteMeter counted(long bytes) {
        ByteMeter meter = new ByteMeter(() -> 0);
        meter.add(bytes);
        return meter;
    }

    private void addReplica(Uuid topic, int partition, boolean leading) {
        replicas.add(fake(Replica.class, (method, arguments) -> switch (method) {
            case "topicId" -> topic;
            case "topicPartition" -> new TopicPartition("any", partition);
            case "snapshot" -> new Replica.Snapshot(5, leading, leading, 31, 9, 32, 10, 30, 25);
            case "sizeBytes" -> 100L;
            case "bytesIn" -> counted(3000);
            case "bytesOut" -> counted(4000);
            default -> fail("unexpected call: " + method);
        }));
    }

    private CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration timeout) {
        asked.add(to);
        if (to.equals(SILENT)) {
            return CompletableFuture.failedFuture(new IllegalStateException("no response"));
        }
        DiskSpace disk = new DiskSpace(DiskSpaceTest.disk(), ForkJoinPool.commonPool(), Duration.ofMinutes(1));
        return new UsageResponder(() -> to.equals(TWO) ? replicas : List.of(), disk, Runnable::run)
                .respond(body)
                .thenApply(page -> {
                    assertThat(page.remaining()).isLessThanOrEqualTo(ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS);
                    return page;
                });
    }

    private Map<BrokerId, UsageReport> collect(int featureLevel) {
        MetadataImage image = Clusters.EMPTY.replay(new MetadataRecord.FeatureLevelRaised(featureLevel));
        for (BrokerId broker : List.of(ONE, TWO, SILENT, OFFLINE)) {
            image = image.replay(new MetadataRecord.BrokerRegistered(broker, 1, Uuid.ONE_UUID, "host", 9092, null));
        }
        MetadataCache cache = Clusters.newCache();
        cache.publish(image);
        Leaders online = fake(Leaders.class, (isAlive, broker) -> !broker[0].equals(OFFLINE));
        Scheduler unused = fake(Scheduler.class, (method, arguments) -> fail("unexpected call: " + method));
        return new ClusterUsage(
                        new ClusterView(
                                ONE, cache, online, broker -> OptionalInt.empty(), (broker, name) -> null, unused),
                        this::ask,
                        () -> pageTakesMs * Collections.frequency(asked, TWO))
                .collect()
                .toCompletableFuture()
                .join();
    }

    @Test
    void aReportHasTheLedPartitionsAndTheBytesOfAllReplicasOfTopics() {
        addReplica(ORDERS, 0, true);
        addReplica(ORDERS, 1, false);
        addReplica(Uuid.METADATA_TOPIC_ID, 0, true);

        assertThat(collect(FeatureLevel.BALANCING).get(TWO))
                .isEqualTo(new UsageReport(
                        new Usage.Disk(800, 500, 200),
                        Map.of(
                                new TopicIdPartition(ORDERS, 0),
                                new UsageReport.Led(5, 100, 20, 3000, 4000, 300, 400))));
    }

    @Test
    void anOfflineBrokerIsNotAskedAndASilentOneIsLeftOut() {
        assertThat(collect(FeatureLevel.BALANCING)).containsOnlyKeys(ONE, TWO);
        assertThat(asked).containsExactlyInAnyOrder(ONE, TWO, SILENT);
    }

    @Test
    void belowItsFeatureLevelABrokerAsksOnlyItself() {
        assertThat(collect(FeatureLevel.BALANCING - 1)).containsOnlyKeys(ONE);
        assertThat(asked).containsExactly(ONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void manyPartitionsComeInPages(int beyondTwoPages) {
        int count = 2 * UsagePage.PARTITIONS_MAX + beyondTwoPages;
        for (int index = 0; index < count; index++) {
            addReplica(new Uuid(index % 7 - 3, 9), index, true);
        }
        Collections.shuffle(replicas, new Random(1));

        UsageReport report =
                Objects.requireNonNull(collect(FeatureLevel.BALANCING).get(TWO));

        assertThat(report.partitions()).hasSize(count);
        assertThat(report.disk()).isEqualTo(new Usage.Disk(800, 500, 100L * count));
        assertThat(Collections.frequency(asked, TWO)).isEqualTo(2 + beyondTwoPages);
    }

    @Test
    void aBrokerWhosePagesTakeTooLongIsLeftOutAsAWhole() {
        for (int index = 0; index <= UsagePage.PARTITIONS_MAX; index++) {
            addReplica(ORDERS, index, true);
        }
        pageTakesMs = 3000;

        assertThat(collect(FeatureLevel.BALANCING)).containsOnlyKeys(ONE);
    }
}
