package barnabas.client.consume;

import barnabas.client.net.Metadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.jspecify.annotations.Nullable;

/** One Fetch request. It has no session (KIP-227), so it names every partition. */
final class FetchCall {
    /** The newest version with anything of use to a consumer. */
    private static final int VERSION_MAX = 17;

    private static final int NO_SESSION_EPOCH = -1;

    /** A partition in the request, and the ticket by which {@link PartitionFetch} recognizes the response. */
    record Part(PartitionFetch fetch, int ticket, long offset, int leaderEpoch, int bytes, long sentMs) {}

    private final Map<TopicPartition, Part> parts = new LinkedHashMap<>();
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();

    private final long sentMs;

    FetchCall(long sentMs) {
        this.sentMs = sentMs;
    }

    /** @param requiredId null for the id that the metadata have */
    void add(PartitionFetch fetch, Metadata metadata, @Nullable Uuid requiredId, int bytes) {
        TopicPartition partition = fetch.partition();
        int epoch = metadata.leader(partition).epoch();
        parts.put(partition, new Part(fetch, fetch.beginRequest(), fetch.offset(), epoch, bytes, sentMs));
        Metadata.Topic topic = metadata.topic(partition.topic());
        Uuid id = Objects.requireNonNullElse(requiredId, topic == null ? Uuid.ZERO_UUID : topic.id());
        ids.put(partition.topic(), id);
        names.put(id, partition.topic());
    }

    Map<TopicPartition, Part> parts() {
        return parts;
    }

    int versionMax() {
        return ids.containsValue(Uuid.ZERO_UUID) ? Fetcher.TOPIC_IDS_SINCE - 1 : VERSION_MAX;
    }

    FetchRequestData request(ConsumeOptions options, int maxWaitMs, int maxBytes) {
        // A full response has only the first partitions of the request, so only neighbours share their topic's entry.
        List<FetchTopic> topics = new ArrayList<>();
        parts.forEach((partition, part) -> {
            String name = partition.topic();
            if (topics.isEmpty() || !topics.getLast().topic().equals(name)) {
                topics.add(new FetchTopic().setTopic(name).setTopicId(ids.getOrDefault(name, Uuid.ZERO_UUID)));
            }
            topics.getLast()
                    .partitions()
                    .add(new FetchPartition()
                            .setPartition(partition.partition())
                            .setCurrentLeaderEpoch(part.fetch().readsFromReplica() ? -1 : part.leaderEpoch())
                            .setFetchOffset(part.offset())
                            .setPartitionMaxBytes(part.bytes()));
        });
        return new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(options.minBytes())
                .setMaxBytes(maxBytes)
                .setIsolationLevel((byte) (options.readCommitted() ? 1 : 0))
                .setSessionEpoch(NO_SESSION_EPOCH)
                .setRackId(options.rack())
                .setTopics(topics);
    }

    /** Calls the visitor with the result of each partition, or with null if the response does not contain it. */
    void forEachResult(FetchResponseData response, BiConsumer<Part, @Nullable PartitionData> visitor) {
        Map<TopicPartition, PartitionData> results = new HashMap<>();
        for (FetchableTopicResponse topic : response.responses()) {
            String name = topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
            topic.partitions()
                    .forEach(result -> results.put(new TopicPartition(name, result.partitionIndex()), result));
        }
        parts.forEach((partition, part) -> visitor.accept(part, results.get(partition)));
    }

    /** The address of this broker, or null if the response does not contain it (KIP-951). */
    static @Nullable Node node(FetchResponseData response, int id) {
        NodeEndpoint endpoint = response.nodeEndpoints().find(id);
        return endpoint == null ? null : new Node(id, endpoint.host(), endpoint.port(), endpoint.rack());
    }
}
