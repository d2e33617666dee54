package barnabas.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrainProgressTest {
    @Test
    void theTimeLeftFollowsFromTheRateSoFar() {
        DrainProgress progress = new DrainProgress(400 << 20, 1_000);

        assertThat(progress.describe(8, 400 << 20, 2_000)).isEqualTo("8 replicas left, 0 B of 400 MiB copied");
        assertThat(progress.describe(8, 399 << 20, 3_000)).doesNotContain("about");
        assertThat(progress.describe(6, 300 << 20, 11_000))
                .isEqualTo("6 replicas left, 100 MiB of 400 MiB copied, about 30 s");
    }
}
