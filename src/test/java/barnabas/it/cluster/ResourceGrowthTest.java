package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResourceGrowthTest {
    @Test
    void aSteadyRiseIsALeak() {
        assertThat(growing(100, 102, 104, 106, 108, 110, 112, 114, 116, 118, 120, 122))
                .containsExactly("threads from 110 to 118");
    }

    @Test
    void theWarmUpAndOnePeakAreNoLeak() {
        assertThat(growing(10, 50, 90, 100, 101, 100, 99, 100, 102, 100, 101, 300))
                .isEmpty();
    }

    @Test
    void tooFewSamplesProveNothing() {
        assertThatThrownBy(() -> growing(100, 100)).hasMessageContaining("samples of threads");
    }

    private static List<String> growing(long... threads) {
        ResourceGrowth growth = new ResourceGrowth();
        LongStream.of(threads).forEach(count -> growth.add("threads", count));
        return growth.growing();
    }
}
