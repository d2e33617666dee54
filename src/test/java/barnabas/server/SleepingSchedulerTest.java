package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SleepingSchedulerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long MS = 1_000_000;

    private final ActorSystem system = ActorSystem.create(
            "timers",
            ConfigFactory.parseString("akka.scheduler.implementation = " + SleepingScheduler.class.getName()));
    private final TestKit probe = new TestKit(system);

    @AfterEach
    void stop() {
        TestKit.shutdownActorSystem(system);
    }

    private Cancellable once(long delayMs, String message) {
        return system.scheduler()
                .scheduleOnce(Duration.ofMillis(delayMs), probe.getRef(), message, system.dispatcher(), null);
    }

    @Test
    void aTimerIsNeverEarlyAndACancelledOneNeverEnds() {
        long begun = System.nanoTime();
        Cancellable cancelled = once(2000, "cancelled");
        Cancellable kept = once(35, "kept");
        assertThat(cancelled.cancel()).isTrue();
        probe.expectMsg(PATIENCE, "kept");
        assertThat(System.nanoTime() - begun).isGreaterThan(35 * MS);
        assertThat(kept.cancel()).isFalse();
        assertThat(kept.isCancelled()).isFalse();
        assertThat(cancelled.isCancelled()).isTrue();
        once(2050 - (System.nanoTime() - begun) / MS, "last");
        probe.expectMsg(PATIENCE, "last");
    }

    @Test
    void aTimerRepeatsUntilItIsCancelled() {
        Cancellable timer = system.scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO, Duration.ofMillis(10), probe.getRef(), "tick", system.dispatcher(), null);
        probe.receiveN(3, PATIENCE);
        assertThat(timer.cancel()).isTrue();
        once(100, "quiet");
        probe.fishForMessage(PATIENCE, "the last ticks", "quiet"::equals);
        once(100, "still quiet");
        probe.expectMsg(PATIENCE, "still quiet");
    }

    @Test
    void theEndOfTheSystemEndsEachAskAndRefusesTimers() {
        CompletionStage<Object> asked = Patterns.ask(system.actorOf(Props.empty()), "anybody", Duration.ofHours(1));
        stop();
        assertThat(asked).failsWithin(20, TimeUnit.SECONDS);
        assertThatThrownBy(() -> once(10, "late")).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "1003, 200, 1200",
        "1170, 200, 1400",
        "1003, 500, 1500",
        "1020, 50, 1050",
        "1001, 30, 1030",
        "1001, 1, 1010"
    })
    void aRepeatedTimerEndsOnTheGridOfItsPeriod(long nowMs, long periodMs, long endMs) {
        assertThat(TimerGrid.repeated(nowMs * MS, periodMs * MS)).isEqualTo(endMs * MS);
    }
}
