package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.FeatureLevel;
import barnabas.partition.MemoryReplica;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Details of the Kafka protocol that are easy to get wrong, on the wire. */
class GatewayProtocolTest {
    private static TestBroker broker;

    @BeforeAll
    static void start() {
        broker = new TestBroker();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    static ProduceRequestData produce(String topic, int partition, int acks, String... values) {
        SimpleRecord[] records = List.of(values).stream()
                .map(value -> new SimpleRecord(1_000, value.getBytes(StandardCharsets.UTF_8)))
                .toArray(SimpleRecord[]::new);
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records);
        var data = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(batch))));
        return data;
    }

    private static FetchRequestData.FetchPartition from(int partition, long offset) {
        return new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    static FetchRequestData fetch(int maxWaitMs, String topic, FetchRequestData.FetchPartition... partitions) {
        return new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partitions))));
    }

    private static Errors error(ProduceResponseData response) {
        return Errors.forCode(response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    private static FetchResponseData.PartitionData only(FetchResponseData response) {
        assertThat(response.responses()).hasSize(1);
        assertThat(response.responses().get(0).partitions()).hasSize(1);
        return response.responses().get(0).partitions().get(0);
    }

    private static int bytes(FetchResponseData.PartitionData partition) {
        return RecordBatches.buffer(partition.records()).remaining();
    }

    @Test
    void readsFromASlowDiskDoNotDelayOthersAndTheirResponsesStayInOrder() {
        broker.createTopic("old", 1);
        CountDownLatch disk = new CountDownLatch(1);
        List<RawClient> readers = new ArrayList<>();
        try (RawClient other = broker.connect()) {
            other.send(ApiKeys.PRODUCE, 9, 1, produce("old", 0, 1, "a"));
            assertThat(error(other.receive(9, 1, new ProduceResponseData()))).isEqualTo(Errors.NONE);
            broker.replica("old", 0).readsWaitFor(disk);
            for (int i = 0; i < 4; i++) { // more than the gateway has threads
                readers.add(broker.connect()
                        .send(ApiKeys.FETCH, 11, 1, fetch(500, "old", from(0, 0)))
                        .send(ApiKeys.API_VERSIONS, 0, 2, new ApiVersionsRequestData()));
            }
            other.send(ApiKeys.PRODUCE, 9, 2, produce("old", 0, 1, "b"));
            assertThat(error(other.receive(9, 2, new ProduceResponseData()))).isEqualTo(Errors.NONE);
            disk.countDown();
            for (RawClient reader : readers) {
                assertThat(bytes(only(reader.receive(11, 1, new FetchResponseData()))))
                        .isPositive();
                reader.receive(0, 2, new ApiVersionsResponseData());
            }
        } finally {
            disk.countDown();
            readers.forEach(RawClient::close);
        }
    }

    @Test
    void anApiVersionsRequestThatIsTooNewIsAnsweredInVersionZero() {
        try (RawClient client = broker.connect()) {
            // No codec can write version 99, so these are a header and an arbitrary body.
            client.send(RawClient.framed(ByteBuffer.wrap(new byte[] {0, 18, 0, 99, 0, 0, 0, 5, -1, -1, 0, 9, 9, 9})));
            var response = client.receive(0, 5, new ApiVersionsResponseData());
            assertThat(response.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
            assertThat(response.apiKeys().find(ApiKeys.API_VERSIONS.id).maxVersion())
                    .isEqualTo((short) 4);
            client.send(ApiKeys.API_VERSIONS, 0, 6, new ApiVersionsRequestData());
            assertThat(client.receive(0, 6, new ApiVersionsResponseData()).errorCode())
                    .isZero();
        }
    }

    @Test
    void everyVersionOfApiVersionsHasAHeaderOfVersionZero() {
        try (RawClient client = broker.connect()) {
            for (short version = 0; version <= 4; version++) {
                client.send(
                        ApiKeys.API_VERSIONS,
                        version,
                        version,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName("a-client")
                                .setClientSoftwareVersion("1.0"));
                var response = client.receive(version, version, new ApiVersionsResponseData());
                assertThat(response.errorCode()).isZero();
                assertThat(response.apiKeys()).hasSize(8);
                assertThat(response.finalizedFeatures())
                        .as("features that tools check before they list consumer groups")
                        .extracting(feature -> feature.name() + "=" + feature.maxVersionLevel())
                        .isEqualTo(
                                version < 3
                                        ? List.of()
                                        : List.of(
                                                "group.version=1",
                                                "metadata.version=25",
                                                "transaction.version=2",
                                                "share.version=2",
                                                "barnabas.level=" + FeatureLevel.NEWEST));
                // Clients ignore features with a lower epoch than they have seen, and -1 means that there are none.
                assertThat(response.finalizedFeaturesEpoch()).isEqualTo(version < 3 ? -1 : FeatureLevel.NEWEST);
            }
        }
    }

    /** Java clients from 2.7 to 3.8 throw at such a feature, and never connect. */
    @Test
    void featuresThatBeginAtLevelZeroAreHiddenFromOlderClients() {
        broker.featureLevel = FeatureLevel.FIRST;
        try (RawClient client = broker.connect()) {
            for (short version = 3; version <= 4; version++) {
                client.send(
                        ApiKeys.API_VERSIONS,
                        version,
                        version,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName("a-client")
                                .setClientSoftwareVersion("1.0"));
                var response = client.receive(version, version, new ApiVersionsResponseData());
                boolean hidden = version == 3;
                assertThat(response.supportedFeatures().find("transaction.version") == null)
                        .isEqualTo(hidden);
                assertThat(response.finalizedFeatures().find("transaction.version") == null)
                        .isEqualTo(hidden);
                assertThat(response.supportedFeatures().find("group.version")).isNotNull();
            }
        } finally {
            broker.featureLevel = FeatureLevel.NEWEST;
        }
    }

    @Test
    void anInvalidClientSoftwareNameIsRefused() {
        try (RawClient client = broker.connect()) {
            client.send(
                    ApiKeys.API_VERSIONS,
                    3,
                    1,
                    new ApiVersionsRequestData().setClientSoftwareName("; drop").setClientSoftwareVersion("1"));
            assertThat(client.receive(3, 1, new ApiVersionsResponseData()).errorCode())
                    .isEqualTo(Errors.INVALID_REQUEST.code());
        }
    }

    @Test
    void produceIsAdvertisedFromZeroAndRefusedBelowThree() {
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            var produce = client.receive(0, 1, new ApiVersionsResponseData())
                    .apiKeys()
                    .find(ApiKeys.PRODUCE.id);
            assertThat(produce.minVersion()).isZero();
            // librdkafka needs version 7 for zstd. kafka-python derives the broker's version from versions 8 and 9.
            assertThat(produce.maxVersion()).isEqualTo((short) 13);
            client.send(RawClient.framed(ByteBuffer.wrap(new byte[] {0, 0, 0, 2, 0, 0, 0, 5, -1, -1})));
            assertThat(client.isClosedByBroker()).isTrue();
        }
        assertThat(broker.logLines()).anyMatch(line -> line.contains("api=Produce version=2 is not served"));
    }

    /** Burrow does this every second, because its client library is older than the versions that are served. */
    @Test
    void aClientThatRepeatsAnUnservedVersionIsLoggedOnce() {
        byte[] listOffsets = {0, 2, 0, 0, 0, 0, 0, 5, 0, 3, 'b', 'o', 'b', 0, 0, 0, 0, 0, 0, 0, 0};
        for (int i = 0; i < 3; i++) {
            try (RawClient client = broker.connect()) {
                client.send(RawClient.framed(ByteBuffer.wrap(listOffsets)));
                assertThat(client.isClosedByBroker()).isTrue();
            }
        }
        assertThat(broker.logLines())
                .filteredOn(line -> line.contains("api=ListOffsets version=0 is not served"))
                .singleElement()
                .asString()
                .contains("peer=/127.0.0.1", "client-id=bob");
    }

    @Test
    void anApiWithoutHandlerIsNotAdvertisedAndClosesTheConnection() {
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            var served = client.receive(0, 1, new ApiVersionsResponseData()).apiKeys();
            assertThat(served.find(ApiKeys.OFFSET_DELETE.id)).isNull();
            client.send(RawClient.framed(ByteBuffer.wrap(new byte[] {0, 47, 0, 0, 0, 0, 0, 5, -1, -1})));
            assertThat(client.isClosedByBroker()).isTrue();
        }
        assertThat(broker.logLines()).anyMatch(line -> line.contains("api-key=47"));
    }

    @Test
    void acksZeroGetsNoResponseAndTheNextRequestGetsItsOwn() {
        broker.createTopic("silent", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("silent", 0, 0, "a"));
            client.send(ApiKeys.API_VERSIONS, 0, 2, new ApiVersionsRequestData());
            client.receive(0, 2, new ApiVersionsResponseData());
        }
    }

    @Test
    void acksZeroWithAnErrorEndsTheConnection() {
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("nowhere", 0, 0, "a"));
            assertThat(client.isClosedByBroker()).isTrue();
        }
        assertThat(broker.logLines())
                .anyMatch(line -> line.contains("acks=0") && line.contains("UNKNOWN_TOPIC_OR_PARTITION"));
    }

    private static ProduceRequestData compressed(boolean readable) {
        var batch = MemoryRecords.withRecords(Compression.gzip().build(), new SimpleRecord(1_000, new byte[100]))
                .buffer();
        if (!readable) {
            batch.putInt(BatchHeader.SIZE, 7);
            var crc = new CRC32C();
            crc.update(batch.slice(21, batch.limit() - 21));
            batch.putInt(17, (int) crc.getValue());
        }
        var request = produce("packed", 0, 1, "");
        request.topicData()
                .forEach(topic -> topic.partitionData().get(0).setRecords(MemoryRecords.readableRecords(batch)));
        return request;
    }

    /** Otherwise every consumer would stop at this batch. */
    @Test
    void aBatchThatCannotBeDecompressedIsRefused() {
        broker.createTopic("packed", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, compressed(false));
            assertThat(error(client.receive(9, 1, new ProduceResponseData()))).isEqualTo(Errors.INVALID_RECORD);
            client.send(ApiKeys.PRODUCE, 9, 2, compressed(true));
            assertThat(error(client.receive(9, 2, new ProduceResponseData()))).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void everyVersionOfProduceIsAnswered() {
        Uuid id = broker.createTopic("versions", 1);
        try (RawClient client = broker.connect()) {
            for (short version = 3; version <= 13; version++) {
                var request = produce("versions", 0, 1, "a");
                request.topicData().forEach(topic -> topic.setTopicId(id));
                client.send(ApiKeys.PRODUCE, version, version, request);
                var response = client.receive(version, version, new ProduceResponseData());
                assertThat(error(response)).isEqualTo(Errors.NONE);
                assertThat(response.responses().iterator().next().topicId())
                        .isEqualTo(version < 13 ? Uuid.ZERO_UUID : id);
            }
            client.send(ApiKeys.PRODUCE, 13, 1, produce("versions", 0, 1, "a"));
            assertThat(error(client.receive(13, 1, new ProduceResponseData()))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        }
    }

    @Test
    void unknownAcksAreRefusedPerPartition() {
        broker.createTopic("acks", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("acks", 0, 2, "a"));
            assertThat(error(client.receive(9, 1, new ProduceResponseData()))).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
        }
    }

    @Test
    void aReplicaThatDoesNotLeadMakesTheClientRefreshItsMetadata() {
        broker.createTopic("led-elsewhere", 1);
        broker.replica("led-elsewhere", 0).follow();
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("led-elsewhere", 0, 1, "a"));
            assertThat(error(client.receive(9, 1, new ProduceResponseData()))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            client.send(ApiKeys.FETCH, 11, 2, fetch(5_000, "led-elsewhere", from(0, 0)));
            assertThat(only(client.receive(11, 2, new FetchResponseData())).errorCode())
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
            // Rule C1: without a leader that may serve, the response contains neither a leader nor an epoch.
            client.send(ApiKeys.METADATA, 9, 3, metadata("led-elsewhere"));
            var partition = client.receive(9, 3, new MetadataResponseData())
                    .topics()
                    .find("led-elsewhere")
                    .partitions()
                    .get(0);
            assertThat(partition.errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
            assertThat(partition.leaderId()).isEqualTo(-1);
            assertThat(partition.leaderEpoch()).isEqualTo(-1);
        }
    }

    private static MetadataRequestData metadata(String topic) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
    }

    @Test
    void everyVersionOfMetadataContainsBrokerControllerAndTopics() {
        Uuid id = broker.createTopic("described", 2);
        try (RawClient client = broker.connect()) {
            for (short version = 0; version <= 13; version++) {
                var request =
                        version < 4 ? metadata("described").setAllowAutoTopicCreation(true) : metadata("described");
                client.send(ApiKeys.METADATA, version, version, request);
                var response = client.receive(version, version, new MetadataResponseData());
                assertThat(response.brokers().find(7).port()).isEqualTo(broker.port());
                assertThat(response.topics().find("described").partitions()).hasSize(2);
                assertThat(response.controllerId()).isEqualTo(version < 1 ? -1 : 7);
                assertThat(response.clusterId()).isEqualTo(version < 2 ? null : "the-cluster");
                assertThat(response.topics().find("described").topicId()).isEqualTo(version < 10 ? Uuid.ZERO_UUID : id);
            }
        }
    }

    @Test
    void metadataOfAnUnknownTopicIdOrAnInvalidNameIsAnError() {
        Uuid unknown = Uuid.randomUuid();
        try (RawClient client = broker.connect()) {
            client.send(
                    ApiKeys.METADATA,
                    12,
                    1,
                    new MetadataRequestData()
                            .setTopics(List.of(
                                    new MetadataRequestData.MetadataRequestTopic()
                                            .setName(null)
                                            .setTopicId(unknown),
                                    new MetadataRequestData.MetadataRequestTopic().setName("../etc"),
                                    new MetadataRequestData.MetadataRequestTopic().setName("a b"),
                                    new MetadataRequestData.MetadataRequestTopic().setName("n".repeat(250)))));
            var response = client.receive(12, 1, new MetadataResponseData());
            assertThat(response.topics())
                    .extracting(MetadataResponseData.MetadataResponseTopic::errorCode)
                    .containsExactly(
                            Errors.UNKNOWN_TOPIC_ID.code(),
                            Errors.INVALID_TOPIC_EXCEPTION.code(),
                            Errors.INVALID_TOPIC_EXCEPTION.code(),
                            Errors.INVALID_TOPIC_EXCEPTION.code());
        }
    }

    @Test
    void metadataCreatesATopicOnlyForAClientThatAllowsIt() {
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.METADATA, 9, 1, metadata("not-there"));
            assertThat(client.receive(9, 1, new MetadataResponseData())
                            .topics()
                            .find("not-there")
                            .errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            client.send(ApiKeys.METADATA, 9, 2, metadata("not-there").setAllowAutoTopicCreation(true));
            var created =
                    client.receive(9, 2, new MetadataResponseData()).topics().find("not-there");
            assertThat(created.errorCode()).isZero();
            assertThat(created.partitions()).hasSize(1);
        }
    }

    @Test
    void theErrorOfATopicThatCouldNotBeCreatedIsRetriable() {
        broker.refuseTopic("unlucky", Errors.REQUEST_TIMED_OUT);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.METADATA, 9, 1, metadata("unlucky").setAllowAutoTopicCreation(true));
            Errors error = Errors.forCode(client.receive(9, 1, new MetadataResponseData())
                    .topics()
                    .find("unlucky")
                    .errorCode());
            assertThat(error.exception()).isInstanceOf(InvalidMetadataException.class);
        }
    }

    @Test
    void aRepeatedTopicIsAnsweredOnce() {
        Uuid id = broker.createTopic("thrice", 1);
        var byName = new MetadataRequestData.MetadataRequestTopic().setName("thrice");
        var byId = new MetadataRequestData.MetadataRequestTopic().setName(null).setTopicId(id);
        try (RawClient client = broker.connect()) {
            client.send(
                    ApiKeys.METADATA,
                    12,
                    1,
                    new MetadataRequestData().setTopics(List.of(byName, byName.duplicate(), byName.duplicate())));
            assertThat(client.receive(12, 1, new MetadataResponseData()).topics())
                    .hasSize(1);
            client.send(
                    ApiKeys.METADATA,
                    12,
                    2,
                    new MetadataRequestData().setTopics(List.of(byId, byId.duplicate(), byId.duplicate())));
            assertThat(client.receive(12, 2, new MetadataResponseData()).topics())
                    .hasSize(1);
        }
    }

    @Test
    void responsesAreSentInTheOrderOfTheRequests() {
        broker.createTopic("slow", 1);
        broker.replica("slow", 0).mode(MemoryReplica.Mode.HOLD);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("slow", 0, 1, "a"));
            client.send(ApiKeys.API_VERSIONS, 0, 2, new ApiVersionsRequestData());
            client.send(ApiKeys.METADATA, 9, 3, metadata("slow"));
            await("the produce request arrives")
                    .until(() -> broker.replica("slow", 0).appends() == 1);
            broker.replica("slow", 0).commitHeld();
            assertThat(error(client.receive(9, 1, new ProduceResponseData()))).isEqualTo(Errors.NONE);
            client.receive(0, 2, new ApiVersionsResponseData());
            client.receive(9, 3, new MetadataResponseData());
        }
    }

    @Test
    void aFetchWaitsUntilRecordsArrive() {
        broker.createTopic("awaited", 1);
        try (RawClient consumer = broker.connect();
                RawClient producer = broker.connect()) {
            consumer.send(ApiKeys.FETCH, 11, 1, fetch(60_000, "awaited", from(0, 0)));
            await("the fetch waits").until(() -> broker.replica("awaited", 0).waiting() == 1);
            producer.send(ApiKeys.PRODUCE, 9, 1, produce("awaited", 0, 1, "a"));
            assertThat(bytes(only(consumer.receive(11, 1, new FetchResponseData()))))
                    .isPositive();
            assertThat(broker.replica("awaited", 0).waiting()).isZero();
        }
    }

    @Test
    void aFetchWithoutRecordsIsAnsweredWhenItsTimeIsOver() {
        broker.createTopic("empty", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.FETCH, 11, 1, fetch(50, "empty", from(0, 0)));
            var partition = only(client.receive(11, 1, new FetchResponseData()));
            assertThat(bytes(partition)).isZero();
            assertThat(partition.errorCode()).isZero();
            assertThat(partition.highWatermark()).isZero();
        }
    }

    @Test
    void aFetchStopsWaitingWhenItsClientDisconnects() {
        broker.createTopic("abandoned", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.FETCH, 11, 1, fetch(600_000, "abandoned", from(0, 0)));
            await("the fetch waits").until(() -> broker.replica("abandoned", 0).waiting() == 1);
            client.reset();
        }
        await("the wait ends").until(() -> broker.replica("abandoned", 0).waiting() == 0);
    }

    @Test
    void everyVersionOfFetchIsAnswered() {
        Uuid id = broker.createTopic("fetched", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("fetched", 0, 1, "a"));
            client.receive(9, 1, new ProduceResponseData());
            for (short version = 4; version <= 17; version++) {
                FetchRequestData request = fetch(0, "fetched", from(0, 0));
                request.topics().get(0).setTopicId(version >= 13 ? id : Uuid.ZERO_UUID);
                client.send(ApiKeys.FETCH, version, version, request);
                var response = client.receive(version, version, new FetchResponseData());
                assertThat(bytes(only(response))).isPositive();
            }
        }
    }

    @Test
    void anUnknownTopicIdInAFetchIsAnError() {
        try (RawClient client = broker.connect()) {
            FetchRequestData request = fetch(0, "", from(0, 0));
            request.topics().get(0).setTopicId(Uuid.randomUuid());
            client.send(ApiKeys.FETCH, 13, 1, request);
            assertThat(only(client.receive(13, 1, new FetchResponseData())).errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
        }
    }

    @Test
    void aFetchOutsideTheLogOrFromAnUnknownEpochIsAnError() {
        broker.createTopic("short", 1);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.FETCH, 11, 1, fetch(5_000, "short", from(0, 10)));
            assertThat(only(client.receive(11, 1, new FetchResponseData())).errorCode())
                    .isEqualTo(Errors.OFFSET_OUT_OF_RANGE.code());
            client.send(ApiKeys.FETCH, 11, 2, fetch(5_000, "short", from(0, 0).setCurrentLeaderEpoch(9)));
            assertThat(only(client.receive(11, 2, new FetchResponseData())).errorCode())
                    .isEqualTo(Errors.UNKNOWN_LEADER_EPOCH.code());
        }
    }

    @Test
    void refusalsBecomeEventsUnlessTheClientOnlyHasOldMetadata() {
        broker.createTopic("refused", 1);
        broker.happened().clear();
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.FETCH, 11, 1, fetch(0, "refused", from(0, 0).setCurrentLeaderEpoch(9)));
            client.receive(11, 1, new FetchResponseData());
            client.send(ApiKeys.FETCH, 11, 2, fetch(0, "refused", from(0, 10)));
            client.receive(11, 2, new FetchResponseData());
            client.send(ApiKeys.PRODUCE, 9, 3, produce("refused", 7, 1, "a"));
            client.receive(9, 3, new ProduceResponseData());
        }

        assertThat(broker.happened())
                .extracting(
                        Event::kind,
                        Event::topic,
                        Event::partition,
                        event -> event.details().get("request"))
                .containsExactly(
                        tuple(EventKind.REQUEST_REFUSED, "refused", 0, "Fetch"),
                        tuple(EventKind.REQUEST_REFUSED, "refused", 7, "Produce"));
        assertThat(broker.happened().get(0).cause()).startsWith("OFFSET_OUT_OF_RANGE: ");
    }

    @Test
    void anIncrementalFetchReturnsOnlyChangedPartitions() {
        broker.createTopic("incremental", 3);
        try (RawClient client = broker.connect()) {
            client.send(
                    ApiKeys.FETCH,
                    11,
                    1,
                    fetch(0, "incremental", from(0, 0), from(1, 0), from(2, 0)).setSessionEpoch(0));
            var full = client.receive(11, 1, new FetchResponseData());
            assertThat(full.sessionId()).isPositive();
            assertThat(full.responses().get(0).partitions()).hasSize(3);

            client.send(ApiKeys.PRODUCE, 9, 2, produce("incremental", 1, 1, "a"));
            client.receive(9, 2, new ProduceResponseData());
            FetchRequestData next = fetch(0, "incremental")
                    .setTopics(List.of())
                    .setSessionId(full.sessionId())
                    .setSessionEpoch(1);
            client.send(ApiKeys.FETCH, 11, 3, next);
            var news = only(client.receive(11, 3, new FetchResponseData()));
            assertThat(news.partitionIndex()).isEqualTo(1);
            assertThat(bytes(news)).isPositive();

            client.send(ApiKeys.FETCH, 11, 4, next.duplicate().setSessionEpoch(1));
            assertThat(client.receive(11, 4, new FetchResponseData()).errorCode())
                    .isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH.code());
            client.send(ApiKeys.FETCH, 11, 5, next.duplicate().setSessionId(full.sessionId() ^ 1));
            assertThat(client.receive(11, 5, new FetchResponseData()).errorCode())
                    .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        }
    }

    @Test
    void listOffsetsAndEpochsAreAnsweredInEveryVersion() {
        broker.createTopic("listed", 1);
        try (RawClient client = broker.connect()) {
            for (short version = 1; version <= 11; version++) {
                var request = new ListOffsetsRequestData()
                        .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                                .setName("listed")
                                .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                        .setTimestamp(version < 8 ? -1 : -4)))));
                client.send(ApiKeys.LIST_OFFSETS, version, version, request);
                var partition = client.receive(version, version, new ListOffsetsResponseData())
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0);
                assertThat(partition.errorCode()).isZero();
                assertThat(partition.offset()).isZero();
            }
            for (short version = 2; version <= 4; version++) {
                var request = new OffsetForLeaderEpochRequestData();
                request.topics()
                        .add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                                .setTopic("listed")
                                .setPartitions(List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition()
                                        .setLeaderEpoch(99))));
                client.send(ApiKeys.OFFSET_FOR_LEADER_EPOCH, version, version, request);
                var end = client.receive(version, version, new OffsetForLeaderEpochResponseData())
                        .topics()
                        .find("listed")
                        .partitions()
                        .get(0);
                assertThat(end.endOffset()).isEqualTo(-1);
                assertThat(end.leaderEpoch()).isEqualTo(-1);
            }
        }
    }

    @Test
    void aSpecialTimestampThatIsNewerThanTheVersionIsRefused() {
        broker.createTopic("old-client", 1);
        try (RawClient client = broker.connect()) {
            assertThat(errorsOfTimestamps(client, 6, -3, -4, -5)).containsOnly(Errors.UNSUPPORTED_VERSION.code());
            // Tiered storage uses -5 from version 9 and -6 from version 11. Lower values have no meaning.
            assertThat(errorsOfTimestamps(client, 8, -5, -6, -7, Long.MIN_VALUE))
                    .containsOnly(Errors.UNSUPPORTED_VERSION.code());
            assertThat(errorsOfTimestamps(client, 10, -6)).containsOnly(Errors.UNSUPPORTED_VERSION.code());
            assertThat(errorsOfTimestamps(client, 8, -1, -2, -3, -4, 0)).containsOnly(Errors.NONE.code());
            assertThat(errorsOfTimestamps(client, 11, -5, -6))
                    .as("without tiered records, the result is empty but not an error")
                    .containsOnly(Errors.NONE.code());
        }
    }

    private static List<Short> errorsOfTimestamps(RawClient client, int version, long... timestamps) {
        var request = new ListOffsetsRequestData()
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName("old-client")
                        .setPartitions(Arrays.stream(timestamps)
                                .mapToObj(timestamp -> new ListOffsetsRequestData.ListOffsetsPartition()
                                        .setCurrentLeaderEpoch(-1)
                                        .setTimestamp(timestamp))
                                .toList())));
        client.send(ApiKeys.LIST_OFFSETS, (short) version, 1, request);
        return client.receive((short) version, 1, new ListOffsetsResponseData()).topics().get(0).partitions().stream()
                .map(ListOffsetsResponseData.ListOffsetsPartitionResponse::errorCode)
                .toList();
    }

    @Test
    void aClientThatClosesItsOutputStillGetsItsResponses() throws Exception {
        broker.createTopic("half", 1);
        broker.replica("half", 0).mode(MemoryReplica.Mode.HOLD);
        try (RawClient client = broker.connect()) {
            client.send(ApiKeys.PRODUCE, 9, 1, produce("half", 0, 1, "a"));
            client.send(ApiKeys.API_VERSIONS, 0, 2, new ApiVersionsRequestData());
            client.socket().shutdownOutput();
            await("the produce request arrives")
                    .until(() -> broker.replica("half", 0).appends() == 1);
            broker.replica("half", 0).commitHeld();
            client.receive(9, 1, new ProduceResponseData());
            client.receive(0, 2, new ApiVersionsResponseData());
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }
}
