package barnabas.management.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.SerializationTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.transaction.MemoryTransactions;
import barnabas.coordinator.Origin;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.ManagementServer;
import barnabas.management.TestNode;
import barnabas.management.transactions.TransactionsResponder.OpenTransaction;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.transaction.TransactionRequest;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code /api/transactions} and the pages of the console on broker 1. Broker 2 coordinates half of the transactional ids, and leads the topic
 * 'orders'. Its first partition has three open transactions.
 */
class TransactionsRouteTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid STATE = new Uuid(1, 1);
    private static final Uuid ORDERS = new Uuid(2, 2);
    private static final PartitionId COORDINATED = new PartitionId("__transaction_state", 0, STATE);
    private static final MetadataImage IMAGE = Clusters.EMPTY
            .replay(new BrokerRegistered(ONE, 1, new Uuid(0, 1), "127.0.0.1", 9092, null))
            .replay(new BrokerRegistered(TWO, 1, new Uuid(0, 2), "127.0.0.1", 9093, null))
            .replay(new TopicCreated(STATE, "__transaction_state", List.of(on(0, ONE), on(1, TWO)), Map.of()))
            .replay(new TopicCreated(ORDERS, "orders", List.of(on(0, TWO)), Map.of()));
    private static final String OWN = idOf(0);
    private static final String FOREIGN = idOf(1);
    private static final long FOREIGN_PRODUCER = 7;
    private static final long HANGING_PRODUCER = 8;

    private TestNode node;
    private ManagementServer server;
    private long ownProducer;
    private volatile List<OpenTransaction> open = List.of();

    private static PartitionImage on(int partition, BrokerId broker) {
        return new PartitionImage(partition, List.of(broker), List.of(new Uuid(0, broker.value())));
    }

    /** A transactional id that belongs to this one of two partitions. */
    private static String idOf(int partition) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "copy-" + i)
                .filter(id -> {
                    PartitionId of = TransactionCoordinators.partitionOf(IMAGE, id);
                    return of != null && of.partition() == partition;
                })
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void start() throws Exception {
        node = new TestNode("");
        node.metadata.publish(IMAGE);
        node.leaders.leads(COORDINATED, 1, 1, 1);
        node.leaders.leads(new PartitionId("__transaction_state", 1, STATE), 2, 1, 2);
        node.leaders.leads(new PartitionId("orders", 0, ORDERS), 2, 1, 2);
        node.responds(
                TWO, TransactionsResponder.NAME, node.system.systemActorOf(responderOfTwo(), "two", Props.empty()));
        server = node.start(0);
        node.system.systemActorOf(
                MemoryTransactions.create(
                        COORDINATED,
                        node.running,
                        node.replicas,
                        (partition, request, holdsLease) -> CompletableFuture.completedFuture(Errors.NONE),
                        node.meters.transactions()),
                "coordinator",
                Props.empty());
        begin();
        open = List.of(
                new OpenTransaction(ownProducer, 0, 10, 1_000),
                new OpenTransaction(FOREIGN_PRODUCER, 3, 11, 2_000),
                new OpenTransaction(HANGING_PRODUCER, 0, 12, 3_000));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Behavior<TransactionsResponder.Command> responderOfTwo() {
        return Behaviors.receive(TransactionsResponder.Command.class)
                .onMessage(TransactionsResponder.ListTransactions.class, list -> {
                    list.replyTo()
                            .tell(new TransactionsResponder.Listed(new TransactionViews.Transactions(
                                    List.of(new TransactionViews.TransactionSummary(
                                            FOREIGN, "Ongoing", FOREIGN_PRODUCER, "flink/10.0.0.7", 99L, 2, true)),
                                    false,
                                    null)));
                    return Behaviors.same();
                })
                .onMessage(TransactionsResponder.ListOpen.class, list -> {
                    list.replyTo().tell(new TransactionsResponder.Open(Errors.NONE, 10, 40, open));
                    return Behaviors.same();
                })
                .build();
    }

    /** Opens a transaction at the coordinator on broker 1. */
    private void begin() throws Exception {
        InitProducerIdRequestData init =
                new InitProducerIdRequestData().setTransactionalId(OWN).setTransactionTimeoutMs(60_000);
        InitProducerIdResponseData[] identity = new InitProducerIdResponseData[1];
        Awaitility.await("the producer is initialized").until(() -> {
            identity[0] = (InitProducerIdResponseData) ask(new TransactionRequest.Init(init));
            return identity[0].errorCode() == Errors.NONE.code();
        });
        ownProducer = identity[0].producerId();
        AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(OWN)
                .setV3AndBelowProducerId(ownProducer)
                .setV3AndBelowProducerEpoch(identity[0].producerEpoch());
        add.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName("orders").setPartitions(List.of(0)));
        AddPartitionsToTxnResponseData added =
                (AddPartitionsToTxnResponseData) ask(new TransactionRequest.AddPartitions(add));
        assertThat(added.resultsByTopicV3AndBelow()
                        .find("orders")
                        .resultsByPartition()
                        .find(0)
                        .partitionErrorCode())
                .isEqualTo(Errors.NONE.code());
    }

    private @Nullable Object ask(TransactionRequest request) throws Exception {
        return node.transactionCoordinators
                .ask(request, new Origin((short) 3, "copier", "/127.0.0.1", 1))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    @Test
    void transactionsOfAllBrokersAreListed() {
        JsonNode list = node.json(server, "/api/transactions");

        assertThat(list.findValuesAsText("id")).containsExactlyInAnyOrder(OWN, FOREIGN);
        assertThat(list.findValuesAsText("client")).containsExactlyInAnyOrder("copier/127.0.0.1", "flink/10.0.0.7");
        assertThat(list.at("/incomplete").asBoolean()).isFalse();
        assertThat(list.at("/next").isNull()).isTrue();
    }

    @Test
    void theListHasPages() {
        JsonNode first = node.json(server, "/api/transactions?limit=1");

        assertThat(first.at("/transactions")).hasSize(1);
        assertThat(first.at("/next").asText())
                .isEqualTo(first.at("/transactions/0/id").asText());
    }

    @Test
    void theListIsIncompleteIfABrokerIsOffline() {
        node.leaders.offline(2);
        node.leaders.leaderless(new PartitionId("__transaction_state", 1, STATE));

        JsonNode list = node.json(server, "/api/transactions");

        assertThat(list.findValuesAsText("id")).containsExactly(OWN);
        assertThat(list.at("/incomplete").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open=true",
                "open=false",
                "contains=copy",
                "topic=orders",
                "topic=orders&partition=0",
                "olderThanMs=0"
            })
    void aFilterKeepsWhatMatches(String filter) {
        assertThat(node.json(server, "/api/transactions?" + filter).findValuesAsText("id"))
                .contains(OWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"contains=sink", "topic=bills", "topic=orders&partition=1", "olderThanMs=3600000"})
    void aFilterLeavesOutWhatDoesNotMatch(String filter) {
        assertThat(node.json(server, "/api/transactions?" + filter).findValuesAsText("id"))
                .doesNotContain(OWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"open=yes", "partition=1", "olderThanMs=-1", "limit=0"})
    void aWrongFilterIsRefused(String filter) {
        assertThat(node.get(server, "/api/transactions?" + filter).statusCode()).isEqualTo(400);
    }

    @Test
    void aTransactionIsDescribedWithItsProducerAndPartitions() {
        JsonNode transaction = node.json(server, "/api/transactions/" + OWN);

        assertThat(transaction.at("/state").asText()).isEqualTo("Ongoing");
        assertThat(transaction.at("/producerId").asLong()).isEqualTo(ownProducer);
        assertThat(transaction.at("/client").asText()).isEqualTo("copier/127.0.0.1");
        assertThat(transaction.at("/timeoutMs").asInt()).isEqualTo(60_000);
        assertThat(transaction.at("/startedMs").asLong()).isPositive();
        assertThat(transaction.at("/partitions/0").asText()).isEqualTo("orders-0");
        assertThat(transaction.at("/coordinator").asInt()).isEqualTo(1);
    }

    @Test
    void anOperatorAbortsATransactionAndFencesItsProducer() throws Exception {
        assertThat(node.post(server, "/api/transactions/" + OWN + "/abort", "application/json", "{}")
                        .statusCode())
                .isEqualTo(200);

        JsonNode transaction = node.json(server, "/api/transactions/" + OWN);
        assertThat(transaction.at("/partitions")).isEmpty();
        assertThat(transaction.at("/startedMs").isNull()).isTrue();
        assertThat(transaction.at("/producerEpoch").asInt())
                .as("the producer continued with epoch 0")
                .isPositive();
        assertThat(node.post(server, "/api/transactions/" + OWN + "/abort", "application/json", "{}")
                        .statusCode())
                .as("nothing is open any more")
                .isEqualTo(409);
    }

    @Test
    void anUnknownTransactionalIdIsNotFound() {
        assertThat(node.get(server, "/api/transactions/" + OWN + "00").statusCode())
                .isEqualTo(404);
        assertThat(node.post(server, "/api/transactions/" + OWN + "00/abort", "application/json", "{}")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void aTransactionWithoutACoordinatorIsUnavailableInsteadOfNotFound() {
        node.leaders.leaderless(COORDINATED);

        assertThat(node.get(server, "/api/transactions/" + OWN).statusCode()).isEqualTo(503);
        assertThat(node.post(server, "/api/transactions/" + OWN + "/abort", "application/json", "{}")
                        .statusCode())
                .isEqualTo(503);
    }

    @Test
    void theOpenTransactionsOfAPartitionAreNamed() {
        JsonNode partition = node.json(server, "/api/topics/orders/partitions/0/transactions");

        assertThat(partition.at("/lastStableOffset").asLong()).isEqualTo(10);
        assertThat(partition.at("/highWatermark").asLong()).isEqualTo(40);
        assertThat(partition.at("/transactions/0/id").asText()).isEqualTo(OWN);
        assertThat(partition.at("/transactions/0/client").asText()).isEqualTo("copier/127.0.0.1");
        assertThat(partition.at("/transactions/1/id").asText()).isEqualTo(FOREIGN);
        assertThat(partition.at("/transactions").findValuesAsText("hanging")).containsExactly("false", "false", "true");
    }

    @Test
    void aTransactionIsNotCalledHangingWhileACoordinatorIsSilent() {
        node.leaders.leaderless(new PartitionId("__transaction_state", 1, STATE));

        JsonNode partition = node.json(server, "/api/topics/orders/partitions/0/transactions");

        assertThat(partition.at("/transactions/2/id").isNull()).isTrue();
        assertThat(partition.at("/transactions").findValuesAsText("hanging")).containsOnly("false");
    }

    /** It may have ended after the partition's leader was asked, and before its coordinator was. */
    @Test
    void aTransactionThatHasEndedMeanwhileIsLeftOut() {
        TransactionsResponder.Open first = new TransactionsResponder.Open(Errors.NONE, 10, 40, open);
        TransactionsResponder.Open second = new TransactionsResponder.Open(
                Errors.NONE, 11, 50, List.of(open.get(1), new OpenTransaction(HANGING_PRODUCER, 1, 45, 4_000)));

        assertThat(second.intersect(first).transactions()).containsExactly(open.get(1));
    }

    @Test
    void transactionsAreCountedByTheirResult() {
        assertThat(node.get(server, "/metrics").body().lines())
                .contains("barnabas_transactions_begun_total 1.0", "barnabas_transactions_open 1.0")
                .anyMatch(line -> line.startsWith("barnabas_transaction_oldest_seconds{topic=\"orders\"} "));

        node.post(server, "/api/transactions/" + OWN + "/abort", "application/json", "{}");

        assertThat(node.get(server, "/metrics").body().lines())
                .contains(
                        "barnabas_transactions_aborted_total{cause=\"fenced\"} 1.0",
                        "barnabas_transactions_committed_total 0.0",
                        "barnabas_transactions_open 0.0",
                        "barnabas_transaction_end_seconds_count 1");
    }

    private Document page(String path) {
        HttpResponse<String> answer = node.get(server, path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Jsoup.parse(answer.body());
    }

    @Test
    void theConsoleShowsOpenTransactionsAndAbortsOne() {
        assertThat(page("/transactions").select("tbody th").eachText()).containsExactlyInAnyOrder(OWN, FOREIGN);
        assertThat(page("/transactions?contains=sink&topic=orders&partition=0&all=yes")
                        .select("tbody th")
                        .eachText())
                .doesNotContain(OWN);
        Document one = page("/transactions/" + OWN);
        assertThat(one.select("li").eachText()).containsExactly("orders-0");
        assertThat(one.select("#transaction").text()).contains("copier/127.0.0.1", "has been open for");

        String form = one.select("form[method=post]").attr("action");
        HttpResponse<String> aborted = node.post(
                server,
                form,
                "application/x-www-form-urlencoded",
                "",
                Map.of("Origin", "http://127.0.0.1:" + server.address().getPort()));

        assertThat(aborted.statusCode()).as(aborted.body()).isEqualTo(303);
        Document ended = page("/transactions/" + OWN);
        assertThat(ended.select("#transaction").text()).contains("No transaction is open.");
        assertThat(ended.select("form")).isEmpty();
    }

    @Test
    void messagesBetweenBrokersAreSerializable() {
        SerializationTestKit wire = new SerializationTestKit(node.system);
        ActorRef<Object> asker = node.system.deadLetters();
        wire.verifySerialization(
                new TransactionsResponder.ListTransactions(
                        TransactionFilter.openIn("orders", 0), 3, "a", asker.narrow()),
                true);
        wire.verifySerialization(new TransactionsResponder.DescribeTransaction("a", asker.narrow()), true);
        wire.verifySerialization(new TransactionsResponder.AbortTransaction("a", asker.narrow()), true);
        wire.verifySerialization(new TransactionsResponder.ListOpen("orders", 0, asker.narrow()), true);
        wire.verifySerialization(new TransactionsResponder.Outcome(Errors.NOT_COORDINATOR), true);
        wire.verifySerialization(new TransactionsResponder.Open(Errors.NONE, 1, 2, open), true);
        wire.verifySerialization(new TransactionsResponder.Described(Errors.NONE, null), true);
    }
}
