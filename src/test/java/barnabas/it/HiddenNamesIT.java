package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.testkit.process.FreePorts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Everything that a user may not know of has a marked name, and no response to this user contains the mark. */
class HiddenNamesIT {
    private static final String MARK = "hidden";
    private static final List<String> TOPICS = List.of("a-open", "b-hidden", "c-open", "d-hidden");
    private static final int PORT = FreePorts.take(1).get(0);

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            .with("kafka.listeners.users { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN], insecure = true, port = "
                    + PORT + " }")
            .with("security.super-users = [\"User:ANONYMOUS\"]")
            .with("groups.initial-delay = 0s");

    private static final Clients clients = Clients.of(broker);
    private static final List<Runnable> closing = new ArrayList<>();
    private static ApiVersionsResponseData served;
    private static Uuid hiddenId;

    @BeforeAll
    static void useOpenAndHiddenNames() throws Exception {
        try (Admin admin = clients.admin();
                RawClient client = new RawClient(broker.kafkaPort())) {
            Users.setPassword(admin, "anna", "pears pears", ScramMechanism.SCRAM_SHA_256);
            admin.createAcls(List.of(
                            allow(ResourceType.TOPIC, "a-open", AclOperation.ALL),
                            allow(ResourceType.TOPIC, "c-open", AclOperation.ALL),
                            allow(ResourceType.GROUP, "classic", AclOperation.ALL),
                            allow(ResourceType.GROUP, "consumer", AclOperation.ALL),
                            allow(ResourceType.GROUP, "waiting", AclOperation.ALL),
                            allow(ResourceType.GROUP, "share", AclOperation.ALL),
                            allow(ResourceType.GROUP, "share-waiting", AclOperation.ALL),
                            allow(ResourceType.TRANSACTIONAL_ID, "open", AclOperation.ALL)))
                    .all()
                    .get(20, TimeUnit.SECONDS);
            hiddenId = admin.createTopics(TOPICS.stream()
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .topicId("b-hidden")
                    .get(20, TimeUnit.SECONDS);
            served = client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData())
                    .receive(0, 1, new ApiVersionsResponseData());
        }
        // This assignor repeats a member's partitions in its own data.
        join(TOPICS, Map.of("group.id", "classic", "partition.assignment.strategy", StickyAssignor.class.getName()));
        join(TOPICS, Map.of("group.id", "consumer", "group.protocol", "consumer"));
        join(
                List.of("a-open", "hidden-and-absent"),
                Map.of("group.id", "waiting", "group.protocol", "consumer", "allow.auto.create.topics", false));
        join(List.of("a-open"), Map.of("group.id", "hidden-group"));
        for (String id : List.of("open", "hidden-transaction")) {
            Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", id));
            closing.add(() -> producer.close(Duration.ZERO));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("b-hidden", new byte[1])).get(20, TimeUnit.SECONDS);
        }
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:anna", "*", operation, AclPermissionType.ALLOW));
    }

    private static void join(List<String> topics, Map<String, Object> settings) {
        Consumer<byte[], byte[]> consumer = clients.consumer(settings);
        closing.add(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        consumer.subscribe(topics);
        await("the consumer has partitions").pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return !consumer.assignment().isEmpty();
        });
        consumer.commitSync(consumer.assignment().stream()
                .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));
    }

    @AfterAll
    static void closeClients() {
        closing.forEach(Runnable::run);
    }

    private static String response(boolean toAnna, int version, ApiMessage request) throws Exception {
        try (RawClient client = new RawClient(toAnna ? PORT : broker.kafkaPort())) {
            if (toAnna) {
                new RawLogin("PLAIN", "anna", "pears pears").attempt(client);
            }
            return StandardCharsets.ISO_8859_1
                    .decode(client.send(ApiKeys.forId(request.apiKey()), version, 3, request)
                            .receive())
                    .toString();
        }
    }

    /** In these versions, the request shows hidden names to a super user, and none to anna. */
    private static void assertFiltered(int since, int until, ApiMessage request) throws Exception {
        ApiVersion versions = served.apiKeys().find(request.apiKey());
        for (int version = Math.max(since, versions.minVersion());
                version <= Math.min(until, versions.maxVersion());
                version++) {
            assertThat(response(false, version, request))
                    .as("v%d of %s", version, request)
                    .contains(MARK);
            assertThat(response(true, version, request))
                    .as("v%d of %s", version, request)
                    .doesNotContain(MARK);
        }
    }

    private static void assertFiltered(ApiMessage request) throws Exception {
        assertFiltered(0, Short.MAX_VALUE, request);
    }

    @Test
    void listsOfTopicsLeaveThemOut() throws Exception {
        assertFiltered(0, 0, new MetadataRequestData());
        assertFiltered(1, Short.MAX_VALUE, new MetadataRequestData().setTopics(null));
        assertFiltered(
                12,
                Short.MAX_VALUE,
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic()
                                .setName(null)
                                .setTopicId(hiddenId))));
    }

    @Test
    void pagesAreCutFromWhatTheUserMaySee() throws Exception {
        DescribeTopicPartitionsRequestData page = new DescribeTopicPartitionsRequestData().setResponsePartitionLimit(1);
        assertThat(response(true, 0, page))
                .as("the first topic, and the cursor")
                .contains("a-open", "c-open")
                .doesNotContain(MARK);
        for (String from : List.of("a-open", "b", "c-open")) {
            assertFiltered(page.setCursor(new DescribeTopicPartitionsRequestData.Cursor().setTopicName(from)));
        }
    }

    @Test
    void groupsDoNotShowTheirHiddenTopics() throws Exception {
        assertFiltered(new ListGroupsRequestData());
        assertFiltered(new DescribeGroupsRequestData().setGroups(List.of("classic")));
        assertThat(response(true, 5, new DescribeGroupsRequestData().setGroups(List.of("classic"))))
                .contains("a-open", "c-open");
        assertFiltered(new ConsumerGroupDescribeRequestData().setGroupIds(List.of("consumer")));
        assertFiltered(new ConsumerGroupDescribeRequestData().setGroupIds(List.of("waiting")));
        assertFiltered(2, 7, new OffsetFetchRequestData().setGroupId("classic").setTopics(null));
        assertFiltered(
                8,
                9,
                new OffsetFetchRequestData()
                        .setGroups(List.of(new OffsetFetchRequestData.OffsetFetchRequestGroup()
                                .setGroupId("classic")
                                .setTopics(null))));
    }

    @Test
    void shareGroupsDoNotShowTheirHiddenTopics() throws Exception {
        try (Admin admin = clients.admin()) {
            admin.alterShareGroupOffsets(
                            "share", Map.of(new TopicPartition("a-open", 0), 0L, new TopicPartition("b-hidden", 0), 0L))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
        ShareGroupHeartbeatRequestData join = new ShareGroupHeartbeatRequestData().setMemberId("m");
        response(false, 1, join.setGroupId("share").setSubscribedTopicNames(TOPICS));
        response(
                false,
                1,
                join.setGroupId("share-waiting").setSubscribedTopicNames(List.of("a-open", "hidden-and-absent")));
        DescribeShareGroupOffsetsRequestData offsets = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId("share")
                        .setTopics(null)));

        assertFiltered(new ShareGroupDescribeRequestData().setGroupIds(List.of("share")));
        assertFiltered(new ShareGroupDescribeRequestData().setGroupIds(List.of("share-waiting")));
        assertFiltered(offsets);
        assertThat(response(true, 1, offsets)).contains("a-open");
    }

    @Test
    void transactionsDoNotShowTheirHiddenTopics() throws Exception {
        assertFiltered(new ListTransactionsRequestData());
        assertFiltered(new DescribeTransactionsRequestData().setTransactionalIds(List.of("open")));
    }

    @Test
    void aTopicThatIsDeletedByItsIdIsNotNamed() throws Exception {
        try (Admin admin = clients.admin()) {
            Uuid id = admin.createTopics(List.of(new NewTopic("e-hidden", 1, (short) 1)))
                    .topicId("e-hidden")
                    .get(20, TimeUnit.SECONDS);
            DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                    .setTimeoutMs(5000)
                    .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setTopicId(id)));
            // Only for this request, because it also lets anna list all groups.
            AclBinding onCluster = allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DELETE);
            admin.createAcls(List.of(onCluster)).all().get(20, TimeUnit.SECONDS);
            String response = response(true, 6, request);
            admin.deleteAcls(List.of(onCluster.toFilter())).all().get(20, TimeUnit.SECONDS);
            assertThat(response).doesNotContain(MARK);
            assertThat(admin.listTopics().names().get(20, TimeUnit.SECONDS)).doesNotContain("e-hidden");
        }
    }

    /** An empty request often means "all". This also covers an API that is served in future. */
    @Test
    void noApiShowsThemInAnswerToAnEmptyRequest() throws Exception {
        for (ApiVersion api : served.apiKeys()) {
            ApiMessage request = ApiKeys.forId(api.apiKey()).messageType.newRequest();
            if (request instanceof ProduceRequestData produce) {
                produce.setAcks((short) 1); // otherwise there is no response
            } else if (request instanceof DescribeAclsRequestData) { // an empty filter is malformed
                request = new DescribeAclsRequest.Builder(AclBindingFilter.ANY)
                        .build()
                        .data();
            }
            assertThat(response(true, api.maxVersion(), request))
                    .as("%s", request)
                    .doesNotContain(MARK);
        }
    }

    /** Apache Kafka would delete it. */
    @Test
    void deleteOnTheClusterDoesNotDeleteATopicThatTheUserMayNotDescribe() throws Exception {
        AclBinding deletesAll = allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DELETE);
        try (Admin admin = clients.admin();
                Admin anna = new Clients("127.0.0.1:" + PORT)
                        .admin(Map.of(
                                "security.protocol", "SASL_PLAINTEXT",
                                "sasl.mechanism", "PLAIN",
                                "sasl.jaas.config",
                                        PlainLoginModule.class.getName()
                                                + " required username=anna password=\"pears pears\";"))) {
            admin.createAcls(List.of(deletesAll)).all().get();
            try {
                assertThatThrownBy(anna.deleteTopics(List.of("d-hidden")).all()::get)
                        .hasCauseInstanceOf(TopicAuthorizationException.class);
            } finally {
                admin.deleteAcls(List.of(deletesAll.toFilter())).all().get();
            }
        }
    }
}
