package barnabas.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.Origin;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.Events;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.TransactionRequest;
import barnabas.transaction.TransactionSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A transaction coordinator with its log in memory. */
class TransactionCoordinatorTest {
    private static final PartitionId PARTITION = new PartitionId("__transaction_state", 0, new Uuid(1, 2));
    private static final MetadataImage IMAGE = Clusters.EMPTY.replay(new TopicCreated(
            PARTITION.topicId(),
            PARTITION.topic(),
            List.of(new PartitionImage(0, List.of(new BrokerId(1)))),
            Map.of()));
    private static final TopicCreated ORDERS = new TopicCreated(
            new Uuid(3, 4), "orders", List.of(new PartitionImage(0, List.of(new BrokerId(1)))), Map.of());
    /** Later than any that another test of this process has made, so a new coordinator trusts it (rule X16). */
    private static final long CONNECTION = Long.MAX_VALUE;

    private static final ActorTestKit KIT = ActorTestKit.create();

    private final MemoryReplica log = new MemoryReplica(PARTITION.topicPartition(), PARTITION.topicId());
    private volatile MetadataImage image = IMAGE;
    private final RunningCoordinators running = new RunningCoordinators();
    private final TransactionCoordinators coordinators = new TransactionCoordinators(running, () -> image);
    private final BlockingQueue<EndRequest> markers = new LinkedBlockingQueue<>();
    private final AtomicLong producerIds = new AtomicLong(100);
    private ActorRef<PartitionCoordinator.Command> coordinator = start();

    private ActorRef<PartitionCoordinator.Command> start() {
        ActiveTransactions.Parts transactions = new ActiveTransactions.Parts(
                TransactionSettings.DEFAULTS,
                () -> CompletableFuture.completedFuture(OptionalLong.of(producerIds.getAndIncrement())),
                (partition, request, holds) -> {
                    markers.add(request);
                    return CompletableFuture.completedFuture(Errors.NONE);
                },
                Events.NONE,
                new Meters().transactions());
        ActorRef<PartitionCoordinator.Command> started = KIT.spawn(
                new CoordinatorKinds(Map.of(PARTITION.topic(), transactions), running, Instant::now, System::nanoTime)
                        .coordinator(PARTITION, () -> log));
        Awaitility.await("the coordinator serves")
                .until(() -> ask(new TransactionRequest.Describe("none"))
                        .toString()
                        .contains("errorCode=" + Errors.TRANSACTIONAL_ID_NOT_FOUND.code()));
        return started;
    }

    @AfterEach
    void stop() {
        KIT.stop(coordinator);
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private Object ask(TransactionRequest request) {
        return coordinators
                .ask(request, new Origin((short) 3, "client", "/127.0.0.1", CONNECTION))
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    private InitProducerIdResponseData init(String id) {
        return (InitProducerIdResponseData) ask(new TransactionRequest.Init(
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(60_000)));
    }

    private void begin(InitProducerIdResponseData producer, String id) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection(
                List.of(new AddPartitionsToTxnTopic().setName("orders").setPartitions(List.of(0)))
                        .iterator());
        AddPartitionsToTxnResponseData added = (AddPartitionsToTxnResponseData)
                ask(new TransactionRequest.AddPartitions(new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(id)
                        .setV3AndBelowProducerId(producer.producerId())
                        .setV3AndBelowProducerEpoch(producer.producerEpoch())
                        .setV3AndBelowTopics(topics)));
        assertThat(added.resultsByTopicV3AndBelow().find("orders").resultsByPartition())
                .allSatisfy(result -> assertThat(result.partitionErrorCode()).isZero());
    }

    private Errors commit(InitProducerIdResponseData producer, String id) {
        EndTxnResponseData ended = (EndTxnResponseData) ask(new TransactionRequest.End(new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setCommitted(true)));
        return Errors.forCode(ended.errorCode());
    }

    @Test
    void aCommittedTransactionGetsItsMarkers() throws Exception {
        InitProducerIdResponseData producer = init("shop");
        begin(producer, "shop");
        assertThat(commit(producer, "shop")).isEqualTo(Errors.NONE);
        EndRequest marker = markers.poll(10, TimeUnit.SECONDS);
        assertThat(marker).isNotNull();
        assertThat(marker.producerId()).isEqualTo(producer.producerId());
        assertThat(marker.commit()).isTrue();
    }

    @Test
    void theNextCoordinatorContinuesTheTransaction() throws Exception {
        InitProducerIdResponseData producer = init("shop");
        begin(producer, "shop");
        KIT.stop(coordinator);
        coordinator = start();
        assertThat(commit(producer, "shop")).isEqualTo(Errors.NONE);
        assertThat(markers.poll(10, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void afterAnUnknownWriteTheLogIsReadAgain() {
        InitProducerIdResponseData producer = init("shop");
        log.mode(MemoryReplica.Mode.TIME_OUT);
        Object lost = ask(new TransactionRequest.Init(
                new InitProducerIdRequestData().setTransactionalId("shop").setTransactionTimeoutMs(60_000)));
        assertThat(((InitProducerIdResponseData) lost).errorCode()).isNotZero();
        log.commitHeld();
        Awaitility.await("the coordinator serves again")
                .untilAsserted(() -> assertThat(init("shop").errorCode()).isZero());
        assertThat(commit(producer, "shop")).as("its epoch is old").isNotEqualTo(Errors.NONE);
    }

    private JoinResult join(InitProducerIdResponseData producer, String id) {
        JoinRequest question = new JoinRequest(
                id,
                producer.producerId(),
                producer.producerEpoch(),
                new TopicPartition("orders", 0),
                ORDERS.id(),
                true);
        return coordinators.join(question).toCompletableFuture().join();
    }

    /** Rule X18: otherwise its marker would count as done, and the transaction would stay open for ever. */
    @Test
    void aPartitionOfANewTopicJoinsWhenTheCoordinatorKnowsTheTopic() {
        InitProducerIdResponseData producer = init("shop");
        assertThat(join(producer, "shop").error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        image = IMAGE.replay(new TopicCreated(new Uuid(1, 1), ORDERS.name(), ORDERS.partitions(), ORDERS.configs()));
        assertThat(join(producer, "shop").error())
                .as("the metadata contain an earlier topic with this name")
                .isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        image = IMAGE.replay(ORDERS);
        assertThat(join(producer, "shop").error()).isEqualTo(Errors.NONE);
    }
}
