package barnabas.it.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import barnabas.model.InternalTopicNames;
import barnabas.testkit.BarnabasCluster;
import barnabas.testkit.Broker;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many clients register schemas through all brokers, while the coordinator is killed, cut off, paused and moved (rules R4 to R6). */
@Tag("cluster")
class SchemaHistoryIT {
    private static final int CLIENTS = 6;
    private static final int CONFIRMED_BETWEEN_FAULTS = 40;

    private final SchemaHistory history = new SchemaHistory();
    private volatile boolean isOver;

    @Test
    void noIdGetsTwoSchemasAndNoConfirmedSchemaIsLost() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (BarnabasCluster cluster = BarnabasCluster.start(3)) {
            List<RegistryHttp> brokers = Stream.of(cluster.schemaRegistryUrl().split(","))
                    .map(url -> new RegistryHttp(URI.create(url)))
                    .toList();
            List<Future<?>> clients = IntStream.range(0, CLIENTS)
                    .<Future<?>>mapToObj(seed -> threads.submit(() -> registerUntilOver(brokers, new Random(seed))))
                    .toList();
            for (int round = 0; round < Integer.getInteger("history.rounds", 1); round++) {
                disturbCoordinator(cluster, clients, Broker::kill, Broker::restart);
                disturbCoordinator(cluster, clients, Broker::isolate, Broker::reconnect);
                disturbCoordinator(cluster, clients, Broker::pause, Broker::resume);
                moveTheReplicaOfTheCoordinatorAwayAndBack(cluster, clients);
            }
            awaitProgress(clients);
            isOver = true;
            for (Future<?> client : clients) {
                client.get();
            }

            assertThat(history.size()).isGreaterThan(4 * CONFIRMED_BETWEEN_FAULTS);
            history.assertKeptBy(brokers);
            assertCachedSchemasOutlastTheMajority(cluster, brokers.get(0));
        } finally {
            threads.shutdownNow();
        }
    }

    private void disturbCoordinator(
            BarnabasCluster cluster, List<Future<?>> clients, Consumer<Broker> fault, Consumer<Broker> repair) {
        awaitProgress(clients);
        Broker coordinator = cluster.leader(InternalTopicNames.SCHEMAS, 0);
        fault.accept(coordinator);
        assertThat(cluster.leader(InternalTopicNames.SCHEMAS, 0)).isNotSameAs(coordinator);
        // A client that has asked a paused broker waits for it, so this test makes the progress itself.
        Broker healthy = cluster.leader(InternalTopicNames.SCHEMAS, 0);
        await().until(() -> history.registerNew(new RegistryHttp(healthy.schemaRegistry())));
        repair.accept(coordinator);
    }

    private void moveTheReplicaOfTheCoordinatorAwayAndBack(BarnabasCluster cluster, List<Future<?>> clients)
            throws Exception {
        int coordinator = cluster.leader(InternalTopicNames.SCHEMAS, 0).id();
        List<Integer> others = IntStream.rangeClosed(1, 3)
                .filter(id -> id != coordinator)
                .boxed()
                .toList();
        TopicPartition partition = new TopicPartition(InternalTopicNames.SCHEMAS, 0);
        try (Admin admin = new Clients(cluster.bootstrapServers()).admin()) {
            for (List<Integer> replicas : List.of(others, List.of(coordinator, others.get(0), others.get(1)))) {
                admin.alterPartitionReassignments(
                                Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                        .all()
                        .get();
                await().until(() ->
                        admin.listPartitionReassignments().reassignments().get().isEmpty());
                awaitProgress(clients);
            }
        }
    }

    private void awaitProgress(List<Future<?>> clients) {
        int wanted = history.size() + CONFIRMED_BETWEEN_FAULTS;
        await().until(() -> history.size() >= wanted || clients.stream().anyMatch(Future::isDone));
    }

    private void registerUntilOver(List<RegistryHttp> brokers, Random random) {
        while (!isOver) {
            history.registerAny(brokers, random);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    private void assertCachedSchemasOutlastTheMajority(BarnabasCluster cluster, RegistryHttp survivor) {
        cluster.brokers().subList(1, 3).forEach(Broker::kill);
        await().until(() -> survivor.get("/config").status() == 503);

        history.assertServesTheFirstById(survivor);
    }
}
