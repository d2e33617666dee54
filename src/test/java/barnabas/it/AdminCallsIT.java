package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The calls that a web console for Kafka (Kafbat UI) makes with Kafka's Admin client, except the changes that other
 * tests make. Each call either succeeds, or is refused at once as unsupported, so that consoles hide the feature.
 */
class AdminCallsIT {
    private static final TopicPartition PARTITION = new TopicPartition("asked", 0);

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    /** A call that a console makes. */
    interface Call extends Function<Admin, KafkaFuture<?>> {}

    @BeforeAll
    static void createTopicAndGroup() throws Exception {
        Clients.of(broker).createTopic("asked", 1, Map.of());
        try (Admin admin = Clients.of(broker).admin()) {
            got(admin.alterConsumerGroupOffsets("asking", Map.of(PARTITION, new OffsetAndMetadata(0)))
                    .all());
        }
    }

    private static <T> T got(KafkaFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }

    private static Arguments call(String name, Call call) {
        return Arguments.of(name, call);
    }

    static Stream<Arguments> answered() {
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        return Stream.of(
                call(
                        "describeCluster",
                        admin -> admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                                .authorizedOperations()),
                call("describeFeatures", admin -> admin.describeFeatures().featureMetadata()),
                call(
                        "describeConfigs",
                        admin -> admin.describeConfigs(
                                        List.of(node), new DescribeConfigsOptions().includeDocumentation(true))
                                .all()),
                call("listTopics", admin -> admin.listTopics().names()),
                call(
                        "describeTopics",
                        admin -> admin.describeTopics(List.of("asked")).allTopicNames()),
                call(
                        "listOffsets",
                        admin -> admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                                .all()),
                call("listGroups", admin -> admin.listGroups().all()),
                call(
                        "describeConsumerGroups",
                        admin -> admin.describeConsumerGroups(List.of("asking")).all()),
                call(
                        "listConsumerGroupOffsets",
                        admin -> admin.listConsumerGroupOffsets(Map.of("asking", new ListConsumerGroupOffsetsSpec()))
                                .all()),
                call(
                        "listPartitionReassignments",
                        admin -> admin.listPartitionReassignments().reassignments()),
                call(
                        "describeClientQuotas",
                        admin -> admin.describeClientQuotas(ClientQuotaFilter.all())
                                .entities()),
                call(
                        "describeLogDirs",
                        admin -> admin.describeLogDirs(List.of(1)).allDescriptions()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("answered")
    void isAnswered(String name, Call call) throws Exception {
        try (Admin admin = Clients.of(broker).admin()) {
            assertThat(got(call.apply(admin))).isNotNull();
        }
    }

    /** The broker reports the same error as a Kafka broker without an authorizer. */
    @Test
    void aclsAreDisabled() {
        AclBinding rule = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "asked", PatternType.LITERAL),
                new AccessControlEntry("User:ada", "*", AclOperation.READ, AclPermissionType.ALLOW));
        try (Admin admin = Clients.of(broker).admin()) {
            assertThatThrownBy(
                            () -> got(admin.describeAcls(AclBindingFilter.ANY).values()))
                    .hasCauseInstanceOf(SecurityDisabledException.class);
            assertThatThrownBy(() -> got(admin.createAcls(List.of(rule)).all()))
                    .hasCauseInstanceOf(SecurityDisabledException.class);
            assertThatThrownBy(
                            () -> got(admin.deleteAcls(List.of(rule.toFilter())).all()))
                    .hasCauseInstanceOf(SecurityDisabledException.class);
        }
    }

    @Test
    void activeProducersAreDescribedWithTheirLastSequence() throws Exception {
        Clients clients = Clients.of(broker);
        clients.createTopic("written", 1, Map.of());
        TopicPartition written = new TopicPartition("written", 0);
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of("enable.idempotence", true));
                Admin admin = clients.admin()) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("written", new byte[1])).get();
            }
            assertThat(got(admin.describeProducers(List.of(written)).all())
                            .get(written)
                            .activeProducers())
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.producerEpoch()).isZero();
                        assertThat(one.lastSequence()).isEqualTo(2);
                    });
        }
    }

    @Test
    void theVotersOfTheMetadataAreDescribed() throws Exception {
        try (Admin admin = Clients.of(broker).admin()) {
            var quorum = got(admin.describeMetadataQuorum().quorumInfo());
            assertThat(quorum.leaderId()).isEqualTo(1);
            assertThat(quorum.observers()).isEmpty();
            assertThat(quorum.voters()).singleElement().satisfies(voter -> {
                assertThat(voter.replicaId()).isEqualTo(1);
                assertThat(voter.logEndOffset()).isGreaterThanOrEqualTo(quorum.highWatermark());
            });
        }
    }

    @Test
    void anUnknownLogDirectoryIsRefused() {
        var replica = new TopicPartitionReplica("asked", 0, 1);
        try (Admin admin = Clients.of(broker).admin()) {
            assertThatThrownBy(() -> got(admin.alterReplicaLogDirs(Map.of(replica, "/elsewhere"))
                            .all()))
                    .hasCauseInstanceOf(LogDirNotFoundException.class);
        }
    }

    @Test
    void theLimitOfConnectionsCanBeChangedWhileTheBrokerRuns() throws Exception {
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        ConfigEntry one = new ConfigEntry("max.connections", "1");
        try (Admin admin = Clients.of(broker).admin()) {
            got(admin.incrementalAlterConfigs(Map.of(node, List.of(new AlterConfigOp(one, AlterConfigOp.OpType.SET))))
                    .all());
            await().until(this::newConnectionsAreClosed);
            // The connection that is open stays.
            got(admin.incrementalAlterConfigs(
                            Map.of(node, List.of(new AlterConfigOp(one, AlterConfigOp.OpType.DELETE))))
                    .all());
        }
        try (Admin admin = Clients.of(broker).admin()) {
            assertThat(got(admin.listTopics().names())).contains("asked");
        }
    }

    private boolean newConnectionsAreClosed() throws IOException {
        String[] address = broker.bootstrap().split(":");
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout(200);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }

    @Test
    void recordsOfASingleReplicaAreDeletedWithoutATimeout() throws Exception {
        Clients own = Clients.of(broker);
        own.createTopic("hurried", 1, 1, Map.of());
        own.fill("hurried", 1, 50);
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            for (int offset = 10; offset < 30; offset++) {
                DeleteRecordsRequestData request = new DeleteRecordsRequestData()
                        .setTimeoutMs(0)
                        .setTopics(List.of(new DeleteRecordsRequestData.DeleteRecordsTopic()
                                .setName("hurried")
                                .setPartitions(List.of(
                                        new DeleteRecordsRequestData.DeleteRecordsPartition().setOffset(offset)))));
                var result = client.send(ApiKeys.DELETE_RECORDS, 2, offset, request)
                        .receive(2, offset, new DeleteRecordsResponseData())
                        .topics()
                        .find("hurried")
                        .partitions()
                        .find(0);
                assertThat(result.lowWatermark()).isEqualTo(offset);
            }
        }
    }

    @Test
    void aCoordinatorThatIsFoundHasKafkasMessage() {
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            Awaitility.await()
                    .untilAsserted(() -> assertThat(client.send(
                                            ApiKeys.FIND_COORDINATOR,
                                            3,
                                            1,
                                            new FindCoordinatorRequestData().setKey("any"))
                                    .receive(3, 1, new FindCoordinatorResponseData())
                                    .errorMessage())
                            .isEqualTo(Errors.NONE.message()));
        }
    }
}
