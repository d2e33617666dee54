package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import barnabas.broker.ReplicaDirectory;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.transaction.EndRequest;
import barnabas.transaction.OpenTransactionsRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Rule X43, with coordinators that answer what the test says. */
class TransactionRepairTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ReplicaDirectory replicas = new ReplicaDirectory();
    private final List<OpenTransactionsRequest> asked = new CopyOnWriteArrayList<>();
    private final List<EndRequest> markers = new CopyOnWriteArrayList<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final AtomicInteger open = new AtomicInteger(2);
    private volatile CompletionStage<Set<Long>> hanging = CompletableFuture.completedFuture(Set.of());

    TransactionRepairTest() {
        replicas.opened(new Orders());
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    /** A partition in which producers 1 and 2 have open transactions, until a marker is written. */
    private final class Orders extends MemoryReplica {
        Orders() {
            super(new TopicPartition("orders", 0), new Uuid(1, 1));
        }

        @Override
        public synchronized Snapshot snapshot() {
            return new Snapshot(5, true, true, 100, 0, 100, 0, 100, open.get() == 0 ? 100 : 40);
        }

        @Override
        public CompletionStage<Producers> producers() {
            return CompletableFuture.completedFuture(
                    new Producers(Errors.NONE, List.of(producer(1, 40), producer(2, 50), producer(3, -1))));
        }
    }

    private static Active producer(long id, long transactionStart) {
        return new Active(id, (short) 0, 0, 0, transactionStart, 3, 60);
    }

    private void start(boolean aborts) {
        KIT.spawn(TransactionRepair.create(
                new TransactionRepair.Settings(aborts, Duration.ofMillis(5), Duration.ZERO),
                new TransactionRepair.Parts(
                        replicas,
                        request -> {
                            asked.add(request);
                            return hanging;
                        },
                        (partition, request) -> {
                            assertThat(partition).isEqualTo(ORDERS);
                            markers.add(request);
                            open.decrementAndGet();
                            return CompletableFuture.completedFuture(Errors.NONE);
                        },
                        events::add,
                        Clock.systemUTC(),
                        System::nanoTime)));
    }

    @Test
    void aTransactionThatNoCoordinatorKnowsIsAborted() {
        hanging = CompletableFuture.completedFuture(Set.of(2L));
        start(true);
        await().until(() -> events.size() >= 2);
        assertThat(asked.get(0)).isEqualTo(new OpenTransactionsRequest(ORDERS, Set.of(1L, 2L)));
        assertThat(markers.get(0)).isEqualTo(new EndRequest(2, (short) 0, false, 3, false, EndRequest.UNKNOWN, 5, 60));
        assertThat(events)
                .extracting(Event::kind)
                .startsWith(EventKind.TRANSACTION_HANGING, EventKind.TRANSACTION_REPAIRED);
        assertThat(events.get(0).topic()).isEqualTo("orders");
        assertThat(events.get(0).details()).containsEntry("producerId", "2").containsEntry("offset", "50");
    }

    @Test
    void nothingHappensWhileACoordinatorIsMissingAndTheNextLookFollows() {
        start(true);
        await().until(() -> asked.size() >= 3);
        assertThat(events).isEmpty();
        assertThat(markers).isEmpty();
        hanging = CompletableFuture.failedFuture(new IllegalStateException("on purpose"));
        int before = asked.size();
        await().until(() -> asked.size() >= before + 3);
        assertThat(markers).isEmpty();
        hanging = CompletableFuture.completedFuture(Set.of(1L));
        await().until(() -> !markers.isEmpty());
    }

    @Test
    void withoutRepairAHangingTransactionIsOnlyReportedAndOnlyOnce() {
        hanging = CompletableFuture.completedFuture(Set.of(1L));
        start(false);
        await().until(() -> asked.size() >= 5);
        assertThat(events).extracting(Event::kind).containsExactly(EventKind.TRANSACTION_HANGING);
        assertThat(markers).isEmpty();
    }
}
