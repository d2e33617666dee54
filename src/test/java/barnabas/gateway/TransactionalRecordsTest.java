package barnabas.gateway;

import static barnabas.gateway.GatewayProtocolTest.fetch;
import static barnabas.gateway.GatewayProtocolTest.produce;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.AbortedTransaction;
import barnabas.partition.MemoryReplica;
import barnabas.partition.TransactionalSender;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** How clients write records of transactions, and read committed ones. */
class TransactionalRecordsTest {
    private static final byte READ_COMMITTED = IsolationLevel.READ_COMMITTED.id();

    private static TestBroker broker;

    @BeforeAll
    static void start() {
        broker = new TestBroker();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static FetchRequestData read(String topic, long offset, byte isolation, int maxWaitMs) {
        var partition = new FetchRequestData.FetchPartition()
                .setPartition(0)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
        return fetch(maxWaitMs, topic, partition).setIsolationLevel(isolation);
    }

    private static FetchResponseData.PartitionData receive(RawClient client, int correlationId) {
        return client.receive(11, correlationId, new FetchResponseData())
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    private static long records(FetchResponseData.PartitionData partition) {
        return RecordBatches.recordCount(RecordBatches.buffer(partition.records()));
    }

    /** A topic with three records. A transaction is open from the second one on. */
    private static MemoryReplica topic(String name, RawClient client) {
        broker.createTopic(name, 1);
        for (int i = 0; i < 3; i++) {
            client.send(ApiKeys.PRODUCE, 9, i, produce(name, 0, 1, "value " + i));
            client.receive(9, i, new ProduceResponseData());
        }
        MemoryReplica replica = broker.replica(name, 0);
        replica.openTransaction(1, new AbortedTransaction(7, 0, 0, 1));
        return replica;
    }

    /** Rules X26 and X28. */
    @Test
    void consumersOfCommittedRecordsGetThoseBelowTheLastStableOffset() {
        try (RawClient client = broker.connect()) {
            topic("fetched", client);
            client.send(ApiKeys.FETCH, 11, 1, read("fetched", 0, READ_COMMITTED, 0));
            var committed = receive(client, 1);
            assertThat(records(committed)).isEqualTo(1);
            assertThat(committed.lastStableOffset()).isEqualTo(1);
            assertThat(committed.highWatermark()).isEqualTo(3);
            assertThat(committed.abortedTransactions())
                    .containsExactly(new FetchResponseData.AbortedTransaction().setProducerId(7));
            client.send(ApiKeys.FETCH, 11, 2, read("fetched", 0, (byte) 0, 0));
            var all = receive(client, 2);
            assertThat(records(all)).isEqualTo(3);
            assertThat(all.lastStableOffset()).isEqualTo(1);
            assertThat(all.abortedTransactions()).isNull();
        }
    }

    @Test
    void aFetchOfCommittedRecordsWaitsForTheEndOfTheTransaction() {
        try (RawClient client = broker.connect()) {
            MemoryReplica replica = topic("awaited", client);
            client.send(ApiKeys.FETCH, 11, 1, read("awaited", 1, READ_COMMITTED, 9_000));
            replica.openTransaction(Long.MAX_VALUE);
            assertThat(records(receive(client, 1))).isEqualTo(2);
        }
    }

    /** Rule X29. */
    @Test
    void theLatestOffsetDependsOnTheIsolationLevel() {
        try (RawClient client = broker.connect()) {
            topic("listed", client);
            assertThat(latest(client, (byte) 0)).isEqualTo(3);
            assertThat(latest(client, READ_COMMITTED)).isEqualTo(1);
        }
    }

    private static long latest(RawClient client, byte isolation) {
        var request = new ListOffsetsRequestData()
                .setIsolationLevel(isolation)
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName("listed")
                        .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                .setPartitionIndex(0)
                                .setTimestamp(-1)))));
        client.send(ApiKeys.LIST_OFFSETS, 5, 1, request);
        return client.receive(5, 1, new ListOffsetsResponseData())
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    private static Errors send(RawClient client, int version, Uuid topic, String transactionalId) {
        var batch = RecordBatches.build(
                new BatchFields(0, -1, 7, (short) 0, 0, true, false), List.of(LogRecord.of(1_000, null, null)));
        ProduceRequestData request = produce("written", 0, -1, "").setTransactionalId(transactionalId);
        request.topicData().forEach(data -> {
            data.setTopicId(topic);
            data.partitionData().get(0).setRecords(MemoryRecords.readableRecords(batch));
        });
        client.send(ApiKeys.PRODUCE, version, version, request);
        return Errors.forCode(client.receive(version, version, new ProduceResponseData())
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    /** Rule X3. */
    @Test
    void theVersionOfProduceShowsWhetherItAddsItsPartitionsToTheTransaction() {
        Uuid topic = broker.createTopic("written", 1);
        MemoryReplica replica = broker.replica("written", 0);
        try (RawClient client = broker.connect()) {
            for (int version = 3; version <= 13; version++) {
                assertThat(send(client, version, topic, "copy-1")).isEqualTo(Errors.NONE);
                assertThat(replica.lastSender()).isEqualTo(new TransactionalSender("copy-1", version >= 12, false));
            }
            assertThat(send(client, 9, topic, null)).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            replica.refuseWith(Errors.TRANSACTION_ABORTABLE);
            assertThat(send(client, 10, topic, "copy-1")).isEqualTo(Errors.INVALID_TXN_STATE);
            assertThat(send(client, 11, topic, "copy-1")).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        }
    }
}
