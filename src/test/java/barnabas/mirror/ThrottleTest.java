package barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThrottleTest {
    private final Throttle throttle = new Throttle();

    @Test
    void aLargeResponseIsPaidForAfterwards() {
        throttle.advance(1000, 0);
        throttle.advance(1000, 60_000);
        assertThat(throttle.nextResponseMax()).isEqualTo(500);

        throttle.onFetched(2500);

        throttle.advance(1000, 62_000);
        assertThat(throttle.nextResponseMax()).isZero();
        throttle.advance(1000, 62_200);
        assertThat(throttle.nextResponseMax()).isEqualTo(200);
    }

    @Test
    void whatWasFetchedWithoutALimitIsNoDebt() {
        throttle.onFetched(1 << 30);
        assertThat(throttle.nextResponseMax()).isEqualTo(Integer.MAX_VALUE);

        throttle.advance(1000, 0);
        throttle.advance(1000, 100);

        assertThat(throttle.nextResponseMax()).isEqualTo(100);
    }
}
