package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.broker.ClusterLeaders;
import barnabas.broker.MetadataCache;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.replication.LinkedBroker;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests about transactions between three brokers with real links. */
class TransactionRequestsLinkTest {
    private static final TopicIdPartition STATE = new TopicIdPartition(new Uuid(1, 1), 0);
    private static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(2, 2), 0);
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    private static final EndRequest COMMIT = new EndRequest(7, (short) 1, true, 3, true, 42, EndRequest.UNKNOWN);

    private final MetadataCache metadata = Clusters.newCache();
    private final List<Broker> brokers = new ArrayList<>();

    /** A broker whose coordinator adds every partition, in a transaction with the broker's number. */
    private final class Broker {
        final LinkedBroker linked;
        final TransactionRequests requests;
        final Queue<CompletableFuture<Errors>> ends = new ConcurrentLinkedQueue<>();
        final List<TopicPartition> found = new CopyOnWriteArrayList<>();

        Broker(int id) {
            linked = new LinkedBroker(new BrokerId(id));
            JoinResult joined = new JoinResult(Errors.NONE, id);
            requests = new TransactionRequests(
                    new BrokerId(id),
                    metadata,
                    new ClusterLeaders(linked.links()),
                    linked.links(),
                    new TransactionRequests.Local(
                            request -> CompletableFuture.completedFuture(joined),
                            (partition, request) -> {
                                CompletableFuture<Errors> end = new CompletableFuture<>();
                                ends.add(end);
                                return end;
                            },
                            question -> CompletableFuture.completedFuture(OpenTransactionsResult.NONE),
                            found::add,
                            () -> {}));
        }

        JoinResult join() {
            return requests.join(new JoinRequest("pay", 7, (short) 1, ORDERS_0, new Uuid(3, 4), true))
                    .toCompletableFuture()
                    .orTimeout(10, TimeUnit.SECONDS)
                    .join();
        }

        CompletableFuture<Errors> end() {
            return requests.end(ORDERS_0, COMMIT).toCompletableFuture().orTimeout(8, TimeUnit.SECONDS);
        }
    }

    @BeforeEach
    void start() {
        metadata.publish(
                Clusters.EMPTY.replay(created("__transaction_state", STATE)).replay(created("orders", ORDERS)));
        for (int id = 1; id <= 3; id++) {
            Broker broker = new Broker(id);
            brokers.forEach(other -> other.linked.knows(broker.linked));
            brokers.add(broker);
        }
    }

    private static MetadataRecord created(String topic, TopicIdPartition partition) {
        return new MetadataRecord.TopicCreated(
                partition.topicId(), topic, List.of(new PartitionImage(0, List.of(new BrokerId(1)))), Map.of());
    }

    @AfterEach
    void stop() {
        brokers.forEach(broker -> broker.linked.close());
    }

    @Test
    void whenTheCoordinatorsBrokerDiesTheNextOneAnswers() {
        Broker one = brokers.get(0);
        brokers.get(1).linked.leads(STATE, 4);
        await().until(() -> one.join().transaction() == 2);
        brokers.get(1).linked.kill();
        assertThat(one.join().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        brokers.get(2).linked.leads(STATE, 5);
        await().until(() -> one.join().transaction() == 3);
    }

    @Test
    void whenALeaderDiesWithAMarkerTheCoordinatorLearnsOfTheNextLeader() {
        Broker one = brokers.get(0);
        brokers.get(1).linked.leads(ORDERS, 4);
        await().until(() -> one.linked.links().leader(ORDERS).isPresent());
        CompletableFuture<Errors> result = one.end();
        await().until(() -> brokers.get(1).ends.size() == 1);

        brokers.get(1).linked.kill();
        assertThat(result.join()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(one.found).isEmpty();
        brokers.get(2).linked.leads(ORDERS, 5);
        await().until(() -> one.found.equals(List.of(ORDERS_0)));

        CompletableFuture<Errors> again = one.end();
        await().until(() -> brokers.get(2).ends.size() == 1);
        brokers.get(2).ends.remove().complete(Errors.NONE);
        assertThat(again.join()).isEqualTo(Errors.NONE);
    }
}
