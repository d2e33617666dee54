package barnabas.client.produce;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.net.Backoff;
import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Failure;
import barnabas.client.net.FakeBrokers;
import barnabas.client.net.FakeBrokers.Asked;
import barnabas.client.net.ManualLoop;
import barnabas.client.net.TestMetadata;
import barnabas.client.net.TestOptions;
import barnabas.client.transaction.TransactionalProducer;
import barnabas.client.transaction.WriteGate;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop);
    private final List<String> heard = new ArrayList<>();
    private final ConnectionOptions connection = TestOptions.bootstrap(9001, 9002);
    private final Brokers brokers = fake.client(connection, () -> this.sender.onMetadata(), heard);
    private RecordSender sender = sender(null);

    private int leader = 1;
    private int epoch = 5;
    private int partitions = 1;
    private long producerId = 77;

    private RecordSender sender(WriteGate gate) {
        return sender(gate, false);
    }

    private RecordSender sender(WriteGate gate, boolean waitForQuota) {
        return new RecordSender(
                loop,
                brokers,
                new ProduceOptions(
                        "none", 100, 0, 1 << 20, 10_000, waitForQuota, 30_000, 60_000, (short) -1, true, 5, true),
                () -> new Backoff(100, 1000),
                failure -> heard.add(failure.message()),
                gate);
    }

    @BeforeEach
    void listen() {
        fake.listen(9001, 9002)
                .script(ApiKeys.METADATA, (port, asked) -> metadata())
                .script(
                        ApiKeys.INIT_PRODUCER_ID,
                        (port, asked) -> new InitProducerIdResponseData()
                                .setProducerId(producerId++)
                                .setProducerEpoch((short) 0));
    }

    private MetadataResponseData metadata() {
        return TestMetadata.orders(new Uuid(1, 2), partitions, leader, epoch);
    }

    /** Sends records that fill one batch each. */
    private void send(String... names) {
        sendTo(0, names);
    }

    private void sendTo(int partition, String... names) {
        for (String name : names) {
            byte[] value = (name + "-".repeat(60)).getBytes(StandardCharsets.UTF_8);
            sender.send(new OutgoingRecord("orders", partition, 1000L, null, value, new Header[0], new Delivery() {
                @Override
                public void delivered(TopicPartition partition, long offset, long timestamp) {
                    heard.add(name + "@" + offset);
                }

                @Override
                public void failed(Failure failure) {
                    heard.add(name + " " + failure.remedy());
                }
            }));
        }
        loop.settle();
    }

    /** Takes sequence number 0. Only afterwards does the partition have several batches in flight. */
    private void writeFirstBatch() {
        send("first");
        fake.next().answer(answer(Errors.NONE, 0));
        loop.settle();
        heard.clear();
    }

    private static ProduceResponseData answer(Errors error, long offset) {
        ProduceResponseData response = new ProduceResponseData();
        TopicProduceResponse topic = new TopicProduceResponse().setName("orders");
        topic.partitionResponses()
                .add(new PartitionProduceResponse()
                        .setIndex(0)
                        .setErrorCode(error.code())
                        .setBaseOffset(offset)
                        .setLogAppendTimeMs(-1));
        response.responses().add(topic);
        return response;
    }

    private static BatchHeader header(Asked asked) {
        var partition = ((ProduceRequestData) asked.body())
                .topicData()
                .iterator()
                .next()
                .partitionData()
                .get(0);
        ByteBuffer batch = RecordBatches.buffer(partition.records());
        return BatchHeader.read(batch, batch.position());
    }

    private static int sequence(Asked asked) {
        return header(asked).baseSequence();
    }

    private List<String> asked() {
        List<String> all = new ArrayList<>();
        for (Asked next = fake.next(); next != null; next = fake.next()) {
            all.add(next.port() + "#" + sequence(next));
        }
        return all;
    }

    @Test
    void atMostFiveRequestsAreInFlight() {
        writeFirstBatch();
        send("a", "b", "c", "d", "e", "f", "g");
        assertThat(fake.unanswered()).isEqualTo(5);
        fake.next().answer(answer(Errors.NONE, 1));
        loop.settle();
        assertThat(heard).containsExactly("a@1");
        assertThat(asked()).containsExactly("9001#2", "9001#3", "9001#4", "9001#5", "9001#6");
    }

    @Test
    void nothingOvertakesAFirstBatchThatIsSentAgain() {
        send("a", "b");
        fake.next().answer(answer(Errors.NOT_ENOUGH_REPLICAS, -1));
        loop.pass(Duration.ofMillis(200));
        assertThat(asked()).containsExactly("9001#0");
    }

    @Test
    void theFirstBatchForATopicThatMayBeNewIsSentAlone() {
        writeFirstBatch();
        send("a", "b");
        fake.next().answer(answer(Errors.UNKNOWN_TOPIC_OR_PARTITION, -1));
        fake.next().answer(answer(Errors.UNKNOWN_TOPIC_OR_PARTITION, -1));
        loop.pass(Duration.ofMillis(400));
        assertThat(asked()).containsExactly("9001#1");
    }

    @Test
    void afterItsLastEpochAProducerRequestsAnotherId() {
        fake.script(
                ApiKeys.INIT_PRODUCER_ID,
                (port, asked) -> new InitProducerIdResponseData()
                        .setProducerId(producerId++)
                        .setProducerEpoch((short) (Short.MAX_VALUE - 1)));
        send("a");
        for (int i = 0; i < 2; i++) {
            fake.next().answer(answer(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, -1));
            loop.settle();
        }
        BatchHeader again = header(fake.next());
        assertThat(again.producerId()).isEqualTo(78);
        assertThat(again.baseSequence()).isZero();
    }

    @Test
    void aPauseForAQuotaCountsForTheDeliveryTimeout() {
        writeFirstBatch();
        send("a", "b");
        fake.next().answer(answer(Errors.NONE, 0).setThrottleTimeMs(100_000));
        loop.settle();
        loop.pass(Duration.ofSeconds(11));
        assertThat(heard).containsExactly("a@0", "b UNKNOWN_OUTCOME");
    }

    @Test
    void aSenderThatWaitsForQuotasNeitherRepeatsNorFailsRecordsDuringAPause() {
        sender = sender(null, true);
        writeFirstBatch();
        send("a", "b");
        fake.next().answer(answer(Errors.NONE, 0).setThrottleTimeMs(100_000));
        loop.settle();
        loop.pass(Duration.ofSeconds(109));
        assertThat(heard).containsExactly("a@0");
        assertThat(asked()).containsExactly("9001#2");
        loop.pass(Duration.ofSeconds(2));
        assertThat(heard).containsExactly("a@0", "b UNKNOWN_OUTCOME");
    }

    @Test
    void aPauseAfterAFailedAttemptDoesNotPutOffTheDeliveryTimeout() {
        sender = sender(null, true);
        send("a");
        fake.next().answer(answer(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, -1).setThrottleTimeMs(100_000));
        loop.settle();
        loop.pass(Duration.ofSeconds(11));
        assertThat(heard).containsExactly("a UNKNOWN_OUTCOME");
    }

    @Test
    void aRecordForANewPartitionWaitsForMetadataWithoutDelayingOthers() {
        writeFirstBatch();
        send("a");
        asked();
        partitions = 3;
        sendTo(2, "b");
        send("c");
        assertThat(asked()).as("only to the known partition").containsExactly("9001#2");
        loop.pass(Duration.ofMillis(300));
        assertThat(asked()).containsExactly("9001#0");
        assertThat(heard).isEmpty();
    }

    @Test
    void aRecordForAMissingPartitionFailsAfterMaxBlock() {
        sendTo(5, "a");
        loop.pass(Duration.ofSeconds(59));
        assertThat(heard).isEmpty();
        loop.pass(Duration.ofSeconds(2));
        assertThat(heard).containsExactly("a GIVE_UP");
        assertThat(sender.bufferedBytes()).isZero();
    }

    @Test
    void aRecordWhoseTopicHasATemporaryErrorForTooLongCanBeSentAgain() {
        MetadataResponseData electing = metadata();
        electing.topics().find("orders").setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
        fake.script(ApiKeys.METADATA, (port, asked) -> electing);
        send("a");
        loop.pass(Duration.ofSeconds(61));
        assertThat(heard).containsExactly("a RETRY");
    }

    @Test
    void aResponseWithTheNewLeaderRedirectsAllBatchesInOrder() {
        writeFirstBatch();
        send("a", "b", "c");
        ProduceResponseData moved = answer(Errors.NOT_LEADER_OR_FOLLOWER, -1);
        moved.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(2).setLeaderEpoch(6));
        moved.nodeEndpoints().add(new NodeEndpoint().setNodeId(2).setHost("h").setPort(9002));
        for (int i = 0; i < 3; i++) {
            fake.next().answer(moved.duplicate());
        }
        loop.settle();
        assertThat(asked()).containsExactly("9002#1", "9002#2", "9002#3");
    }

    @Test
    void batchesGoToTheNewLeaderAndLateResponsesOfTheOldOneAreIgnored() {
        writeFirstBatch();
        send("a", "b");
        Asked late = fake.next();
        fake.next();
        leader = 2;
        epoch = 6;
        loop.pass(Duration.ofSeconds(1));
        assertThat(heard).isEmpty();
        Asked again = fake.next();
        assertThat(again.port()).isEqualTo(9002);
        assertThat(sequence(again)).isOne();
        late.answer(answer(Errors.NONE, 500));
        loop.settle();
        assertThat(heard).isEmpty();
        again.answer(answer(Errors.NONE, 10));
        fake.next().answer(answer(Errors.NONE, 11));
        loop.settle();
        assertThat(heard).containsExactly("a@10", "b@11");
    }

    @Test
    void afterATopicWasUnknownANewProducerIdPreventsFalseDuplicates() {
        send("a");
        Asked first = fake.next();
        first.answer(answer(Errors.NONE, 0));
        MetadataResponseData unknown = metadata();
        unknown.topics().find("orders").setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        fake.script(ApiKeys.METADATA, (port, asked) -> unknown);
        brokers.refresh();
        loop.pass(Duration.ofMillis(200));
        fake.script(ApiKeys.METADATA, (port, asked) -> metadata());
        send("b");
        loop.pass(Duration.ofMillis(300));
        Asked second = fake.next();
        assertThat(sequence(second)).isEqualTo(sequence(first));
        assertThat(header(second).producerId()).isNotEqualTo(header(first).producerId());
    }

    @Test
    void afterALostConnectionAllBatchesAreSentAgainInOrder() {
        writeFirstBatch();
        send("a", "b", "c");
        fake.next().cut();
        asked();
        loop.pass(Duration.ofMillis(200));
        assertThat(asked()).containsExactly("9001#1", "9001#2", "9001#3");
    }

    @Test
    void aBatchThatAnEarlierAttemptHasWrittenIsDelivered() {
        send("a");
        fake.next().answer(answer(Errors.DUPLICATE_SEQUENCE_NUMBER, -1));
        loop.settle();
        assertThat(heard).containsExactly("a@-1");
    }

    @Test
    void aRecordThatTheLeaderAppendedBeforeATimeoutMayBeWritten() {
        send("a");
        fake.next().answer(answer(Errors.REQUEST_TIMED_OUT, -1));
        for (int i = 0; i < 300 && heard.isEmpty(); i++) {
            loop.pass(Duration.ofMillis(50));
            Asked again = fake.next();
            if (again != null) {
                again.answer(answer(Errors.NOT_LEADER_OR_FOLLOWER, -1));
            }
        }
        assertThat(heard).containsExactly("a UNKNOWN_OUTCOME");
    }

    @Test
    void expiredRecordsFailAndReportWhetherTheyMayBeWritten() {
        writeFirstBatch();
        send("a", "b", "c", "d", "e", "f");
        loop.pass(Duration.ofSeconds(11));
        assertThat(heard)
                .containsExactly(
                        "a UNKNOWN_OUTCOME",
                        "b UNKNOWN_OUTCOME",
                        "c UNKNOWN_OUTCOME",
                        "d UNKNOWN_OUTCOME",
                        "e UNKNOWN_OUTCOME",
                        "f RETRY");
        assertThat(sender.bufferedBytes()).isZero();
    }

    @Test
    void aRefusedBatchFailsAloneAndLaterOnesGetNewSequenceNumbers() {
        writeFirstBatch();
        send("a", "b");
        fake.next().answer(answer(Errors.INVALID_RECORD, -1));
        fake.next().answer(answer(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, -1));
        loop.settle();
        assertThat(heard).containsExactly("a GIVE_UP");
        Asked again = fake.next();
        assertThat(sequence(again)).isZero();
        again.answer(answer(Errors.NONE, 3));
        loop.settle();
        assertThat(heard).containsExactly("a GIVE_UP", "b@3");
    }

    @Test
    void aRecordWhoseRepetitionIsRefusedMayBeWritten() {
        send("a");
        fake.next().cut();
        loop.pass(Duration.ofMillis(200));
        fake.next().answer(answer(Errors.TOPIC_AUTHORIZATION_FAILED, -1));
        loop.settle();
        assertThat(heard).containsExactly("a UNKNOWN_OUTCOME");
    }

    @Test
    void theEndOfTheProducerFailsAllRecordsAndReportsWhetherTheyMayBeWritten() {
        writeFirstBatch();
        send("a", "b", "c", "d", "e", "f");
        sendTo(5, "without partition");
        end();
        assertThat(heard)
                .containsExactlyInAnyOrder(
                        "a UNKNOWN_OUTCOME",
                        "b UNKNOWN_OUTCOME",
                        "c UNKNOWN_OUTCOME",
                        "d UNKNOWN_OUTCOME",
                        "e UNKNOWN_OUTCOME",
                        "f RETRY",
                        "without partition RETRY");
        assertThat(sender.bufferedBytes()).isZero();
    }

    @Test
    void recordsForAnUnreachableLeaderAreNotWrittenWhenTheProducerEnds() {
        leader = 2;
        fake.kill(9002);
        send("a");
        loop.pass(Duration.ofSeconds(3));
        end();
        assertThat(heard).containsExactly("a RETRY");
    }

    private void end() {
        brokers.close();
        sender.abandon(Failure.of(Failure.Remedy.RETRY, "closed", null));
    }

    @Test
    void aLateFailureOfAnEarlierTransactionDoesNotAffectTheCurrentOne() {
        WriteGate gate = new WriteGate() {
            @Override
            public boolean tryAdmit(TopicPartition partition) {
                return true;
            }

            @Override
            public void onLost(Failure failure) {
                heard.add("lost " + failure.message());
            }
        };
        sender = sender(gate);
        sender.begin(new TransactionalProducer("t", 7, (short) 3, true));
        send("a");
        Asked late = fake.next();
        leader = 2;
        epoch = 6;
        loop.pass(Duration.ofSeconds(1));
        fake.next().answer(answer(Errors.NONE, 10));
        loop.settle();
        sender.pauseUntilBegin();
        send("b");
        assertThat(fake.unanswered()).as("before the next transaction").isZero();
        sender.begin(new TransactionalProducer("t", 7, (short) 4, true));
        loop.settle();
        late.answer(answer(Errors.INVALID_PRODUCER_EPOCH, -1));
        loop.settle();
        Asked next = fake.next();
        assertThat(header(next).isTransactional()).isTrue();
        assertThat(header(next).producerEpoch()).isEqualTo((short) 4);
        assertThat(sequence(next)).as("each epoch has its own").isZero();
        next.answer(answer(Errors.NONE, 12));
        loop.settle();
        assertThat(heard).containsExactly("a@10", "b@12");
    }

    @Test
    void aTransactionalProducerDoesNotRaiseItsEpoch() {
        List<String> lost = new ArrayList<>();
        sender = sender(new WriteGate() {
            @Override
            public boolean tryAdmit(TopicPartition partition) {
                return true;
            }

            @Override
            public void onLost(Failure failure) {
                lost.add(failure.remedy().name());
            }
        });
        sender.begin(new TransactionalProducer("t", 7, (short) 3, true));
        send("a");
        fake.next().answer(answer(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, -1));
        loop.settle();
        assertThat(lost).containsExactly("RETRY");
        assertThat(fake.unanswered()).isZero();
    }
}
