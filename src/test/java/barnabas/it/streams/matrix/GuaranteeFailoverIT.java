package barnabas.it.streams.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The matrix on three brokers. All programs wait at a record before their end. They go on together, and at that moment
 * a broker is killed. The second half of the input comes after that, so the programs must also fetch from new leaders.
 */
@Tag("cluster")
class GuaranteeFailoverIT {
    private static final Predicate<Entry> FIRST_HALF = entry -> entry.offset() < 4;
    private static final int START_SECONDS_MAX = 15;

    private final Cluster cluster = Cluster.barnabas(
            "transactions.partitions = 3",
            "groups.consumer.session-timeout-min = " + Matrix.SHORT_SESSION.toSeconds() + "s",
            "groups.consumer.session-timeout = " + Matrix.SHORT_SESSION.toSeconds() + "s");
    private Matrix matrix;

    @AfterEach
    void stop() throws Exception {
        try (cluster) {
            if (matrix != null) {
                matrix.close();
            }
        }
    }

    @TestFactory
    List<DynamicTest> programsKeepTheGuaranteeWhileALeaderAndCoordinatorIsKilled() throws Exception {
        matrix = new Matrix(cluster.start().clients(), 3, Cases.withAKilledBroker());
        matrix.topics.fill(Input.SHORT, FIRST_HALF);
        int early = (int) Input.SHORT.entries().stream().filter(FIRST_HALF).count();
        Map<Trial, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();
        matrix.trials.forEach(trial -> waiting.put(trial, new CompletableFuture<>()));
        CompletableFuture<?> goOn = new CompletableFuture<>();

        CompletableFuture<?> ended = matrix.start(Math.max(1, matrix.trials.size()), trial -> {
            int waitsAt = 1 + trial.of.choose("kill", Math.min(early, trial.of.record()));
            trial.run(number -> {
                if (number < waitsAt) {
                    return CompletableFuture.completedFuture(null);
                }
                waiting.get(trial).complete(null);
                return goOn;
            });
        });
        // A program that has failed or lost records on a busy machine never gets there.
        CompletableFuture.allOf(waiting.values().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, START_SECONDS_MAX, TimeUnit.SECONDS)
                .get();
        assertThat(waiting.values()).as("the programs that wait for the kill").anyMatch(CompletableFuture::isDone);
        int victim = leaderAndCoordinator();
        goOn.completeAsync(() -> null);
        cluster.node(victim).kill();
        matrix.topics.fill(Input.SHORT, FIRST_HALF.negate());
        ended.get();

        // Its sockets would count as left open.
        cluster.admin().close();
        return matrix.verdicts();
    }

    /** A broker that leads a partition with records, and a partition of the groups' offsets. */
    private int leaderAndCoordinator() throws Exception {
        List<Integer> coordinators = cluster.describe("__consumer_offsets").partitions().stream()
                .map(partition -> partition.leader().id())
                .toList();
        List<Integer> both = cluster.describe(Input.SHORT.name()).partitions().stream()
                .filter(partition -> Input.SHORT.ends().containsKey(partition.partition()))
                .map(partition -> partition.leader().id())
                .filter(coordinators::contains)
                .toList();
        assertThat(both).as("leaders among the coordinators %s", coordinators).isNotEmpty();
        return both.get(new Random(Cases.SEED).nextInt(both.size()));
    }
}
