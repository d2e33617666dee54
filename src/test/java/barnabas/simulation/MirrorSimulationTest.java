package barnabas.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.RuleBook;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules Y1 to Y6 and Y17 under faults. */
class MirrorSimulationTest {
    private static final int SEEDS = 600;
    private static final int SEEDS_IN_SOAK = 30_000;

    @Test
    void eachRecordKeepsItsOffsetAndAPromotedPartitionServesProducers() {
        Long single = Long.getLong("simulation.seed");
        if (single != null) {
            play(single);
        } else {
            playAll(SEEDS);
        }
    }

    @Test
    @Tag("soak")
    void rareSequencesOfFaultsBreakNoRule() {
        assertThat(playAll(SEEDS_IN_SOAK)).containsKey(MirrorSimulation.Ending.TAIL_WAITS);
    }

    private static Map<MirrorSimulation.Ending, Long> playAll(int seeds) {
        List<MirrorSimulation.Result> results = LongStream.rangeClosed(1, seeds)
                .parallel()
                .mapToObj(MirrorSimulationTest::play)
                .toList();
        Map<MirrorSimulation.Ending, Long> endings =
                results.stream().collect(Collectors.groupingBy(MirrorSimulation.Result::ending, Collectors.counting()));
        System.out.println("mirror seeds=" + seeds + " endings=" + endings);
        assertThat(results.stream()
                        .mapToLong(MirrorSimulation.Result::copiedOffsets)
                        .sum())
                .isGreaterThan(10L * seeds);
        assertThat(results.stream().mapToLong(MirrorSimulation.Result::acked).sum())
                .isGreaterThan(5L * seeds);
        assertThat(results.stream().filter(result -> result.eras() > 3).count())
                .as("seeds that change the voters more than once")
                .isGreaterThan(seeds / 20);
        return endings;
    }

    private static MirrorSimulation.Result play(long seed) {
        MirrorSimulation simulation = new MirrorSimulation(seed, null, RuleBook.real());
        try {
            return simulation.run();
        } catch (AssertionError | RuntimeException failure) {
            List<String> story = simulation.story();
            story.subList(Math.max(0, story.size() - 40), story.size()).forEach(System.out::println);
            throw new AssertionError(
                    "seed=" + seed
                            + " fails. Repeat it with: mvn -o test -Dtest=MirrorSimulationTest -Dsimulation.seed="
                            + seed,
                    failure);
        }
    }
}
