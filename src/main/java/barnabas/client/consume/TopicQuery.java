package barnabas.client.consume;

import barnabas.client.net.Brokers;
import barnabas.client.net.Call;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.client.net.RequestFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Asks for the partitions of topics. Missing topics are left out. Any other error of a topic is reported. */
final class TopicQuery extends Query<Map<String, List<PartitionInfo>>> implements Call.Reply {
    /** The newest version that identifies topics by their names. */
    private static final int METADATA_VERSION_MAX = 9;

    private final Brokers brokers;
    private final long requestTimeoutMs;
    private final List<String> names;
    private final boolean create;

    /**
     * @param names empty for all topics
     * @param create whether a broker may create a missing topic
     */
    TopicQuery(
            Loop loop,
            Brokers brokers,
            ConnectionOptions connection,
            Duration timeout,
            List<String> names,
            boolean create,
            Reply<Map<String, List<PartitionInfo>>> reply) {
        super(loop, brokers, timeout, connection.newRetryBackoff(), reply);
        this.brokers = brokers;
        this.requestTimeoutMs = connection.requestTimeout().toMillis();
        this.names = names;
        this.create = create;
    }

    @Override
    void attempt() {
        brokers.sendToAny(
                Call.of(ApiKeys.METADATA, METADATA_VERSION_MAX, version -> request(), requestTimeoutMs, this));
    }

    @Override
    public void on(ApiMessage response, short version) {
        MetadataResponseData metadata = (MetadataResponseData) response;
        for (MetadataResponseTopic topic : metadata.topics()) {
            Errors error = Errors.forCode(topic.errorCode());
            if (error != Errors.NONE && error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                onError(topic.name(), error);
                return;
            }
        }
        complete(topics(metadata));
    }

    private void onError(String topic, Errors error) {
        String message = "topic=" + topic + " has no metadata: error=" + error;
        if (error.exception() instanceof RetriableException) {
            retry(message);
        } else {
            fail(message, error.exception(message));
        }
    }

    @Override
    public void onFailure(RequestFailure failure) {
        super.onFailure(failure);
    }

    private MetadataRequestData request() {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(create);
        return names.isEmpty()
                ? request.setTopics(null)
                : request.setTopics(names.stream()
                        .map(name -> new MetadataRequestData.MetadataRequestTopic().setName(name))
                        .toList());
    }

    private static Map<String, List<PartitionInfo>> topics(MetadataResponseData response) {
        Map<Integer, Node> nodes = new HashMap<>();
        response.brokers()
                .forEach(broker -> nodes.put(
                        broker.nodeId(), new Node(broker.nodeId(), broker.host(), broker.port(), broker.rack())));
        Map<String, List<PartitionInfo>> topics = new TreeMap<>();
        for (MetadataResponseTopic topic : response.topics()) {
            if (topic.errorCode() == Errors.NONE.code()) {
                topics.put(
                        topic.name(),
                        topic.partitions().stream()
                                .map(partition -> info(topic.name(), partition, nodes))
                                .toList());
            }
        }
        return topics;
    }

    private static PartitionInfo info(String topic, MetadataResponsePartition partition, Map<Integer, Node> nodes) {
        return new PartitionInfo(
                topic,
                partition.partitionIndex(),
                nodes.getOrDefault(partition.leaderId(), Node.noNode()),
                nodes(partition.replicaNodes(), nodes),
                nodes(partition.isrNodes(), nodes),
                nodes(partition.offlineReplicas(), nodes));
    }

    private static Node[] nodes(List<Integer> ids, Map<Integer, Node> nodes) {
        return ids.stream()
                .map(id -> nodes.getOrDefault(id, new Node(id, "", -1)))
                .toArray(Node[]::new);
    }
}
