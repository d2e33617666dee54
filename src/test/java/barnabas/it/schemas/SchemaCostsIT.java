package barnabas.it.schemas;

import static barnabas.format.AvroTexts.order;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.machine.ProcessUse;
import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.management.schemas.RegistryHttp;
import barnabas.model.InternalTopicNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures the figures of the section "Schemas" in {@code docs/internals/benchmarks.md}, and prints them. */
@Tag("bench")
@Timeout(1500)
class SchemaCostsIT {
    private static final int SUBJECTS = 1000;
    private static final int VERSIONS = 10_000;
    private static final int PAIRS = 9;
    private static final int KILLS = 5;
    private static final int READERS = 4;
    private static final Duration TURN = Duration.ofSeconds(4);

    private record Start(double millis, double residentKb) {}

    /** With {@code -Dbaseline=DISTRIBUTION}, the broker without a registry is that of another build. */
    @Test
    void anUnusedRegistryCostsLittle() throws Exception {
        Path baseline = Path.of(System.getProperty("baseline", BrokerProcess.DISTRIBUTION.toString()));
        List<Double> times = new ArrayList<>();
        List<Double> memories = new ArrayList<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            BrokerProcess enabled = BrokerProcess.create();
            enabled.enableSchemaRegistry();
            Start without = start(BrokerProcess.create().from(baseline));
            Start with = start(enabled);
            times.add(with.millis() / without.millis());
            memories.add(with.residentKb() / without.residentKb());
        }
        System.out.printf(
                "RESULT start=%.3f memory=%.3f of a broker without the registry%n", median(times), median(memories));
        assertThat(List.of(median(times), median(memories))).allMatch(ratio -> ratio <= 1.05);
    }

    private static Start start(BrokerProcess broker) throws Exception {
        try (broker) {
            long began = System.nanoTime();
            broker.start();
            double millis = (System.nanoTime() - began) / 1e6;
            Thread.sleep(2000);
            return new Start(millis, ProcessUse.of(broker.pid()).residentKb());
        }
    }

    @Test
    void readsAreCheapAndAFailoverIsShort() throws Exception {
        try (Cluster cluster = Cluster.barnabas(3, "-Xmx512m", List.of())) {
            cluster.nodes().forEach(node -> cluster.broker(node.id()).enableSchemaRegistry());
            cluster.start();
            RegistryHttp first = new RegistryHttp(cluster.broker(1).schemaRegistry());
            IntStream.range(0, VERSIONS)
                    .parallel()
                    .forEach(
                            at -> first.register("s" + at % SUBJECTS, order(at)).ok());

            double reads = readsBesideHealthChecks(cluster.broker(1));
            List<Double> waits = new ArrayList<>();
            for (int kill = 0; kill < KILLS; kill++) {
                waits.add(longestWaitAtAKill(cluster));
            }

            System.out.printf("RESULT reads by id=%.2f of /alive; longest waits in ms=%s%n", reads, waits);
            assertThat(reads).isGreaterThanOrEqualTo(0.5);
            assertThat(waits).allMatch(millis -> millis <= 2000);
        }
    }

    /** The first pairs fill the cache, and let Java compile. */
    private static double readsBesideHealthChecks(BrokerProcess broker) {
        RegistryHttp registry = new RegistryHttp(broker.schemaRegistry());
        RegistryHttp management = new RegistryHttp(broker.management());
        List<Double> ratios = new ArrayList<>();
        for (int pair = 0; pair < PAIRS + 3; pair++) {
            long checks = requestsInATurn(management, () -> "/alive");
            long reads = requestsInATurn(
                    registry,
                    () -> "/schemas/ids/" + (1 + ThreadLocalRandom.current().nextInt(VERSIONS)));
            System.out.printf("reads/s=%d alive/s=%d%n", reads / TURN.toSeconds(), checks / TURN.toSeconds());
            ratios.add((double) reads / checks);
        }
        return median(ratios.subList(3, ratios.size()));
    }

    private static long requestsInATurn(RegistryHttp http, Supplier<String> path) {
        long endNanos = System.nanoTime() + TURN.toNanos();
        Supplier<Long> reader = () -> {
            long count = 0;
            for (; System.nanoTime() < endNanos; count++) {
                assertThat(http.get(path.get()).status()).isEqualTo(200);
            }
            return count;
        };
        return Stream.generate(() -> CompletableFuture.supplyAsync(reader, task -> new Thread(task).start()))
                .limit(READERS)
                .toList()
                .stream()
                .mapToLong(CompletableFuture::join)
                .sum();
    }

    private static double longestWaitAtAKill(Cluster cluster) throws Exception {
        Node coordinator = cluster.leader(InternalTopicNames.SCHEMAS, 0);
        RegistryHttp survivor =
                new RegistryHttp(cluster.broker(coordinator.id() % 3 + 1).schemaRegistry());
        long endNanos = System.nanoTime() + TURN.toNanos();
        CompletableFuture<Double> longest = CompletableFuture.supplyAsync(() -> {
            double millis = 0;
            while (System.nanoTime() < endNanos) {
                long began = System.nanoTime();
                survivor.register(
                                "during-kill", order(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE)))
                        .ok();
                millis = Math.max(millis, Math.rint((System.nanoTime() - began) / 1e6));
            }
            return millis;
        });
        Thread.sleep(1000);
        coordinator.kill();
        double millis = longest.get();
        coordinator.start();
        cluster.awaitInSync(InternalTopicNames.SCHEMAS, Duration.ofMinutes(1));
        return millis;
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
