package barnabas.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MoveSimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 20);

    @Test
    void aMoveEndsAlthoughItsLearnerHasStalled() {
        playAll(MoveSimulation::stallTheLearner);
    }

    @Test
    void aMoveKeepsALiveReplicaWhileAStayingOneIsDead() {
        playAll(MoveSimulation::killAStayingReplica);
    }

    private static void playAll(LongConsumer play) {
        LongStream.rangeClosed(1, SEEDS)
                .forEach(seed -> assertThatCode(() -> play.accept(seed))
                        .as("seed=%d", seed)
                        .doesNotThrowAnyException());
    }
}
