package barnabas.it.streams.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import akka.actor.ActorSystem;
import barnabas.it.Clients;
import barnabas.it.cluster.Sockets;
import barnabas.it.cluster.history.Verdict;
import barnabas.it.streams.Library;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Runs trials side by side on new topics, and turns what they have found into a test for each case. */
final class Matrix implements AutoCloseable {
    /** Where a broker is killed, a member may be unable to leave its group. The others wait this long for it. */
    static final Duration SHORT_SESSION = Duration.ofSeconds(8);

    /** Enough threads that the blocking work of one case does not hold up the others. */
    private static final String AKKA = """
            akka.actor.default-dispatcher.fork-join-executor { parallelism-min = 48, parallelism-max = 48 }
            akka.kafka.default-dispatcher.thread-pool-executor.fixed-pool-size = 96
            akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            akka.log-dead-letters = off
            akka.loglevel = OFF
            akka.stdout-loglevel = OFF
            """;

    final Topics topics;
    final List<Trial> trials = new ArrayList<>();

    private final List<DynamicTest> tests = new ArrayList<>();
    private final Clients clients;
    final ActorSystem system;

    Matrix(Clients clients, int replicas, List<Case> cases) throws Exception {
        System.out.println("The matrix runs " + cases.size() + " cases with -Dstreams.seed=" + Cases.SEED);
        this.clients = clients;
        topics = new Topics(clients);
        topics.create(replicas);
        system = ActorSystem.create("matrix", ConfigFactory.parseString(AKKA).withFallback(Library.config("")));
        for (Case each : cases) {
            // Selecting a marked case by name shows what Alpakka Kafka does in it.
            Optional<String> fault =
                    AlpakkaFaults.in(each).filter(any -> Library.isAlpakka() && Cases.SELECTED == null);
            if (fault.isPresent()) {
                tests.add(dynamicTest(each.name(), () -> Library.notOnAlpakka(fault.get())));
            } else {
                trials.add(new Trial(each, topics, clients.bootstrap(), system));
            }
        }
    }

    /** Starts all trials, this many at a time. */
    CompletableFuture<Void> start(int sideBySide, Consumer<Trial> run) {
        ExecutorService threads = Executors.newFixedThreadPool(sideBySide);
        CompletableFuture<?>[] runs = trials.stream()
                .map(trial -> CompletableFuture.runAsync(() -> run.accept(trial), threads))
                .toArray(CompletableFuture[]::new);
        threads.shutdown();
        return CompletableFuture.allOf(runs);
    }

    /** Call this when all trials have ended. */
    List<DynamicTest> verdicts() {
        Map<String, List<Topics.Result>> results = topics.results();
        for (Trial trial : trials) {
            String name = trial.of.name();
            List<Checker.Violation> violations = trial.violations(results.getOrDefault(name, List.of()));
            String found = "-Dstreams.seed=" + Cases.SEED + " -Dstreams.cases=" + name;
            if (!violations.isEmpty()) {
                Verdict.printAnomaly(violations + " with " + found);
            }
            tests.add(dynamicTest(
                    name,
                    () -> assertThat(Stream.concat(violations.stream(), trial.problems.stream()))
                            .as(found)
                            .isEmpty()));
        }
        topics.close();
        tests.add(noSocketStaysOpen());
        return tests;
    }

    /** Looks while the actor system runs, because its end would close the sockets. */
    private DynamicTest noSocketStaysOpen() {
        Set<Integer> ports = Stream.of(clients.bootstrap().split(","))
                .map(address -> Integer.valueOf(address.substring(address.indexOf(':') + 1)))
                .collect(Collectors.toSet());
        return dynamicTest("no socket stays open", () -> {
            Library.notOnAlpakka("a stream that ends right after its start never closes its producer");
            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(Sockets.openTo(ports)).as("open sockets").isZero());
        });
    }

    @Override
    public void close() throws Exception {
        topics.close();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
