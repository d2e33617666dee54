package barnabas.it.schemas;

import static barnabas.format.AvroTexts.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import barnabas.management.schemas.RegistryHttp.Answer;
import barnabas.model.InternalTopicNames;
import barnabas.testkit.BarnabasCluster;
import barnabas.testkit.Broker;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many clients register schemas through all brokers, while the coordinator is killed, cut off, paused and moved (rules R4 to R6). */
@Tag("cluster")
class SchemaHistoryIT {
    private static final int CLIENTS = 6;
    private static final int SUBJECTS = 20;
    private static final int CONFIRMED_BETWEEN_FAULTS = 40;

    private record Confirmed(String subject, int version, int id, String schema) {}

    private final Queue<Confirmed> confirmed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger variants = new AtomicInteger();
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

            assertNoContradictions();
            brokers.forEach(this::assertHasAllConfirmed);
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
        await().until(() ->
                register(new RegistryHttp(healthy.schemaRegistry()), "during-faults", variants.incrementAndGet())
                        != null);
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
        int wanted = confirmed.size() + CONFIRMED_BETWEEN_FAULTS;
        await().until(() -> confirmed.size() >= wanted || clients.stream().anyMatch(Future::isDone));
    }

    /** Clients often send the same new schema at the same time, to the same subject or to another one. */
    private void registerUntilOver(List<RegistryHttp> brokers, Random random) {
        while (!isOver) {
            int variant = random.nextInt(3) == 0 ? variants.get() : variants.incrementAndGet();
            try {
                Confirmed registered =
                        register(brokers.get(random.nextInt(brokers.size())), "s" + random.nextInt(SUBJECTS), variant);
                if (registered != null) {
                    assertIsNotDenied(brokers.get(random.nextInt(brokers.size())), registered);
                }
            } catch (UncheckedIOException brokerIsDead) {
                // The next turn asks another broker.
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    /** Null if the registry is not available. */
    private @Nullable Confirmed register(RegistryHttp broker, String subject, int variant) {
        Answer answer = broker.register(subject, order(variant));
        if (answer.status() == 503) {
            return null;
        }
        Confirmed registered = new Confirmed(
                subject,
                answer.ok().path("version").asInt(),
                answer.ok().path("id").asInt(),
                order(variant));
        confirmed.add(registered);
        return registered;
    }

    /** A consumer would fail on a 404, so a broker that does not know has to say 503. */
    private static void assertIsNotDenied(RegistryHttp broker, Confirmed registered) {
        Answer answer = broker.get("/schemas/ids/" + registered.id());
        if (answer.status() != 503) {
            assertThat(answer.ok().path("schema").asText()).isEqualTo(registered.schema());
        }
    }

    private void assertNoContradictions() {
        assertThat(confirmed).hasSizeGreaterThan(4 * CONFIRMED_BETWEEN_FAULTS);
        assertOne("schema for each id", Confirmed::id, Confirmed::schema);
        assertOne("id for each schema", Confirmed::schema, Confirmed::id);
        assertOne("id for each version", each -> List.of(each.subject(), each.version()), Confirmed::id);
        assertOne("version for a schema in a subject", each -> List.of(each.subject(), each.id()), Confirmed::version);
    }

    private void assertOne(String what, Function<Confirmed, Object> key, Function<Confirmed, Object> value) {
        assertThat(confirmed.stream()
                        .collect(Collectors.groupingBy(key, Collectors.mapping(value, Collectors.toSet())))
                        .values())
                .as("one " + what)
                .allMatch(values -> values.size() == 1);
    }

    private void assertHasAllConfirmed(RegistryHttp broker) {
        JsonNode all = await().ignoreException(UncheckedIOException.class)
                .until(() -> broker.get("/schemas"), answer -> answer.status() != 503)
                .ok();
        Set<Confirmed> stored = all.valueStream()
                .map(each -> new Confirmed(
                        each.path("subject").asText(),
                        each.path("version").asInt(),
                        each.path("id").asInt(),
                        each.path("schema").asText()))
                .collect(Collectors.toSet());
        assertThat(confirmed).allMatch(stored::contains);
    }

    private void assertCachedSchemasOutlastTheMajority(BarnabasCluster cluster, RegistryHttp survivor) {
        cluster.brokers().subList(1, 3).forEach(Broker::kill);
        await().until(() -> survivor.get("/config").status() == 503);

        Confirmed cached = confirmed.element();
        assertThat(survivor.get("/schemas/ids/" + cached.id())
                        .ok()
                        .path("schema")
                        .asText())
                .isEqualTo(cached.schema());
    }
}
