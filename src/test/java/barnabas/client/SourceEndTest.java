package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.ActorSystem;
import akka.japi.Pair;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.net.FakeServer;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How sources end and release their partitions. The fourth record cannot be deserialized. */
class SourceEndTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String BAD = "bad";

    private static ActorSystem system;

    private final List<Long> committed = new CopyOnWriteArrayList<>();
    /** The second record is deserialized after this. */
    private final CompletableFuture<Done> second = new CompletableFuture<>();

    private final AtomicInteger heartbeatsAfterRevocation = new AtomicInteger();
    private volatile boolean revoked;
    private volatile Errors rejection = Errors.NONE;
    private FakeServer server;

    @BeforeAll
    static void start() {
        system = ActorSystem.create("source-end");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @BeforeEach
    void listen() throws Exception {
        server = new FakeServer(1)
                .script(ApiKeys.FETCH, SourceEndTest::records)
                .script(ApiKeys.FIND_COORDINATOR, request -> {
                    FindCoordinatorResponseData response = new FindCoordinatorResponseData();
                    response.coordinators().add(new Coordinator().setKey("g").setNodeId(1));
                    return response;
                })
                .script(ApiKeys.CONSUMER_GROUP_HEARTBEAT, request -> heartbeat())
                .script(ApiKeys.OFFSET_COMMIT, request -> {
                    ((OffsetCommitRequestData) request)
                            .topics()
                            .forEach(topic -> topic.partitions()
                                    .forEach(partition -> committed.add(partition.committedOffset())));
                    return new OffsetCommitResponseData();
                });
    }

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    private ApiMessage heartbeat() {
        if (revoked) {
            heartbeatsAfterRevocation.incrementAndGet();
        }
        return new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(rejection.code())
                .setMemberEpoch(revoked ? 2 : 1)
                .setHeartbeatIntervalMs(50)
                .setAssignment(new Assignment()
                        .setTopicPartitions(List.of(new TopicPartitions()
                                .setTopicId(FakeServer.ORDERS)
                                .setPartitions(revoked ? List.of() : List.of(0)))));
    }

    private static ApiMessage records(ApiMessage request) {
        long offset =
                ((FetchRequestData) request).topics().get(0).partitions().get(0).fetchOffset();
        if (offset > 0) {
            return null;
        }
        List<LogRecord> records = Stream.of("a", "b", "c", BAD, "e")
                .map(value -> LogRecord.of(1000, null, ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8))))
                .toList();
        FetchResponseData response = new FetchResponseData();
        FetchableTopicResponse topic =
                new FetchableTopicResponse().setTopicId(FakeServer.ORDERS).setTopic("orders");
        topic.partitions()
                .add(new PartitionData()
                        .setPartitionIndex(0)
                        .setHighWatermark(5)
                        .setRecords(RecordBatches.asRecords(RecordBatches.build(BatchFields.at(0, 5), records))));
        response.responses().add(topic);
        return response;
    }

    private ConsumerSettings<String, String> settings() {
        Deserializer<String> picky = (topic, data) -> {
            String text = new String(data, StandardCharsets.UTF_8);
            if (text.equals("b")) {
                second.join();
            }
            if (text.equals(BAD)) {
                throw new IllegalStateException("no " + BAD);
            }
            return text;
        };
        return ConsumerSettings.create(system, new StringDeserializer(), picky)
                .withBootstrapServers(server.bootstrap())
                .withRevocationTimeout(Duration.ofMinutes(10))
                .withGroupId("g");
    }

    private static CommitterSettings committer() {
        return CommitterSettings.create(system).withMaxInterval(Duration.ofMinutes(10));
    }

    @Test
    void aCommitterFirstCommitsTheOffsetsThatItHasGathered() {
        second.complete(Done.getInstance());
        var stream = Consumer.committableSource(settings(), Subscriptions.assignmentWithOffset(ORDERS, 0))
                .map(CommittableMessage::committableOffset)
                .toMat(Committer.sink(committer()), Keep.both())
                .run(system);
        assertThat(stream.second())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("no " + BAD);
        assertThat(committed).containsExactly(3L);
        assertThat(stream.first().isShutdown())
                .as("the source waits only for the commit")
                .succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void theFailureOfOnePartitionEndsThePartitionedSourceAfterItsCommits() {
        second.complete(Done.getInstance());
        var stream = Consumer.committablePartitionedManualOffsetSource(
                        settings(),
                        Subscriptions.topics("orders"),
                        partitions -> CompletableFuture.completedFuture(Map.of(ORDERS, 0L)))
                .toMat(
                        Sink.foreach(
                                (Pair<
                                                        TopicPartition,
                                                        akka.stream.javadsl.Source<
                                                                CommittableMessage<String, String>, akka.NotUsed>>
                                                partition) -> partition
                                        .second()
                                        .map(CommittableMessage::committableOffset)
                                        .runWith(Committer.sink(committer()), system)),
                        Keep.both())
                .run(system);
        assertThat(stream.second())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("no " + BAD);
        assertThat(stream.first().isShutdown()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(committed).containsExactly(3L);
    }

    @Test
    void aSourceThatItsGroupRejectsDoesNotWaitForCommits() {
        second.complete(Done.getInstance());
        var stream = Consumer.committablePartitionedManualOffsetSource(
                        settings(),
                        Subscriptions.topics("orders"),
                        partitions -> CompletableFuture.completedFuture(Map.of(ORDERS, 0L)))
                .flatMapMerge(1, Pair::second)
                .mapAsync(1, message -> {
                    rejection = Errors.GROUP_AUTHORIZATION_FAILED;
                    return new CompletableFuture<Done>();
                })
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        assertThat(stream.second())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("GROUP_AUTHORIZATION_FAILED");
        assertThat(stream.first().isShutdown()).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aPartitionThatIsRevokedWhileItsStageIsBlockedEmitsNothingMore() {
        var completed = new CompletableFuture<Done>();
        var control = Consumer.committablePartitionedManualOffsetSource(
                        settings(),
                        Subscriptions.topics("orders"),
                        partitions -> CompletableFuture.completedFuture(Map.of(ORDERS, 0L)))
                .to(Sink.foreach(partition -> partition
                        .second()
                        .map(CommittableMessage::committableOffset)
                        .runWith(Committer.sink(committer().withMaxBatch(1)), system)
                        .thenAccept(completed::complete)))
                .run(system);
        Awaitility.await().until(() -> committed.contains(1L));
        revoked = true;
        Awaitility.await("the source knows of the revocation").until(() -> heartbeatsAfterRevocation.get() > 1);

        second.complete(Done.getInstance());

        assertThat(completed).succeedsWithin(Duration.ofMinutes(1));
        assertThat(committed).containsExactly(1L);
        assertThat(control.shutdown()).succeedsWithin(Duration.ofMinutes(1));
    }
}
