package barnabas.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class RepetitionsTest {
    private final Repetitions repetitions = new Repetitions();

    @Test
    void causesThatDifferOnlyInNumbersAreTheSame() {
        assertThat(repetitions.admit(refused(0, "connections=10 limit reached")))
                .isTrue();
        assertThat(repetitions.admit(refused(5, "connections=11 limit reached")))
                .isFalse();
        assertThat(repetitions.admit(refused(6, "it is too large"))).isTrue();
    }

    @Test
    void anEventWithoutRepetitionsIsNotReportedAgain() {
        repetitions.admit(refused(0, "once"));
        repetitions.admit(refused(0, "twice"));
        repetitions.admit(refused(0, "twice"));

        assertThat(repetitions.takeSummaries(Repetitions.WINDOW_MS - 1)).isEmpty();
        assertThat(repetitions.takeSummaries(Repetitions.WINDOW_MS))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.cause()).isEqualTo("twice");
                    assertThat(event.details()).containsEntry("times", "1");
                    assertThat(event.tookMs()).isEqualTo(Repetitions.WINDOW_MS);
                });
        assertThat(repetitions.admit(refused(Repetitions.WINDOW_MS, "twice"))).isTrue();
    }

    @Test
    void tooManyDifferentCausesAreCountedTogether() {
        for (int i = 0; i < Repetitions.KEYS_MAX; i++) {
            assertThat(repetitions.admit(refused(0, "z" + "x".repeat(i % 100) + "y".repeat(i / 100))))
                    .isTrue();
        }
        assertThat(repetitions.admit(refused(0, "one more"))).isTrue();
        assertThat(repetitions.admit(refused(0, "and another"))).isFalse();
    }

    @Test
    void failedLoginsOfDifferentAddressesAreCountedSeparately() throws Exception {
        for (String address : new String[] {"192.0.2.1", "192.0.2.2"}) {
            Event event = FailedLogin.event("kafka", InetAddress.getByName(address), "wrong password");
            assertThat(repetitions.admit(event)).isTrue();
            assertThat(repetitions.admit(event)).isFalse();
        }
    }

    @Test
    void failedLoginsOfDifferentBrokersAreCountedSeparately() {
        for (int broker : new int[] {6, 3, 31, 32}) {
            Event event = FailedLogin.event(
                    "replication",
                    InetAddress.getLoopbackAddress(),
                    "its certificate is not that of broker-id=" + broker);
            assertThat(repetitions.admit(event)).as(event.cause()).isTrue();
            assertThat(repetitions.admit(event)).isFalse();
        }
    }

    private static Event refused(long timeMs, String cause) {
        return Event.of(EventKind.REQUEST_REFUSED, timeMs, cause);
    }

    @Test
    void denialsOfOtherPrincipalsOrResourcesAreCountedSeparately() {
        for (String cause : new String[] {
            "User:app1 was refused READ on TOPIC 'orders-1'",
            "User:app2 was refused READ on TOPIC 'orders-1'",
            "User:app2 was refused READ on TOPIC 'orders-2'"
        }) {
            Event event = Event.of(EventKind.ACCESS_DENIED, 0, cause);
            assertThat(repetitions.admit(event)).as(cause).isTrue();
            assertThat(repetitions.admit(event)).isFalse();
        }
    }
}
