package barnabas.gateway;

import static barnabas.gateway.ApiRequest.JAVA_CLIENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.broker.Leaders;
import barnabas.it.Clients;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule C9: who gets which signal. {@code VanishedMachineIT} shows that the signals help. */
class LossSignalsTest {
    private static TestBroker broker;
    private static int topics;

    private PartitionId partition;
    private long recordAgeMs;

    @BeforeAll
    static void start() {
        broker = new TestBroker();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void createTopic() {
        String name = "topic-" + topics++;
        partition = new PartitionId(name, 0, broker.createTopic(name, 1));
    }

    private void lose(boolean ofOwnTopic) {
        broker.losses().add(List.of(moved(ofOwnTopic ? partition : new PartitionId("other", 0, new Uuid(1, 1)))));
    }

    private static Losses.Moved moved(PartitionId partition) {
        return new Losses.Moved(partition, new Leaders.Leader(new BrokerId(8), 5, Set.of()));
    }

    private static RawClient connect(String software) {
        RawClient client = broker.connect();
        var hello = new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion("1");
        ask(client, 3, hello, new ApiVersionsResponseData());
        return client;
    }

    private static <A extends ApiMessage> A ask(RawClient client, int version, ApiMessage request, A response) {
        return client.send(ApiKeys.forId(request.apiKey()), version, 1, request).receive(version, 1, response);
    }

    /** The error of the response, or else that of its partition. */
    private Errors fetch(RawClient client, int version) {
        FetchRequestData request =
                GatewayProtocolTest.fetch(0, partition.topic(), new FetchRequestData.FetchPartition());
        request.topics().get(0).setTopicId(partition.topicId());
        FetchResponseData response = ask(client, version, request, new FetchResponseData());
        return Errors.forCode(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.responses().get(0).partitions().get(0).errorCode());
    }

    private Errors produce(RawClient client, int version, int sequence) {
        ProduceRequestData request = GatewayProtocolTest.produce(partition.topic(), 0, -1, "unused");
        ByteBuffer batch = RecordBatches.build(
                new BatchFields(0, -1, 7, (short) 0, sequence, false, false),
                List.of(LogRecord.of(System.currentTimeMillis() - recordAgeMs, null, ByteBuffer.allocate(1))));
        request.topicData().iterator().next().partitionData().get(0).setRecords(RecordBatches.asRecords(batch));
        ProduceResponseData response = ask(client, version, request, new ProduceResponseData());
        return Errors.forCode(response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    private static Errors askForMetadata(RawClient client) {
        MetadataResponseData response = ask(client, 13, new MetadataRequestData(), new MetadataResponseData());
        assertThat(response.brokers()).isNotEmpty();
        return Errors.forCode(response.errorCode());
    }

    private long written() {
        return broker.replica(partition.topic(), 0).snapshot().logEndOffset();
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 13, false, FETCH_SESSION_TOPIC_ID_ERROR",
        "apache-kafka-java, 12, true, NONE",
        "librdkafka, 11, true, NOT_LEADER_OR_FOLLOWER",
        "confluent-kafka-python, 16, true, NOT_LEADER_OR_FOLLOWER",
        "librdkafka, 16, false, NONE",
        "barnabas-client, 17, true, NONE",
        "kgo, 17, true, NONE"
    })
    void aConsumerThatIsTestedWithASignalGetsItOnceForEachLoss(
            String software, int version, boolean ofOwnTopic, Errors signal) {
        try (RawClient older = connect(software)) {
            for (int loss = 0; loss < 2; loss++) {
                lose(ofOwnTopic);

                assertThat(fetch(older, version)).isEqualTo(signal);
                assertThat(fetch(older, version)).isEqualTo(Errors.NONE);
                assertThat(askForMetadata(older)).isEqualTo(Errors.NONE);
            }
        }
        try (RawClient newer = connect(software)) {
            assertThat(fetch(newer, version)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void anIdempotentProducerThatItsPartitionKnowsRepeatsOneRequestAndIsAskedOnceToBootstrapAgain() {
        try (RawClient producer = connect(JAVA_CLIENTS)) {
            lose(true);
            assertThat(askForMetadata(producer)).isEqualTo(Errors.NONE);

            assertThat(produce(producer, 12, 0)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, 12, 1)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            assertThat(written()).isOne();
            assertThat(produce(producer, 12, 1)).isEqualTo(Errors.NONE);
            assertThat(askForMetadata(producer)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
            assertThat(askForMetadata(producer)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, 12, 2)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, 12, 3)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void aProducerThatItsPartitionCanForgetAtAnyTimeIsNotRefused() {
        try (RawClient producer = connect(JAVA_CLIENTS)) {
            lose(true);
            assertThat(produce(producer, 12, 0)).isEqualTo(Errors.NONE);
            recordAgeMs = TimeUnit.DAYS.toMillis(2);
            assertThat(produce(producer, 12, 1)).isEqualTo(Errors.NONE);
            recordAgeMs = 0;
            assertThat(produce(producer, 12, 2)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void theRepetitionOfAWrittenBatchIsNotRefused() {
        try (RawClient producer = connect(JAVA_CLIENTS)) {
            lose(true);
            assertThat(produce(producer, 12, 0)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, 12, 0)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, 12, 1)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void aShareConsumerGetsTheNewLeadersOfTheTopicsThatItMayRead() {
        PartitionId forbidden = new PartitionId("forbidden", 1, new Uuid(2, 2));
        Losses losses = new Losses(() -> 0);
        losses.add(List.of(
                moved(partition), moved(new PartitionId(partition.topic(), 1, partition.topicId())), moved(forbidden)));
        ShareFetchResponseData response = new ShareFetchResponseData();
        response.responses().add(withFirstPartition(partition.topicId(), Errors.NONE));
        response.responses().add(withFirstPartition(forbidden.topicId(), Errors.TOPIC_AUTHORIZATION_FAILED));

        assertThat(new ConsumerSignals(losses, 0).addNewLeaders(response)).isTrue();

        assertThat(response.errorCode()).isZero();
        assertThat(response.responses().find(forbidden.topicId()).partitions()).hasSize(1);
        var partitions = response.responses().find(partition.topicId()).partitions();
        assertThat(partitions)
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(partitions.get(1).currentLeader().leaderId()).isEqualTo(8);
    }

    private static ShareFetchableTopicResponse withFirstPartition(Uuid topic, Errors error) {
        ShareFetchableTopicResponse response = new ShareFetchableTopicResponse().setTopicId(topic);
        response.partitions().add(new ShareFetchResponseData.PartitionData().setErrorCode(error.code()));
        return response;
    }

    @ParameterizedTest
    @CsvSource({"apache-kafka-java, 11, true", "apache-kafka-java, 12, false", "librdkafka, 12, true"})
    void olderAndOtherProducersAndThoseOfOtherTopicsGetNoSignal(String software, int version, boolean ofOwnTopic) {
        try (RawClient producer = connect(software)) {
            lose(ofOwnTopic);

            assertThat(produce(producer, version, 0)).isEqualTo(Errors.NONE);
            assertThat(produce(producer, version, 1)).isEqualTo(Errors.NONE);
            assertThat(askForMetadata(producer)).isEqualTo(Errors.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"acks, 0", "acks, 1", "retries, 0", "enable.idempotence, false"})
    void aProducerWithoutIdempotenceGetsNoSignal(String setting, String value) throws Exception {
        var record = new ProducerRecord<byte[], byte[]>(partition.topic(), new byte[1]);
        try (Producer<byte[], byte[]> producer = new Clients(broker.bootstrap()).producer(Map.of(setting, value))) {
            producer.send(record).get(10, TimeUnit.SECONDS);
            await().until(() -> written() == 1);
            lose(true);
            producer.send(record).get(10, TimeUnit.SECONDS);
            producer.send(record).get(10, TimeUnit.SECONDS);

            assertThat(producer.metrics().values())
                    .filteredOn(metric -> metric.metricName().name().equals("record-retry-total"))
                    .extracting(Metric::metricValue)
                    .containsOnly(0.0);
        }
        await().untilAsserted(() -> assertThat(written()).isEqualTo(3));
    }
}
