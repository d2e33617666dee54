package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.it.cluster.Cluster;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;

/** Compares the copy of a topic with its source. */
final class Copies {
    private static final int FETCH_VERSION = 12;
    private static final int FETCH_BYTES = 8 << 20;

    /** All of a batch that a mirror keeps. The CRC covers the records. */
    private record Batch(long baseOffset, long lastOffset, int crc) {}

    private Copies() {}

    /** Compares each batch by offsets and CRC, and each record with both isolation levels. */
    static void assertEqual(Cluster source, Cluster copy, String topic) throws Exception {
        for (TopicPartitionInfo info : source.describe(topic).partitions()) {
            TopicPartition partition = new TopicPartition(topic, info.partition());
            long start = source.offset(partition, OffsetSpec.earliest());
            await("the log start follows")
                    .ignoreExceptions()
                    .until(() -> copy.offset(partition, OffsetSpec.earliest()) == start);
            assertThat(batches(copy, partition)).as(partition.toString()).isEqualTo(batches(source, partition));
        }
        for (String isolation : List.of("read_committed", "read_uncommitted")) {
            assertThat(records(copy, topic, isolation)).isEqualTo(records(source, topic, isolation));
        }
    }

    /** Each record with its partition, offset, timestamp, key and value. */
    static List<String> records(Cluster cluster, String topic, String isolation) {
        return cluster.clients().readAll(topic, Map.of("isolation.level", isolation)).values().stream()
                .flatMap(List::stream)
                .map(record -> "%d@%d %d %s=%s"
                        .formatted(
                                record.partition(),
                                record.offset(),
                                record.timestamp(),
                                text(record.key()),
                                text(record.value())))
                .toList();
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "null" : new String(bytes, UTF_8);
    }

    /** Without the batches that only take offsets: fillers here, and those of elections on a Barnabas. */
    private static List<Batch> batches(Cluster cluster, TopicPartition partition) throws Exception {
        String leader = cluster.leader(partition.topic(), partition.partition()).bootstrap();
        long[] next = {cluster.offset(partition, OffsetSpec.earliest())};
        long end = cluster.offset(partition, OffsetSpec.latest());
        List<Batch> batches = new ArrayList<>();
        SocketFactory sockets = cluster.tls() == null
                ? SocketFactory.getDefault()
                : cluster.tls().context().getSocketFactory();
        try (RawClient client = new RawClient(sockets.createSocket(Utils.getHost(leader), Utils.getPort(leader)))) {
            await(partition + " is read")
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> {
                        RecordBatches.forEachHeader(fetch(client, partition, next[0]), (header, position) -> {
                            if (!header.isFiller() && !header.isRaftControl()) {
                                batches.add(new Batch(header.baseOffset(), header.lastOffset(), header.crc()));
                            }
                            next[0] = header.nextOffset();
                        });
                        return next[0] >= end;
                    });
        }
        return batches;
    }

    private static ByteBuffer fetch(RawClient client, TopicPartition partition, long offset) {
        var wanted = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(FETCH_BYTES);
        FetchRequestData request = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(wanted))));
        FetchResponseData response = client.send(ApiKeys.FETCH, FETCH_VERSION, 1, request)
                .receive(FETCH_VERSION, 1, new FetchResponseData());
        return RecordBatches.buffer(
                response.responses().get(0).partitions().get(0).records());
    }

    /** What is set for a topic or a group itself. */
    static Map<String, String> explicitSettings(Cluster cluster, ConfigResource.Type type, String name)
            throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        return cluster.admin().describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                        || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }
}
