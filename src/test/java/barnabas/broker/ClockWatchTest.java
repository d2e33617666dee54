package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockWatchTest {
    private static final long TEN_YEARS = Duration.ofDays(3650).toMillis();
    private static final long START = 1_800_000_000_000L;

    private final List<Event> happened = new ArrayList<>();
    private long steadyMs = 5_000;
    /** How far this broker's wall clock is ahead of the right time. */
    private long wrongMs;

    private final ClockWatch watch = new ClockWatch(() -> Instant.ofEpochMilli(now()), () -> steadyMs, happened::add);

    private long now() {
        return START + steadyMs + wrongMs;
    }

    /** Another broker reports its time. */
    private void told(int broker, long itsWrongMs) {
        watch.onReportedTime(new BrokerId(broker), START + steadyMs + itsWrongMs, steadyMs);
    }

    private void pass(Duration time) {
        steadyMs += time.toMillis();
    }

    private boolean isTrusted() {
        return watch.trustedMillis().isPresent();
    }

    private List<EventKind> kinds() {
        return happened.stream().map(Event::kind).toList();
    }

    @Test
    void aSingleBrokerTrustsItsClock() {
        watch.markAlone();

        assertThat(watch.trustedMillis()).hasValue(now());
        assertThat(happened).isEmpty();
    }

    @Test
    void afterAJumpASingleBrokerTrustsItsClockWhenItHasJumpedBack() {
        watch.markAlone();
        assertThat(isTrusted()).isTrue();

        wrongMs = TEN_YEARS;
        assertThat(isTrusted()).isFalse();
        pass(Duration.ofSeconds(3));
        assertThat(watch.checkForDoubt())
                .hasValueSatisfying(reason -> assertThat(reason).contains("3650 days ahead of"));

        wrongMs = 0;
        assertThat(isTrusted()).isTrue();
        assertThat(kinds()).containsExactly(EventKind.CLOCK_DOUBTED, EventKind.CLOCK_TRUSTED);
        assertThat(happened.get(1).tookMs()).isEqualTo(3_000);
    }

    @Test
    void theEventOfAJumpHasTheTimeByTheOldClock() {
        watch.markAlone();
        isTrusted();
        long right = now();

        wrongMs = TEN_YEARS;
        isTrusted();

        assertThat(happened.get(0).timeMs()).isEqualTo(right);
    }

    /** Otherwise, correcting a clock would stop retention for ever. */
    @Test
    void aClockThatKeepsItsNewTimeForAnHourIsTrustedAgain() {
        watch.markAlone();
        isTrusted();
        wrongMs = TEN_YEARS;
        isTrusted();

        pass(ClockWatch.SETTLED_AFTER.minusSeconds(1));
        assertThat(isTrusted()).isFalse();
        pass(Duration.ofSeconds(1));
        assertThat(isTrusted()).isTrue();
    }

    @Test
    void anotherJumpStartsTheHourAgain() {
        watch.markAlone();
        isTrusted();
        wrongMs = TEN_YEARS;
        isTrusted();
        pass(ClockWatch.SETTLED_AFTER.minusSeconds(1));
        wrongMs = TEN_YEARS / 2;
        isTrusted();

        pass(Duration.ofMinutes(30));
        assertThat(isTrusted()).isFalse();
    }

    @Test
    void aCorrectionByLessThanAMinuteCausesNoDoubt() {
        watch.markAlone();
        isTrusted();

        wrongMs = -59_000;
        assertThat(isTrusted()).isTrue();
    }

    @Test
    void aBrokerWaitsForTheFirstAnswerButNotForEver() {
        assertThat(isTrusted()).as("no broker has reported its time").isFalse();
        assertThat(watch.checkForDoubt()).isEmpty();

        pass(ClockWatch.FIRST_ANSWER_MAX);
        assertThat(isTrusted()).as("brokers of an older release never answer").isTrue();
        assertThat(happened).isEmpty();
    }

    @Test
    void aClockThatWasWrongFromTheStartIsInDoubtWhileTheMajorityDisagrees() {
        wrongMs = TEN_YEARS;
        for (int minute = 0; minute < 120; minute++) {
            told(2, 0);
            told(3, 0);
            assertThat(isTrusted()).isFalse();
            pass(Duration.ofMinutes(1));
        }
        assertThat(watch.checkForDoubt())
                .hasValueSatisfying(reason -> assertThat(reason).contains("broker 2", "broker 3"));

        wrongMs = 0;
        assertThat(isTrusted()).isTrue();
    }

    @Test
    void theMajorityTrustsItsClocksWhileAnotherIsWrong() {
        told(2, TEN_YEARS);
        told(3, 20_000);

        assertThat(isTrusted()).isTrue();
    }

    @Test
    void ifTwoBrokersDisagreeNeitherTrustsItsClock() {
        told(2, -TEN_YEARS);

        assertThat(isTrusted()).isFalse();
    }

    @Test
    void clocksThatJumpTogetherAreInDoubt() {
        told(2, 0);
        told(3, 0);
        assertThat(isTrusted()).isTrue();

        wrongMs = TEN_YEARS;
        told(2, TEN_YEARS);
        told(3, TEN_YEARS);
        assertThat(isTrusted()).isFalse();
    }

    @Test
    void oldReportsOfOtherBrokersDoNotCount() {
        told(2, TEN_YEARS);
        assertThat(isTrusted()).isFalse();

        pass(ClockWatch.REPORT_AGE_MAX.plusMillis(1));
        assertThat(isTrusted()).isTrue();
    }

    @Test
    void aSlowAnswerProvesNoDisagreement() {
        long askedMs = steadyMs;
        pass(Duration.ofMinutes(5));
        // The broker answered at once, and the answer was under way for five minutes.
        watch.onReportedTime(new BrokerId(2), START + askedMs, askedMs);

        assertThat(isTrusted()).isTrue();
    }
}
