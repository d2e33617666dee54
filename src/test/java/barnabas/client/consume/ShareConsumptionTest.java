package barnabas.client.consume;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.FakeBrokers;
import barnabas.client.net.FakeBrokers.Asked;
import barnabas.client.net.ManualLoop;
import barnabas.client.net.Reply;
import barnabas.client.net.TestMetadata;
import barnabas.client.net.TestOptions;
import barnabas.model.LastDeliveryHint;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of a share group and scripted brokers (rules Q35 and Q36). Broker 2 coordinates, and broker 1 leads. */
class ShareConsumptionTest {
    private static final Uuid TOPIC = Uuid.randomUuid();
    private static final List<String> TYPES = List.of("gap", "accept", "release", "reject", "renew");

    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers brokers = new FakeBrokers(loop).listen(9001, 9002);
    private final List<RecordLock> delivered = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Map<Long, String> outcomes = new HashMap<>();
    private int leader = 1;
    private List<Integer> assignment = List.of(0);
    private Errors heartbeatError = Errors.NONE;
    private short deliveryCount = 1;
    private LastDeliveryHint hint = LastDeliveryHint.NONE;
    private ShareConsumption consumption;

    @BeforeEach
    void join() {
        brokers.script(ApiKeys.METADATA, (port, asked) -> TestMetadata.orders(TOPIC, 2, leader, leader))
                .script(
                        ApiKeys.FIND_COORDINATOR,
                        (port, asked) -> new FindCoordinatorResponseData()
                                .setCoordinators(List.of(new FindCoordinatorResponseData.Coordinator().setNodeId(2))))
                .script(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        (port, asked) -> new ShareGroupHeartbeatResponseData()
                                .setErrorCode(heartbeatError.code())
                                .setMemberEpoch(1)
                                .setHeartbeatIntervalMs(1000)
                                .setAssignment(new ShareGroupHeartbeatResponseData.Assignment()
                                        .setTopicPartitions(
                                                List.of(new ShareGroupHeartbeatResponseData.TopicPartitions()
                                                        .setTopicId(TOPIC)
                                                        .setPartitions(assignment)))));
        consumption = new ShareConsumption(
                loop,
                brokers,
                TestOptions.bootstrap(9002),
                new ConsumeOptions(
                        1,
                        500,
                        1 << 20,
                        1 << 20,
                        1 << 20,
                        false,
                        ConsumeOptions.Reset.LATEST,
                        "",
                        true,
                        30_000,
                        true,
                        ConsumeOptions.Jumps.IGNORED),
                new ShareOptions(8, Long.MAX_VALUE, Duration.ofSeconds(12)),
                "workers",
                Set.of(TestMetadata.TOPIC),
                new ShareConsumption.Listener() {
                    @Override
                    public void onRecords(List<RecordLock> locks) {
                        delivered.addAll(locks);
                    }

                    @Override
                    public void onProgress() {}

                    @Override
                    public void onFailed(Failure failure) {
                        failures.add(failure);
                    }
                });
        consumption.start();
        loop.settle();
    }

    private static ByteBuffer batch(long offset, int records) {
        SimpleRecord[] some = new SimpleRecord[records];
        Arrays.fill(some, new SimpleRecord(new byte[] {1}));
        return MemoryRecords.withRecords(offset, Compression.NONE, some).buffer();
    }

    private Asked demand() {
        consumption.onDemand();
        loop.settle();
        return brokers.next();
    }

    /** The locks last for 10 s. */
    private void answer(Asked fetch, ShareFetchResponseData.PartitionData data) {
        if (data.records() == null) {
            data.setRecords(MemoryRecords.EMPTY);
        }
        var response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(10_000);
        response.responses()
                .add(new ShareFetchResponseData.ShareFetchableTopicResponse()
                        .setTopicId(TOPIC)
                        .setPartitions(List.of(data)));
        fetch.answer(hint.addTo(response));
        loop.settle();
    }

    private void lock(Asked fetch, long first, long last, ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(1 << 16);
        Arrays.stream(batches).forEach(all::put);
        answer(
                fetch,
                new ShareFetchResponseData.PartitionData()
                        .setRecords(MemoryRecords.readableRecords(all.flip()))
                        .setAcquiredRecords(List.of(new ShareFetchResponseData.AcquiredRecords()
                                .setFirstOffset(first)
                                .setLastOffset(last)
                                .setDeliveryCount(deliveryCount))));
    }

    private void take(int index) {
        assertThat(delivered.get(index).take()).isNotNull();
        consumption.onTaken(delivered.get(index));
    }

    /** The stream takes the records from offset 0 on, slowly enough that nothing is fetched ahead. */
    private void emit(int records) {
        deliveryCount = 2; // so they may stay in the buffer

        lock(demand(), 0, records - 1, batch(0, records));
        for (int index = 0; index < records; index++) {
            take(index);
            loop.pass(Duration.ofSeconds(1));
        }
    }

    private void acknowledge(int index, AcknowledgeType type) {
        RecordLock lock = delivered.get(index);
        consumption.acknowledge(lock, type, new Reply<>() {
            @Override
            public void done(Done result) {
                assertThat(outcomes.put(lock.offset(), "confirmed")).isNull();
            }

            @Override
            public void failed(Failure failure) {
                assertThat(outcomes.put(lock.offset(), failure.remedy() + " " + failure.message()))
                        .isNull();
            }
        });
    }

    /** Answers the next request, and returns its ranges. */
    private String answerAcknowledgements(Errors error) {
        loop.settle();
        Asked asked = brokers.next();
        var request = (ShareAcknowledgeRequestData) asked.body();
        var response = new ShareAcknowledgeResponseData();
        response.responses()
                .add(new ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse()
                        .setTopicId(TOPIC)
                        .setPartitions(
                                List.of(new ShareAcknowledgeResponseData.PartitionData().setErrorCode(error.code()))));
        asked.answer(response);
        loop.settle();
        return request.topics().find(TOPIC).partitions().find(0).acknowledgementBatches().stream()
                .map(range -> TYPES.get(range.acknowledgeTypes().get(0)) + " " + range.firstOffset() + "-"
                        + range.lastOffset())
                .collect(Collectors.joining(", "));
    }

    private static ShareFetchRequestData fetch(Asked asked) {
        return (ShareFetchRequestData) asked.body();
    }

    @Test
    void aSlowStreamGetsOneRecordWhenItAsksAndAFastOneGetsAFullBuffer() {
        assertThat(brokers.next()).isNull();
        Asked first = demand();
        assertThat(fetch(first).maxRecords()).isEqualTo(1);
        lock(first, 0, 0, batch(0, 100));
        take(0);
        loop.pass(Duration.ofSeconds(2));
        assertThat(brokers.next()).isNull();

        lock(demand(), 1, 99, batch(0, 100));
        IntStream.range(1, 100).forEach(this::take);
        loop.settle();

        assertThat(fetch(brokers.next()).maxRecords()).isEqualTo(8);
    }

    @Test
    void acknowledgementsAreSortedAndJoinedAndDoNotWaitForAFetch() {
        emit(4);
        Asked waiting = demand();

        acknowledge(3, ACCEPT);
        acknowledge(1, ACCEPT);
        acknowledge(2, REJECT);
        acknowledge(0, ACCEPT);
        loop.settle();

        assertThat(brokers.unanswered()).isEqualTo(1);
        assertThat(outcomes).isEmpty();
        answer(waiting, new ShareFetchResponseData.PartitionData());
        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("accept 0-1, reject 2-2, accept 3-3");
        assertThat(outcomes.values()).hasSize(4).containsOnly("confirmed");
    }

    @Test
    void aFetchWaitsOnlyBrieflyWhileAnAcknowledgementMayFollow() {
        Asked idle = demand();
        lock(idle, 0, 0, batch(0, 1));
        take(0);

        assertThat(fetch(idle).maxWaitMs()).isEqualTo(500);
        assertThat(fetch(demand()).maxWaitMs()).isEqualTo(5);
    }

    @Test
    void onlyOffsetsThatTheBatchesShowToBeEmptyAreGaps() {
        lock(demand(), 1, 9, batch(0, 3), batch(5, 2));

        assertThat(delivered).map(RecordLock::offset).containsExactly(1L, 2L, 5L, 6L);
        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("gap 3-4, release 7-9");
    }

    @Test
    void theOffsetsOfADamagedBatchGoToTheStreamAndAreNoGaps() {
        ByteBuffer damaged = batch(1, 3);
        damaged.put(damaged.limit() - 2, (byte) 7);

        lock(demand(), 0, 4, batch(0, 1), damaged, batch(4, 1));

        assertThat(delivered)
                .map(lock -> lock.offset() + "-" + lock.lastOffset() + " "
                        + lock.take().getClass().getSimpleName())
                .containsExactly("0-0 Stored", "1-3 Damaged", "4-4 Stored");
        assertThat(brokers.next()).isNull();
    }

    @Test
    void oneLostLockDoesNotFailTheAcknowledgementsThatWereSentWithIt() {
        emit(2);
        acknowledge(0, ACCEPT);
        acknowledge(1, ACCEPT);

        assertThat(answerAcknowledgements(Errors.INVALID_RECORD_STATE)).isEqualTo("accept 0-1");
        assertThat(answerAcknowledgements(Errors.INVALID_RECORD_STATE)).isEqualTo("accept 0-0");
        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("accept 1-1");

        assertThat(outcomes.get(0L)).startsWith("GIVE_UP the lock of record partition=orders-0 offset=0 is lost");
        assertThat(outcomes.get(1L)).isEqualTo("confirmed");
        assertThat(failures).isEmpty();
    }

    @Test
    void locksAreRenewedAtHalfTimeUntilTheProcessingTimeIsOver() {
        deliveryCount = 2; // a first delivery would leave the buffer sooner

        lock(demand(), 0, 1, batch(0, 2));
        take(0);
        loop.pass(Duration.ofMillis(4900));
        assertThat(brokers.next()).isNull();

        loop.pass(Duration.ofMillis(100));
        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("renew 0-1");
        loop.pass(Duration.ofSeconds(5));
        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("renew 0-1");
        loop.pass(Duration.ofSeconds(5));
        assertThat(answerAcknowledgements(Errors.NONE))
                .as("the record in the buffer")
                .isEqualTo("release 1-1");
        loop.pass(Duration.ofSeconds(5));
        acknowledge(0, ACCEPT);

        assertThat(outcomes.get(0L)).endsWith("it has expired after max-processing-time=12000ms");
        assertThat(delivered.get(1).take()).isNull();
        assertThat(consumption.hasLocks()).isFalse();
    }

    @Test
    void aLostConnectionLeavesOnlyTheSentAcknowledgementUnknownAndANewSessionFollows() {
        emit(3);
        acknowledge(0, ACCEPT);
        loop.settle();
        acknowledge(1, ACCEPT);

        brokers.next().cut();
        loop.pass(Duration.ofSeconds(1));
        acknowledge(2, ACCEPT);

        assertThat(outcomes.get(0L)).startsWith(Remedy.UNKNOWN_OUTCOME.name());
        assertThat(List.of(outcomes.get(1L), outcomes.get(2L))).allMatch(outcome -> outcome.contains("is lost"));
        ShareFetchRequestData again = fetch(demand());
        assertThat(again.shareSessionEpoch()).isZero();
        assertThat(again.topics().find(TOPIC).partitions()).hasSize(1);
        assertThat(failures).isEmpty();
    }

    @Test
    void recordsInTheBufferAreDroppedWhenTheirBrokerDies() {
        lock(demand(), 0, 0, batch(0, 1));

        brokers.kill(9001);
        loop.pass(Duration.ofMillis(100));

        assertThat(delivered.get(0).take()).isNull();
    }

    @Test
    void aLeaderThatFallsSilentIsLeftForTheNextOneWithoutItsLocks() {
        emit(1);
        assertThat(demand().port()).isEqualTo(9001);

        leader = 2;
        loop.pass(Duration.ofMillis(1200));
        acknowledge(0, ACCEPT);

        assertThat(brokers.next().port()).isEqualTo(9002);
        assertThat(outcomes.get(0L)).endsWith("the partition has a new leader");
    }

    @Test
    void aPartitionWithATemporaryErrorPausesAndOneWithoutPermissionFailsTheSource() {
        answer(demand(), new ShareFetchResponseData.PartitionData().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
        assertThat(brokers.next()).isNull();
        loop.pass(Duration.ofMillis(100));

        answer(
                brokers.next(),
                new ShareFetchResponseData.PartitionData().setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));

        assertThat(failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure.message())
                        .isEqualTo("partition=orders-0 cannot be read: error=TOPIC_AUTHORIZATION_FAILED"));
    }

    @Test
    void aSessionThatTheBrokerRefusesForNowIsOpenedAgainAfterAPause() {
        demand().answer(new ShareFetchResponseData().setErrorCode(Errors.SHARE_SESSION_LIMIT_REACHED.code()));
        loop.settle();
        assertThat(brokers.next()).isNull();

        loop.pass(Duration.ofMillis(300));

        assertThat(fetch(brokers.next()).shareSessionEpoch()).isZero();
        assertThat(failures).isEmpty();
    }

    @Test
    void aLockOutlastsARebalanceAndTheSessionForgetsItsPartition() {
        emit(1);
        assignment = List.of(1);
        loop.pass(Duration.ofSeconds(1));

        acknowledge(0, ACCEPT);
        answerAcknowledgements(Errors.NONE);

        assertThat(outcomes.get(0L)).isEqualTo("confirmed");
        ShareFetchRequestData next = fetch(demand());
        assertThat(next.forgottenTopicsData().get(0).partitions()).containsExactly(0);
        assertThat(next.topics().find(TOPIC).partitions())
                .singleElement()
                .matches(added -> added.partitionIndex() == 1);
    }

    @Test
    void aBrokerThatCannotRenewLocksFailsTheSource() {
        brokers.limit(ApiKeys.SHARE_FETCH, 1);

        lock(demand(), 0, 0, batch(0, 1));

        assertThat(delivered).isEmpty();
        assertThat(failures).map(Failure::message).singleElement().asString().endsWith("Apache Kafka 4.2 or later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClusterWithoutShareGroupsIsNamedAsTheCause(boolean advertisesThem) {
        if (advertisesThem) {
            heartbeatError = Errors.UNSUPPORTED_VERSION;
        } else {
            brokers.limit(ApiKeys.SHARE_GROUP_HEARTBEAT, 0).kill(9002);
            brokers.listen(9002);
        }

        loop.pass(Duration.ofSeconds(2));

        assertThat(failures).singleElement().satisfies(failure -> {
            assertThat(failure.message()).startsWith("the cluster has no share groups");
            assertThat(failure.remedy()).isEqualTo(Remedy.GIVE_UP);
        });
    }

    @Test
    void aBufferThatStandsStillIsGivenBack() {
        lock(demand(), 0, 2, batch(0, 3));
        take(0);

        loop.pass(Duration.ofSeconds(3));

        assertThat(answerAcknowledgements(Errors.NONE)).isEqualTo("release 1-2");
    }

    /** Rule Q39. */
    @Test
    void aLastDeliveryIsAcceptedOnlyWithoutLocksAndNothingIsFetchedBesideIt() {
        emit(1);
        hint = LastDeliveryHint.DRAIN;
        answer(demand(), new ShareFetchResponseData.PartitionData());
        Asked whileBusy = brokers.next();
        assertThat(LastDeliveryHint.in(whileBusy.body())).isEqualTo(LastDeliveryHint.DECLINE);
        acknowledge(0, ACCEPT);
        answer(whileBusy, new ShareFetchResponseData.PartitionData());
        answerAcknowledgements(Errors.NONE);
        answer(brokers.next(), new ShareFetchResponseData.PartitionData());

        Asked whenEmpty = brokers.next();
        assertThat(LastDeliveryHint.in(whenEmpty.body())).isEqualTo(LastDeliveryHint.REQUEST);
        hint = LastDeliveryHint.NONE;
        lock(whenEmpty, 1, 1, batch(1, 1));
        take(1);
        assertThat(demand()).isNull();

        acknowledge(1, ACCEPT);
        answerAcknowledgements(Errors.NONE);
        assertThat(LastDeliveryHint.in(brokers.next().body())).isEqualTo(LastDeliveryHint.DECLINE);
    }
}
