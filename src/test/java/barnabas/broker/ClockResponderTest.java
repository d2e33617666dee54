package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import barnabas.events.Events;
import barnabas.model.BrokerId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ClockResponderTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);

    private final Map<BrokerId, ActorRef<ClockResponder.Command>> responders = new HashMap<>();

    private static long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private ClockWatch start(BrokerId self, long wrongMs, BrokerId... others) {
        ClockWatch watch =
                new ClockWatch(() -> Instant.now().plusMillis(wrongMs), ClockResponderTest::steadyMs, Events.NONE);
        responders.put(
                self,
                KIT.spawn(ClockResponder.create(
                        new ClockResponder.Parts(self, watch, () -> Optional.of(Set.of(others)), responders::get))));
        return watch;
    }

    @Test
    void aBrokerAsksTheOthersForTheirTimeWhenItStarts() {
        start(TWO, 0);
        ClockWatch wrong = start(ONE, 7_200_000, TWO);

        Awaitility.await("the other broker has reported its time")
                .until(() -> wrong.checkForDoubt().isPresent());
        assertThat(wrong.checkForDoubt().get()).contains("2 hours ahead of that of broker 2");
    }

    @Test
    void aBrokerWithoutOthersTrustsItsClockAtOnce() {
        ClockWatch alone = start(ONE, 7_200_000);

        Awaitility.await("the broker knows that there is no other")
                .atMost(ClockWatch.FIRST_ANSWER_MAX.dividedBy(2))
                .until(() -> alone.trustedMillis().isPresent());
    }

    @Test
    void anAnswerReturnsTheTimeOfTheRequest() {
        start(TWO, 0);
        TestProbe<ClockResponder.Report> asker = KIT.createTestProbe();

        responders.get(TWO).tell(new ClockResponder.Ask(17, asker.getRef()));

        ClockResponder.Report report = asker.receiveMessage();
        assertThat(report.broker()).isEqualTo(2);
        assertThat(report.askedMs()).isEqualTo(17);
        assertThat(report.timeMs()).isCloseTo(System.currentTimeMillis(), within(60_000L));
    }
}
