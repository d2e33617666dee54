package barnabas.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.BalanceDecider;
import barnabas.balance.Move;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans for 1,000 brokers with a million replicas, and one new broker. */
@Tag("bench")
class LargePlanTest {
    private static final int BROKERS = 1_000;
    private static final int RACKS = 3;
    private static final int TOPICS = 3_334;
    private static final int PARTITIONS = 100;
    private static final int PLANS = 5;

    private final Random random = new Random(1);
    private final ModelCluster cluster = new ModelCluster();

    @Test
    void aPlanFillsTheNewBrokerWithinTenSeconds() {
        build();
        BrokerId added = cluster.addBroker("rack-1", 4000 * ModelCluster.GIB);
        BalanceDecider decider = new BalanceDecider(ModelController.SETTINGS, Map.of(), 0);
        decider.addUsage(cluster.reports(), cluster.image, 0);
        double share = 3.0 * TOPICS * PARTITIONS / cluster.brokers.size();

        for (int i = 0; i < PLANS; i++) {
            long begun = System.nanoTime();
            List<Move> moves = decider.decide(cluster.observe(), 0).plan().moves();
            Duration took = Duration.ofNanos(System.nanoTime() - begun);

            List<Move> copies =
                    moves.stream().filter(move -> move.added() != null).toList();
            System.out.printf(
                    Locale.ROOT,
                    "plan ms=%d moves=%d copies=%d to-share=%.2f%n",
                    took.toMillis(),
                    moves.size(),
                    copies.size(),
                    copies.size() / share);
            assertThat(took).isLessThan(Duration.ofSeconds(10));
            assertThat(copies).filteredOn(move -> added.equals(move.added())).hasSizeGreaterThan((int) (0.85 * share));
            assertThat(copies).hasSizeLessThan((int) (1.2 * share));
        }
    }

    /** Each rack's brokers take turns, so the counts are even. Which brokers share partitions is random. */
    private void build() {
        List<List<BrokerId>> racks =
                Stream.<List<BrokerId>>generate(ArrayList::new).limit(RACKS).toList();
        for (int i = 0; i < BROKERS; i++) {
            racks.get(i % RACKS).add(cluster.addBroker("rack-" + i % RACKS, 4000 * ModelCluster.GIB));
        }
        List<Iterator<BrokerId>> turns = racks.stream()
                .map(rack -> Stream.generate(() -> shuffled(rack))
                        .flatMap(List::stream)
                        .iterator())
                .toList();
        for (int topic = 0; topic < TOPICS; topic++) {
            List<List<BrokerId>> replicas = Stream.generate(
                            () -> shuffled(turns.stream().map(Iterator::next).toList()))
                    .limit(PARTITIONS)
                    .toList();
            cluster.addTopic("topic-" + topic, replicas, partition ->
                    (long) (Math.pow(random.nextDouble(), 4) * 5 * ModelCluster.GIB));
        }
        cluster.set("mode", "on");
    }

    private List<BrokerId> shuffled(List<BrokerId> brokers) {
        List<BrokerId> copy = new ArrayList<>(brokers);
        Collections.shuffle(copy, random);
        return copy;
    }
}
