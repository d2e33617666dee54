package barnabas.gateway.admin;

import barnabas.broker.Leaders.Leader;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ListenerCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Answers DescribeQuorum (KIP-595, KIP-836) with the voters and the leader of the metadata log. Any broker answers with
 * what it knows. For another broker's log, it reports the high watermark as the end if that replica is in sync, and
 * otherwise an unknown end.
 */
final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequestData, DescribeQuorumResponseData> {
    private static final PartitionId METADATA = PartitionId.METADATA;
    private static final int UNKNOWN = -1;

    /** KIP-853. A response in an older version cannot be encoded if it contains nodes or directory ids. */
    private static final short DIRECTORIES_SINCE = 2;

    private final AdminContext context;

    DescribeQuorumHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_QUORUM;
    }

    @Override
    public void handle(ApiRequest<DescribeQuorumRequestData> request, Reply<DescribeQuorumResponseData> reply) {
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        Set<TopicPartition> answered = new HashSet<>();
        for (DescribeQuorumRequestData.TopicData topic : request.body().topics()) {
            response.topics()
                    .add(new TopicData()
                            .setTopicName(topic.topicName())
                            .setPartitions(topic.partitions().stream()
                                    .map(partition -> new TopicPartition(topic.topicName(), partition.partitionIndex()))
                                    .filter(answered::add)
                                    .map(this::quorum)
                                    .toList()));
        }
        context.metadata()
                .image()
                .brokers()
                .values()
                .forEach(broker -> response.nodes().add(node(broker)));
        if (request.version() < DIRECTORIES_SINCE) {
            removeDirectories(response);
        }
        reply.send(response);
    }

    private static void removeDirectories(DescribeQuorumResponseData response) {
        response.nodes().clear();
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(quorum -> Stream.concat(quorum.currentVoters().stream(), quorum.observers().stream()))
                .forEach(replica -> replica.setReplicaDirectoryId(Uuid.ZERO_UUID));
    }

    private PartitionData quorum(TopicPartition partition) {
        PartitionData quorum = new PartitionData().setPartitionIndex(partition.partition());
        Replica local = context.replicas().find(METADATA);
        if (!partition.equals(METADATA.topicPartition()) || local == null) {
            return quorum.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        Replica.Snapshot log = local.snapshot();
        Leader leader = context.leaders().leader(METADATA);
        List<BrokerId> voters = context.metadataVoters().get().stream().sorted().toList();
        Map<BrokerId, BrokerImage> brokers = context.metadata().image().brokers();
        return quorum.setLeaderId(leader == null ? UNKNOWN : leader.broker().value())
                .setLeaderEpoch(leader == null ? log.leaderEpoch() : leader.epoch())
                .setHighWatermark(log.highWatermark())
                .setCurrentVoters(voters.stream()
                        .map(voter -> state(voter, brokers.get(voter), leader, log))
                        .toList())
                .setObservers(brokers.values().stream()
                        .filter(broker -> !voters.contains(broker.id()))
                        .map(broker -> state(broker.id(), broker, leader, log))
                        .toList());
    }

    private ReplicaState state(
            BrokerId replica, @Nullable BrokerImage broker, @Nullable Leader leader, Replica.Snapshot log) {
        boolean inSync = leader != null && leader.inSync().contains(replica);
        ReplicaState state = new ReplicaState()
                .setReplicaId(replica.value())
                .setLogEndOffset(
                        replica.equals(context.self()) ? log.logEndOffset() : inSync ? log.highWatermark() : UNKNOWN);
        return broker == null ? state : state.setReplicaDirectoryId(broker.directory());
    }

    private static Node node(BrokerImage broker) {
        ListenerCollection listeners = new ListenerCollection();
        listeners.add(new Listener().setName("PLAINTEXT").setHost(broker.host()).setPort(broker.port()));
        return new Node().setNodeId(broker.id().value()).setListeners(listeners);
    }
}
