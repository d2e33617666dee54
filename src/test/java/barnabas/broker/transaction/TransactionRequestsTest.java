package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.NoResponseException;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.OpenTransactionsResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** How requests about transactions find the leader that is responsible. */
class TransactionRequestsTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid STATE = new Uuid(1, 1);
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(2, 2));
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    private static final JoinResult JOINED = new JoinResult(Errors.NONE, 42);
    private static final OpenTransactionsRequest SUSPECTS = new OpenTransactionsRequest(ORDERS_0, Set.of(7L, 8L, 9L));
    private static final EndRequest COMMIT = new EndRequest(7, (short) 1, true, 3, true, 42, EndRequest.UNKNOWN);

    private final MetadataCache metadata = Clusters.newCache();
    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final Map<BrokerId, Links> cluster = new HashMap<>();
    private final Broker one = new Broker(ONE);
    private final Broker two = new Broker(TWO);

    TransactionRequestsTest() {
        metadata.publish(Clusters.EMPTY
                .replay(created("__transaction_state", STATE, 50))
                .replay(created("orders", ORDERS.topicId(), 1)));
    }

    private static MetadataRecord created(String topic, Uuid id, int partitions) {
        return new MetadataRecord.TopicCreated(
                id,
                topic,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new PartitionImage(partition, List.of(ONE, TWO)))
                        .toList(),
                Map.of());
    }

    /** One broker, which remembers what it was asked. */
    private final class Broker {
        final Links links;
        final List<JoinRequest> joins = new ArrayList<>();
        final List<EndRequest> ends = new ArrayList<>();
        final List<TopicPartition> found = new ArrayList<>();
        CompletionStage<JoinResult> joined = CompletableFuture.completedFuture(JOINED);
        CompletionStage<Errors> ended = CompletableFuture.completedFuture(Errors.NONE);
        int finds;
        int creations;
        CompletionStage<OpenTransactionsResult> knows = CompletableFuture.completedFuture(OpenTransactionsResult.NONE);
        final TransactionRequests requests;

        Broker(BrokerId id) {
            links = new Links(id);
            requests = new TransactionRequests(
                    id,
                    metadata,
                    leaders,
                    links,
                    new TransactionRequests.Local(
                            request -> {
                                joins.add(request);
                                return joined;
                            },
                            (partition, request) -> {
                                assertThat(partition).isEqualTo(ORDERS_0);
                                ends.add(request);
                                return ended;
                            },
                            request -> {
                                assertThat(request).isEqualTo(SUSPECTS);
                                finds++;
                                return knows;
                            },
                            found::add,
                            () -> creations++),
                    Duration.ofMillis(100));
        }

        JoinResult join(String transactionalId) throws Exception {
            return requests.join(request(transactionalId)).toCompletableFuture().get(10, TimeUnit.SECONDS);
        }

        /** This broker answers for these partitions of __transaction_state. */
        void knows(Set<Integer> coordinators, Long... producerIds) {
            knows = CompletableFuture.completedFuture(new OpenTransactionsResult(coordinators, Set.of(producerIds)));
        }

        Set<Long> hanging() throws Exception {
            return requests.findHanging(SUSPECTS).toCompletableFuture().get(10, TimeUnit.SECONDS);
        }

        Errors end() throws Exception {
            return requests.end(ORDERS_0, COMMIT).toCompletableFuture().get(10, TimeUnit.SECONDS);
        }
    }

    private static JoinRequest request(String transactionalId) {
        return new JoinRequest(transactionalId, 7, (short) 1, ORDERS_0, new Uuid(3, 4), true);
    }

    /** Links within one process. */
    private final class Links extends NoReplicationLinks {
        private final Map<Byte, Function<ByteBuffer, CompletionStage<ByteBuffer>>> answers = new HashMap<>();
        private Consumer<TopicIdPartition> listener = partition -> {};
        private boolean cut;

        Links(BrokerId id) {
            cluster.put(id, this);
        }

        @Override
        public CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
            Links other = cluster.get(to);
            if (cut || other == null) {
                return CompletableFuture.failedFuture(new NoResponseException("cut"));
            }
            return other.answers.get(kind).apply(body);
        }

        @Override
        public void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> by) {
            answers.put(kind, by);
        }

        @Override
        public void addLeaderListener(Consumer<TopicIdPartition> each) {
            listener = each;
        }
    }

    /** Sets the leader of partition 10, to which Kafka assigns the id "pay" if there are 50. */
    private void coordinates(int broker) {
        leaders.leads(new PartitionId("__transaction_state", 10, STATE), broker, 5, 1, 2);
    }

    @Test
    void aPartitionJoinsATransactionAtTheLeaderOfItsTransactionalId() throws Exception {
        coordinates(2);
        assertThat(one.join("pay")).isEqualTo(JOINED);
        assertThat(two.joins).containsExactly(request("pay"));
        assertThat(two.join("pay")).as("on the coordinator's own broker").isEqualTo(JOINED);
        assertThat(two.joins).hasSize(2);
        assertThat(one.joins).isEmpty();
    }

    @Test
    void aCoordinatorThatCannotBeReachedIsNotAvailable() throws Exception {
        JoinResult unavailable = JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(one.join("pay")).as("without a leader").isEqualTo(unavailable);
        coordinates(2);
        one.links.cut = true;
        assertThat(one.join("pay")).as("without a link").isEqualTo(unavailable);
        two.joined = new CompletableFuture<>();
        assertThat(two.join("pay")).as("without a response").isEqualTo(unavailable);
        two.joined = CompletableFuture.failedFuture(new IllegalStateException("on purpose"));
        assertThat(two.join("pay")).as("after a bug").isEqualTo(unavailable);
        metadata.publish(Clusters.EMPTY);
        assertThat(one.join("pay")).as("without the topic").isEqualTo(unavailable);
    }

    @Test
    void aRequestToEndATransactionIsAddressedToTheLeadersEpoch() throws Exception {
        leaders.leads(ORDERS, 2, 9, 1, 2);
        assertThat(one.end()).isEqualTo(Errors.NONE);
        two.ended = CompletableFuture.completedFuture(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(two.end()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(two.ends).containsExactly(COMMIT.withLeaderEpoch(9), COMMIT.withLeaderEpoch(9));
    }

    /** Rule X17. Otherwise a coordinator that was paused could address a leader that its successor already knows. */
    @Test
    void theCoordinatorsLeaseIsCheckedAfterTheLeaderWasRead() throws Exception {
        leaders.leads(ORDERS, 2, 9, 1, 2);
        CompletionStage<Errors> result = one.requests.end(ORDERS_0, COMMIT, () -> {
            leaders.leads(ORDERS, 2, 10, 1, 2);
            return true;
        });
        assertThat(result.toCompletableFuture().get()).isEqualTo(Errors.NONE);
        assertThat(two.ends).containsExactly(COMMIT.withLeaderEpoch(9));
        assertThat(one.requests
                        .end(ORDERS_0, COMMIT, () -> false)
                        .toCompletableFuture()
                        .get())
                .isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(two.ends).hasSize(1);
    }

    @Test
    void theNextLeaderIsReportedOnceAndOnlyIfTheLastOneWasNotReached() throws Exception {
        one.links.listener.accept(ORDERS.topicIdPartition());
        assertThat(one.end()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(one.found).isEmpty();
        leaders.leads(ORDERS, 2, 9, 1, 2);
        one.links.listener.accept(new TopicIdPartition(STATE, 0));
        assertThat(one.found).isEmpty();
        one.links.listener.accept(ORDERS.topicIdPartition());
        assertThat(one.found).containsExactly(ORDERS_0);
        assertThat(one.end()).isEqualTo(Errors.NONE);
        one.links.listener.accept(ORDERS.topicIdPartition());
        assertThat(one.found).hasSize(1);

        two.ended = CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(one.end()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        one.links.listener.accept(ORDERS.topicIdPartition());
        assertThat(one.found).hasSize(2);
    }

    @Test
    void aLeaderThatWasElectedMeanwhileIsReportedAfterTheErrorOfTheFormerOne() {
        leaders.leads(ORDERS, 2, 9, 1, 2);
        CompletableFuture<Errors> ending = new CompletableFuture<>();
        two.ended = ending;
        List<String> order = new ArrayList<>();
        one.requests.end(ORDERS_0, COMMIT).thenAccept(error -> order.add(error + " found=" + one.found.size()));
        leaders.leads(ORDERS, 1, 10, 1, 2);
        one.links.listener.accept(ORDERS.topicIdPartition());

        ending.complete(Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(order).containsExactly("NOT_LEADER_OR_FOLLOWER found=0");
        assertThat(one.found).containsExactly(ORDERS_0);
    }

    @Test
    void aPartitionThatDoesNotExistIsReported() throws Exception {
        assertThat(one.end()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        metadata.publish(Clusters.EMPTY);
        assertThat(one.end()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        one.links.listener.accept(ORDERS.topicIdPartition());
        assertThat(one.found).isEmpty();
    }

    /** Broker 1 leads the partitions of __transaction_state with even numbers, and broker 2 the others. */
    private Set<Integer> coordinates(int broker, int first) {
        Set<Integer> partitions =
                IntStream.range(0, 25).mapToObj(i -> first + 2 * i).collect(Collectors.toSet());
        partitions.forEach(
                partition -> leaders.leads(new PartitionId("__transaction_state", partition, STATE), broker, 5, 1, 2));
        return partitions;
    }

    /** Rule X43. */
    @Test
    void transactionsThatNoCoordinatorKnowsAreHanging() throws Exception {
        one.knows(coordinates(1, 0), 7L);
        two.knows(coordinates(2, 1), 9L);
        assertThat(one.hanging()).containsExactly(8L);
        assertThat(one.finds).as("one request for all coordinators of a broker").isEqualTo(1);
        assertThat(two.finds).isEqualTo(1);
    }

    @Test
    void noTransactionIsHangingWhileACoordinatorIsMissing() throws Exception {
        one.knows(coordinates(1, 0));
        Set<Integer> others = coordinates(2, 1);
        two.knows(others);
        assertThat(one.hanging()).as("all have answered").containsExactlyInAnyOrder(7L, 8L, 9L);

        two.knows(others.stream().filter(partition -> partition != 49).collect(Collectors.toSet()));
        assertThat(one.hanging()).as("one is loading").isEmpty();
        two.knows = new CompletableFuture<>();
        assertThat(two.hanging()).as("a broker does not respond").isEmpty();
        two.knows(others);
        one.links.cut = true;
        assertThat(one.hanging()).as("a broker cannot be reached").isEmpty();
        one.links.cut = false;
        leaders.leaderless(new PartitionId("__transaction_state", 10, STATE));
        assertThat(one.hanging()).as("a partition has no leader").isEmpty();
        assertThat(one.creations).isZero();
        metadata.publish(Clusters.EMPTY);
        assertThat(one.hanging()).as("the topic is missing").isEmpty();
        assertThat(one.creations).as("requests to create it").isEqualTo(1);
    }
}
