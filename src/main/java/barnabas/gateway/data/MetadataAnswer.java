package barnabas.gateway.data;

import barnabas.broker.Leaders;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Referral;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Builds the parts of a Metadata response. Thread-safe. */
public final class MetadataAnswer {
    private static final int NONE = -1;

    /** Long enough for a client's back-off of 100 ms, and for a new connection to another broker. */
    private static final int REFERRAL_THROTTLE_MS = 500;

    /** Programs with librdkafka can give it any software name (KIP-511) but an empty one. So these are the others. */
    private static final Set<String> NOT_LIBRDKAFKA =
            Set.of("", ApiRequest.JAVA_CLIENTS, ApiRequest.STREAMS_CLIENT, "kgo", "sarama");

    private final Leaders leaders;

    public MetadataAnswer(Leaders leaders) {
        this.leaders = leaders;
    }

    PartitionStatuses statuses(MetadataImage image) {
        return new PartitionStatuses(leaders, image);
    }

    /**
     * A response without topics. It contains the brokers, with their addresses on the client's listener. As in Kafka,
     * offline brokers are missing, unless this broker may be the one that is cut off.
     *
     * <p>Producers and consumers with librdkafka get the address of a broker for some more seconds after its loss.
     * Version 2.14 forgets a broker that is missing. If that was the coordinator of a group whose offsets it has to
     * commit in a transaction, it does not look for the new one (its issue 5511). Other clients would wait for the
     * broker: admin clients send some requests to each one, and the share consumer of kafka-clients 4.4 keeps a leader
     * as long as it is listed.
     */
    MetadataResponseData responseWithBrokers(
            MetadataImage image, PartitionStatuses statuses, ApiRequest<MetadataRequestData> request) {
        Leaders.Leader controller = leaders.leader(PartitionId.METADATA);
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(image.clusterId())
                .setControllerId(controller == null ? NONE : controller.broker().value());
        Set<BrokerId> listed = statuses.advertisedBrokers();
        boolean usesTopics =
                request.body().topics() == null || !request.body().topics().isEmpty();
        boolean needsLostBrokers = usesTopics && !NOT_LIBRDKAFKA.contains(request.software());
        for (BrokerImage broker : image.brokers().values()) {
            if (listed.contains(broker.id()) || (needsLostBrokers && leaders.wasAliveLately(broker.id()))) {
                addBroker(response, broker, request.listener());
            }
        }
        if (request.body().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.CLUSTER);
        }
        return response;
    }

    private static void addBroker(MetadataResponseData response, BrokerImage broker, String listener) {
        BrokerImage.Place address = broker.address(listener);
        response.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(broker.id().value())
                        .setHost(address.host())
                        .setPort(address.port())
                        .setRack(broker.rack()));
    }

    /**
     * Rule C7: adds the addresses of replicas that may have elected a leader of which this broker cannot know. Returns
     * why the client should ask another broker, or null.
     */
    @Nullable Referral referToOthers(MetadataResponseData response, MetadataImage image, String listener) {
        boolean lacksLeader = false;
        Set<Integer> outOfReach = new TreeSet<>();
        for (MetadataResponseTopic topic : response.topics()) {
            for (MetadataResponsePartition partition : topic.partitions()) {
                if (partition.errorCode() == Errors.LEADER_NOT_AVAILABLE.code()) {
                    lacksLeader = true;
                    outOfReach.addAll(isSplit(partition) ? partition.offlineReplicas() : List.of());
                }
            }
        }
        for (int id : outOfReach) {
            BrokerImage broker = image.brokers().get(new BrokerId(id));
            if (broker != null && response.brokers().find(id) == null) {
                addBroker(response, broker, listener);
            }
        }
        if (lacksLeader && statuses(image).mayBeCutOff()) {
            return Referral.NO_MAJORITY;
        }
        return outOfReach.isEmpty() ? null : Referral.REPLICAS_OUT_OF_REACH;
    }

    /**
     * Rule C7: the throttle time for a client that should ask another broker. Java's consumer reconnects to its last
     * leader at once, and asks for metadata there unless that connection is throttled. The client may need this broker for
     * other records if the broker has a majority, or if the response names a leader.
     */
    int referralThrottleMs(MetadataResponseData response, MetadataImage image, String software) {
        boolean namesLeader = response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leaderId() != NONE);
        return software.equals(ApiRequest.JAVA_CLIENTS)
                        && !namesLeader
                        && statuses(image).mayBeCutOff()
                ? REFERRAL_THROTTLE_MS
                : 0;
    }

    /** Whether a majority of the replicas is out of reach, but not all: the former leader may be on this side. */
    private static boolean isSplit(MetadataResponsePartition partition) {
        int offline = partition.offlineReplicas().size();
        int all = partition.replicaNodes().size();
        return 2 * offline > all && offline < all;
    }

    void add(MetadataResponseData response, PartitionStatuses statuses, TopicImage topic, MetadataRequestData request) {
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        topic.partitions().forEach(partition -> partitions.add(partition(statuses, topic, partition)));
        MetadataResponseTopic answer = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(InternalTopicNames.isInternal(topic.name()))
                .setPartitions(partitions);
        if (request.includeTopicAuthorizedOperations()) {
            answer.setTopicAuthorizedOperations(AuthorizedOperations.TOPIC);
        }
        response.topics().add(answer);
    }

    void addError(MetadataResponseData response, @Nullable String name, Uuid id, Errors error) {
        response.topics()
                .add(new MetadataResponseTopic()
                        .setName(name)
                        .setTopicId(id)
                        .setErrorCode(error.code())
                        .setIsInternal(name != null && InternalTopicNames.isInternal(name)));
    }

    private static MetadataResponsePartition partition(
            PartitionStatuses statuses, TopicImage topic, PartitionImage partition) {
        PartitionStatus status = statuses.of(topic, partition);
        MetadataResponsePartition answer = new MetadataResponsePartition()
                .setPartitionIndex(partition.partition())
                .setReplicaNodes(BrokerId.numbers(partition.replicas()))
                .setIsrNodes(BrokerId.numbers(status.lastInSync()))
                .setOfflineReplicas(BrokerId.numbers(status.offline()));
        Leaders.Leader leader = status.leader();
        return leader == null
                ? answer.setErrorCode(Errors.LEADER_NOT_AVAILABLE.code()).setLeaderId(NONE)
                : answer.setLeaderId(leader.broker().value()).setLeaderEpoch(leader.epoch());
    }
}
