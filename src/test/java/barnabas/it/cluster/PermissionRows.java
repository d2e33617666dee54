package barnabas.it.cluster;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.TWO_PHASE_COMMIT;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopicCollection;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * One request for each API that needs a permission, and the ACLs that allow it. Some requests are also there with
 * too few ACLs. The topics and groups do not exist, so an allowed request changes nothing for the others.
 */
final class PermissionRows {
    static final String USER = "anna";
    private static final String TOPIC = "absent";
    private static final String CREATED = "created-";
    private static final String GROUP = "nobody";
    private static final String TRANSACTIONAL_ID = "nothing";
    private static final byte OF_TOPIC = 2;
    private static final byte OF_GROUP = 32;
    private static final byte OF_BROKER = 4;

    /**
     * A request.
     *
     * @param right the ACLs that allow it
     */
    record Row(String name, ApiKeys api, int version, Supplier<ApiMessage> request, List<AclBinding> right) {}

    private final List<Row> rows = new ArrayList<>();
    private final AtomicInteger created = new AtomicInteger();

    private PermissionRows() {
        topics();
        groups();
        shareGroups();
        transactions();
        configs();
        cluster();
    }

    static List<Row> all() {
        return new PermissionRows().rows;
    }

    private void row(ApiKeys api, int version, Supplier<ApiMessage> request, AclBinding... right) {
        String needed = Arrays.stream(right)
                .map(acl -> acl.entry().operation() + " on " + acl.pattern().resourceType())
                .collect(Collectors.joining(", "));
        rows.add(new Row(api.name + " v" + version + " (" + needed + ")", api, version, request, List.of(right)));
    }

    static AclBinding acl(ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + USER, "*", operation, permission));
    }

    private static AclBinding topic(AclOperation operation) {
        return acl(ResourceType.TOPIC, TOPIC, operation, AclPermissionType.ALLOW);
    }

    private static AclBinding ofCreated(AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, CREATED, PatternType.PREFIXED),
                topic(operation).entry());
    }

    static MetadataRequestData metadata(String topic, boolean create) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(create)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
    }

    private static AclBinding group(AclOperation operation) {
        return acl(ResourceType.GROUP, GROUP, operation, AclPermissionType.ALLOW);
    }

    private static AclBinding transactional(AclOperation operation) {
        return acl(ResourceType.TRANSACTIONAL_ID, TRANSACTIONAL_ID, operation, AclPermissionType.ALLOW);
    }

    private static AclBinding ofCluster(AclOperation operation) {
        return acl(ResourceType.CLUSTER, "kafka-cluster", operation, AclPermissionType.ALLOW);
    }

    private void topics() {
        row(
                ApiKeys.PRODUCE,
                9,
                () -> new ProduceRequestData()
                        .setAcks((short) 1)
                        .setTimeoutMs(1000)
                        .setTopicData(new ProduceRequestData.TopicProduceDataCollection(List.of(
                                        new ProduceRequestData.TopicProduceData()
                                                .setName(TOPIC)
                                                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                                        .setRecords(MemoryRecords.withRecords(
                                                                Compression.NONE, new SimpleRecord(new byte[1]))))))
                                .iterator())),
                topic(WRITE));
        row(
                ApiKeys.FETCH,
                12,
                () -> new FetchRequestData()
                        .setMaxBytes(1000)
                        .setSessionEpoch(-1)
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopic(TOPIC)
                                .setPartitions(
                                        List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(100))))),
                topic(READ));
        row(
                ApiKeys.LIST_OFFSETS,
                7,
                () -> new ListOffsetsRequestData()
                        .setReplicaId(-1)
                        .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(-1))))),
                topic(DESCRIBE));
        row(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                4,
                () -> new OffsetForLeaderEpochRequestData()
                        .setReplicaId(-1)
                        .setTopics(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection(
                                List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                                                .setTopic(TOPIC)
                                                .setPartitions(List.of(
                                                        new OffsetForLeaderEpochRequestData
                                                                .OffsetForLeaderPartition())))
                                        .iterator())),
                topic(DESCRIBE));
        row(ApiKeys.METADATA, 12, () -> metadata(TOPIC, false), topic(DESCRIBE));
        Supplier<ApiMessage> creating = () -> metadata(CREATED + created.incrementAndGet(), true);
        row(ApiKeys.METADATA, 11, creating, ofCreated(DESCRIBE));
        row(ApiKeys.METADATA, 11, creating, ofCreated(DESCRIBE), ofCreated(CREATE));
        row(ApiKeys.METADATA, 11, creating, ofCreated(DESCRIBE), ofCluster(CREATE));
        row(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                0,
                () -> new DescribeTopicPartitionsRequestData()
                        .setTopics(List.of(new DescribeTopicPartitionsRequestData.TopicRequest().setName(TOPIC))),
                topic(DESCRIBE));
        row(
                ApiKeys.DESCRIBE_PRODUCERS,
                0,
                () -> new DescribeProducersRequestData()
                        .setTopics(new DescribeProducersRequestData.TopicRequestCollection(
                                List.of(new DescribeProducersRequestData.TopicRequest()
                                        .setName(TOPIC)
                                        .setPartitionIndexes(List.of(0))))),
                topic(READ));
        for (AclBinding right : List.of(topic(CREATE), ofCluster(CREATE))) {
            row(
                    ApiKeys.CREATE_TOPICS,
                    7,
                    () -> new CreateTopicsRequestData()
                            .setValidateOnly(true)
                            .setTimeoutMs(5000)
                            .setTopics(new CreateTopicsRequestData.CreatableTopicCollection(
                                    List.of(new CreateTopicsRequestData.CreatableTopic()
                                                    .setName(TOPIC)
                                                    .setNumPartitions(1)
                                                    .setReplicationFactor((short) 1))
                                            .iterator())),
                    right);
        }
        row(
                ApiKeys.DELETE_TOPICS,
                6,
                () -> new DeleteTopicsRequestData()
                        .setTimeoutMs(5000)
                        .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName(TOPIC))),
                topic(DELETE));
        Supplier<ApiMessage> deleting =
                () -> new DeleteTopicsRequestData().setTimeoutMs(5000).setTopicNames(List.of(TOPIC));
        row(ApiKeys.DELETE_TOPICS, 5, deleting, topic(DELETE), topic(DESCRIBE));
        row(ApiKeys.DELETE_TOPICS, 5, deleting, ofCluster(DELETE), topic(DESCRIBE));
        row(
                ApiKeys.DELETE_TOPICS,
                4,
                deleting,
                topic(DELETE),
                acl(ResourceType.TOPIC, TOPIC, DESCRIBE, AclPermissionType.DENY));
        row(
                ApiKeys.CREATE_PARTITIONS,
                3,
                () -> new CreatePartitionsRequestData()
                        .setTimeoutMs(5000)
                        .setTopics(new CreatePartitionsRequestData.CreatePartitionsTopicCollection(
                                List.of(new CreatePartitionsRequestData.CreatePartitionsTopic()
                                                .setName(TOPIC)
                                                .setCount(2)
                                                .setAssignments(null))
                                        .iterator())),
                topic(ALTER));
        row(
                ApiKeys.DELETE_RECORDS,
                2,
                () -> new DeleteRecordsRequestData()
                        .setTimeoutMs(1000)
                        .setTopics(List.of(new DeleteRecordsRequestData.DeleteRecordsTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new DeleteRecordsRequestData.DeleteRecordsPartition().setOffset(-1))))),
                topic(DELETE));
    }

    private void groups() {
        row(
                ApiKeys.FIND_COORDINATOR,
                4,
                () -> new FindCoordinatorRequestData().setCoordinatorKeys(List.of(GROUP)),
                group(DESCRIBE));
        row(ApiKeys.FIND_COORDINATOR, 3, () -> new FindCoordinatorRequestData().setKey(GROUP), group(DESCRIBE));
        row(
                ApiKeys.JOIN_GROUP,
                7,
                () -> new JoinGroupRequestData()
                        .setGroupId(GROUP)
                        .setSessionTimeoutMs(1)
                        .setProtocolType("consumer"),
                group(READ));
        row(
                ApiKeys.SYNC_GROUP,
                5,
                () -> new SyncGroupRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("m")
                        .setProtocolType("consumer")
                        .setProtocolName("range"),
                group(READ));
        row(
                ApiKeys.HEARTBEAT,
                4,
                () -> new HeartbeatRequestData().setGroupId(GROUP).setMemberId("m"),
                group(READ));
        row(
                ApiKeys.LEAVE_GROUP,
                4,
                () -> new LeaveGroupRequestData()
                        .setGroupId(GROUP)
                        .setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId("m"))),
                group(READ));
        row(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                0,
                () -> new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("m")
                        .setMemberEpoch(-1)
                        .setSubscribedTopicNames(List.of(TOPIC)),
                group(READ),
                topic(DESCRIBE));
        row(
                ApiKeys.OFFSET_COMMIT,
                9,
                () -> new OffsetCommitRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("m")
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                .setName(TOPIC)
                                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition())))),
                group(READ),
                topic(READ));
        row(
                ApiKeys.OFFSET_FETCH,
                9,
                () -> new OffsetFetchRequestData()
                        .setGroups(List.of(new OffsetFetchRequestData.OffsetFetchRequestGroup()
                                .setGroupId(GROUP)
                                .setTopics(List.of(new OffsetFetchRequestData.OffsetFetchRequestTopics()
                                        .setName(TOPIC)
                                        .setPartitionIndexes(List.of(0)))))),
                group(DESCRIBE),
                topic(DESCRIBE));
        row(
                ApiKeys.OFFSET_FETCH,
                7,
                () -> new OffsetFetchRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new OffsetFetchRequestData.OffsetFetchRequestTopic()
                                .setName(TOPIC)
                                .setPartitionIndexes(List.of(0)))),
                group(DESCRIBE),
                topic(DESCRIBE));
        row(
                ApiKeys.OFFSET_DELETE,
                0,
                () -> new OffsetDeleteRequestData()
                        .setGroupId(GROUP)
                        .setTopics(new OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection(
                                List.of(new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                                                .setName(TOPIC)
                                                .setPartitions(List.of(
                                                        new OffsetDeleteRequestData.OffsetDeleteRequestPartition())))
                                        .iterator())),
                group(DELETE),
                topic(READ));
        row(
                ApiKeys.DESCRIBE_GROUPS,
                5,
                () -> new DescribeGroupsRequestData().setGroups(List.of(GROUP)),
                group(DESCRIBE));
        row(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                0,
                () -> new ConsumerGroupDescribeRequestData().setGroupIds(List.of(GROUP)),
                group(DESCRIBE));
        row(ApiKeys.LIST_GROUPS, 4, ListGroupsRequestData::new, ofCluster(DESCRIBE));
        row(
                ApiKeys.DELETE_GROUPS,
                2,
                () -> new DeleteGroupsRequestData().setGroupsNames(List.of(GROUP)),
                group(DELETE));
    }

    private void shareGroups() {
        Supplier<ApiMessage> leaving = () -> new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("m")
                .setMemberEpoch(-1)
                .setSubscribedTopicNames(List.of(TOPIC));
        row(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, leaving, group(READ));
        row(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, leaving, group(READ), topic(DESCRIBE));
        row(
                ApiKeys.SHARE_FETCH,
                2,
                () -> new ShareFetchRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("m")
                        .setShareSessionEpoch(-1),
                group(READ));
        row(
                ApiKeys.SHARE_ACKNOWLEDGE,
                2,
                () -> new ShareAcknowledgeRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("m")
                        .setShareSessionEpoch(-1),
                group(READ));
        row(
                ApiKeys.SHARE_GROUP_DESCRIBE,
                1,
                () -> new ShareGroupDescribeRequestData().setGroupIds(List.of(GROUP)),
                group(DESCRIBE));
        Supplier<ApiMessage> describing = () -> new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic()
                                .setTopicName(TOPIC)
                                .setPartitions(List.of(0))))));
        row(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 1, describing, group(DESCRIBE), topic(DESCRIBE));
        row(
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                0,
                () -> new AlterShareGroupOffsetsRequestData()
                        .setGroupId(GROUP)
                        .setTopics(new AlterShareGroupOffsetsRequestTopicCollection(
                                List.of(new AlterShareGroupOffsetsRequestTopic()
                                                .setTopicName(TOPIC)
                                                .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition())))
                                        .iterator())),
                group(READ),
                topic(READ));
        row(
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                0,
                () -> new DeleteShareGroupOffsetsRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(TOPIC))),
                group(DELETE),
                topic(READ));
    }

    private static InitProducerIdRequestData twoPhaseCommit() {
        return new InitProducerIdRequestData()
                .setTransactionalId(TRANSACTIONAL_ID)
                .setTransactionTimeoutMs(1000)
                .setEnable2Pc(true);
    }

    private void transactions() {
        row(
                ApiKeys.INIT_PRODUCER_ID,
                4,
                () -> new InitProducerIdRequestData()
                        .setTransactionalId(TRANSACTIONAL_ID)
                        .setTransactionTimeoutMs(1000),
                transactional(WRITE));
        row(ApiKeys.INIT_PRODUCER_ID, 6, PermissionRows::twoPhaseCommit, transactional(WRITE));
        row(
                ApiKeys.INIT_PRODUCER_ID,
                6,
                PermissionRows::twoPhaseCommit,
                transactional(WRITE),
                transactional(TWO_PHASE_COMMIT));
        row(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                3,
                () -> new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(TRANSACTIONAL_ID)
                        .setV3AndBelowTopics(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection(
                                List.of(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                                                .setName(TOPIC)
                                                .setPartitions(List.of(0)))
                                        .iterator())),
                transactional(WRITE),
                topic(WRITE));
        row(
                ApiKeys.ADD_OFFSETS_TO_TXN,
                3,
                () -> new AddOffsetsToTxnRequestData()
                        .setTransactionalId(TRANSACTIONAL_ID)
                        .setGroupId(GROUP),
                transactional(WRITE),
                group(READ));
        row(
                ApiKeys.TXN_OFFSET_COMMIT,
                3,
                () -> new TxnOffsetCommitRequestData()
                        .setTransactionalId(TRANSACTIONAL_ID)
                        .setGroupId(GROUP)
                        .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition())))),
                transactional(WRITE),
                group(READ),
                topic(READ));
        row(
                ApiKeys.END_TXN,
                3,
                () -> new EndTxnRequestData().setTransactionalId(TRANSACTIONAL_ID),
                transactional(WRITE));
        for (AclOperation operation : List.of(ALTER, AclOperation.CLUSTER_ACTION)) {
            row(
                    ApiKeys.WRITE_TXN_MARKERS,
                    1,
                    () -> new WriteTxnMarkersRequestData()
                            .setMarkers(List.of(new WriteTxnMarkersRequestData.WritableTxnMarker()
                                    .setProducerId(1)
                                    .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                                            .setName(TOPIC)
                                            .setPartitionIndexes(List.of(0)))))),
                    ofCluster(operation));
        }
        row(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                0,
                () -> new DescribeTransactionsRequestData().setTransactionalIds(List.of(TRANSACTIONAL_ID)),
                transactional(DESCRIBE));
        row(ApiKeys.LIST_TRANSACTIONS, 0, ListTransactionsRequestData::new, transactional(DESCRIBE));
    }

    private void configs() {
        Map<Byte, String> names = Map.of(OF_TOPIC, TOPIC, OF_GROUP, GROUP, OF_BROKER, "1");
        names.forEach((type, name) -> {
            row(
                    ApiKeys.DESCRIBE_CONFIGS,
                    4,
                    () -> new DescribeConfigsRequestData()
                            .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                                    .setResourceType(type)
                                    .setResourceName(name)
                                    .setConfigurationKeys(null))),
                    configs(type, DESCRIBE_CONFIGS));
            row(
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    1,
                    () -> new IncrementalAlterConfigsRequestData()
                            .setValidateOnly(true)
                            .setResources(new IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection(
                                    List.of(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                                    .setResourceType(type)
                                                    .setResourceName(name))
                                            .iterator())),
                    configs(type, ALTER_CONFIGS));
            row(
                    ApiKeys.ALTER_CONFIGS,
                    2,
                    () -> new AlterConfigsRequestData()
                            .setValidateOnly(true)
                            .setResources(new AlterConfigsRequestData.AlterConfigsResourceCollection(
                                    List.of(new AlterConfigsRequestData.AlterConfigsResource()
                                                    .setResourceType(type)
                                                    .setResourceName(name))
                                            .iterator())),
                    configs(type, ALTER_CONFIGS));
        });
        row(ApiKeys.LIST_CONFIG_RESOURCES, 0, ListConfigResourcesRequestData::new, ofCluster(DESCRIBE_CONFIGS));
    }

    private static AclBinding configs(byte type, AclOperation operation) {
        return type == OF_TOPIC ? topic(operation) : type == OF_GROUP ? group(operation) : ofCluster(operation);
    }

    private void cluster() {
        row(ApiKeys.DESCRIBE_CLUSTER, 1, DescribeClusterRequestData::new, ofCluster(DESCRIBE));
        row(
                ApiKeys.INIT_PRODUCER_ID,
                4,
                () -> new InitProducerIdRequestData().setTransactionalId(null),
                ofCluster(IDEMPOTENT_WRITE));
        row(ApiKeys.INIT_PRODUCER_ID, 4, () -> new InitProducerIdRequestData().setTransactionalId(null), topic(WRITE));
        row(
                ApiKeys.DESCRIBE_LOG_DIRS,
                4,
                () -> new DescribeLogDirsRequestData()
                        .setTopics(new DescribeLogDirsRequestData.DescribableLogDirTopicCollection()),
                ofCluster(DESCRIBE));
        row(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                0,
                () -> new ListPartitionReassignmentsRequestData().setTimeoutMs(5000),
                ofCluster(DESCRIBE));
        row(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                0,
                () -> new AlterPartitionReassignmentsRequestData()
                        .setTimeoutMs(5000)
                        .setTopics(List.of(new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new AlterPartitionReassignmentsRequestData.ReassignablePartition())))),
                ofCluster(ALTER));
        row(
                ApiKeys.ELECT_LEADERS,
                2,
                () -> new ElectLeadersRequestData()
                        .setTimeoutMs(1000)
                        .setTopicPartitions(new ElectLeadersRequestData.TopicPartitionsCollection(
                                List.of(new ElectLeadersRequestData.TopicPartitions()
                                                .setTopic(TOPIC)
                                                .setPartitions(List.of(0)))
                                        .iterator())),
                ofCluster(ALTER));
        row(
                ApiKeys.DESCRIBE_ACLS,
                3,
                () -> new DescribeAclsRequestData()
                        .setResourceTypeFilter((byte) 1)
                        .setPatternTypeFilter((byte) 1)
                        .setOperation((byte) 1)
                        .setPermissionType((byte) 1),
                ofCluster(DESCRIBE));
        row(
                ApiKeys.CREATE_ACLS,
                3,
                () -> new CreateAclsRequestData()
                        .setCreations(List.of(CreateAclsRequest.aclCreation(new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                                new AccessControlEntry("User:other", "*", READ, AclPermissionType.ALLOW))))),
                ofCluster(ALTER));
        row(
                ApiKeys.DELETE_ACLS,
                3,
                () -> new DeleteAclsRequestData()
                        .setFilters(List.of(new DeleteAclsRequestData.DeleteAclsFilter()
                                .setResourceTypeFilter((byte) 2)
                                .setResourceNameFilter("none")
                                .setPatternTypeFilter((byte) 3)
                                .setOperation((byte) 1)
                                .setPermissionType((byte) 1))),
                ofCluster(ALTER));
        row(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                0,
                () -> new DescribeUserScramCredentialsRequestData()
                        .setUsers(List.of(new DescribeUserScramCredentialsRequestData.UserName().setName("other"))),
                ofCluster(DESCRIBE));
        row(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                0,
                () -> new AlterUserScramCredentialsRequestData()
                        .setDeletions(List.of(new AlterUserScramCredentialsRequestData.ScramCredentialDeletion()
                                .setName("other")
                                .setMechanism((byte) 1))),
                ofCluster(ALTER));
        row(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1, DescribeClientQuotasRequestData::new, ofCluster(DESCRIBE_CONFIGS));
        row(
                ApiKeys.ALTER_CLIENT_QUOTAS,
                1,
                () -> new AlterClientQuotasRequestData()
                        .setEntries(List.of(new AlterClientQuotasRequestData.EntryData()
                                .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                        .setEntityType("user")
                                        .setEntityName("other")))
                                .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                                        .setKey("producer_byte_rate")
                                        .setValue(1_000_000))))),
                ofCluster(ALTER_CONFIGS));
        row(ApiKeys.UNREGISTER_BROKER, 0, () -> new UnregisterBrokerRequestData().setBrokerId(99), ofCluster(ALTER));
        row(
                ApiKeys.UPDATE_FEATURES,
                1,
                () -> new UpdateFeaturesRequestData()
                        .setValidateOnly(true)
                        .setTimeoutMs(5000)
                        .setFeatureUpdates(new UpdateFeaturesRequestData.FeatureUpdateKeyCollection(
                                List.of(new UpdateFeaturesRequestData.FeatureUpdateKey()
                                                .setFeature("none")
                                                .setMaxVersionLevel((short) 1)
                                                .setUpgradeType((byte) 1))
                                        .iterator())),
                ofCluster(ALTER));
    }
}
