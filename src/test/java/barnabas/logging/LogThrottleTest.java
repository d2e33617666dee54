package barnabas.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogThrottleTest {
    private final LogThrottle<String> throttle = new LogThrottle<>(1_000, 2);

    @Test
    void aKeyIsAdmittedAgainAfterTheQuietTime() {
        assertThat(throttle.admits("a", 0)).isTrue();
        assertThat(throttle.admits("a", 999)).isFalse();
        assertThat(throttle.admits("b", 999)).isTrue();
        assertThat(throttle.admits("a", 1_000)).isTrue();
    }

    @Test
    void theKeyWithTheOldestLineIsForgottenFirst() {
        throttle.admits("a", 0);
        throttle.admits("b", 500);
        throttle.admits("a", 1_000);
        throttle.admits("c", 1_000);

        assertThat(throttle.admits("a", 1_001)).isFalse();
        assertThat(throttle.admits("b", 1_001)).isTrue();
    }
}
