package barnabas.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogThrottleTest {
    private final LogThrottle<String> throttle = new LogThrottle<>(1_000, 2);

    @Test
    void aKeyIsAdmittedAgainAfterTheQuietTime() {
        assertThat(throttle.tryAdmit("a", 0)).isTrue();
        assertThat(throttle.tryAdmit("a", 999)).isFalse();
        assertThat(throttle.tryAdmit("b", 999)).isTrue();
        assertThat(throttle.tryAdmit("a", 1_000)).isTrue();
    }

    @Test
    void theKeyWithTheOldestLineIsForgottenFirst() {
        throttle.tryAdmit("a", 0);
        throttle.tryAdmit("b", 500);
        throttle.tryAdmit("a", 1_000);
        throttle.tryAdmit("c", 1_000);

        assertThat(throttle.tryAdmit("a", 1_001)).isFalse();
        assertThat(throttle.tryAdmit("b", 1_001)).isTrue();
    }
}
