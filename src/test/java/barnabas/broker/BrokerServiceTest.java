package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.metadata.Clusters;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class BrokerServiceTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final int LEVEL = 2;

    private record Ask(ActorRef<Name> replyTo) implements BrokerService.Message {}

    private record Name(String name) implements BrokerService.Message {}

    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final Map<BrokerId, Integer> levels = new HashMap<>(Map.of(ONE, LEVEL, TWO, LEVEL));
    private final Map<BrokerId, ActorRef<?>> responders =
            new HashMap<>(Map.of(ONE, responder("one"), TWO, responder("two")));
    private final BrokerService<Ask> service = new BrokerService<>(
            new ClusterView(
                    ONE,
                    Clusters.newCache(),
                    leaders,
                    broker -> OptionalInt.of(levels.get(broker)),
                    (broker, name) -> responders.get(broker),
                    KIT.scheduler()),
            "names",
            LEVEL,
            Duration.ofMinutes(1));

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static ActorRef<Ask> responder(String name) {
        return KIT.spawn(Behaviors.<Ask>receiveMessage(ask -> {
            ask.replyTo().tell(new Name(name));
            return Behaviors.same();
        }));
    }

    private Answers<Name> askBoth() {
        return service.askAll(List.of(ONE, TWO), Ask::new).toCompletableFuture().join();
    }

    @Test
    void eachBrokerAnswersForItself() {
        assertThat(askBoth().received()).isEqualTo(Map.of(ONE, new Name("one"), TWO, new Name("two")));
    }

    @Test
    void anOfflineBrokerIsSilentWithoutBeingAsked() {
        leaders.offline(2);

        assertThat(askBoth().silent()).containsExactly(TWO);
    }

    @Test
    void aBrokerOfAnOlderVersionIsNotAsked() {
        levels.put(TWO, LEVEL - 1);

        assertThat(service.isAvailableOn(TWO)).isFalse();
        assertThat(askBoth().silent()).containsExactly(TWO);
    }

    @Test
    void aRequestToABrokerThatIsNoMemberFailsAtOnce() {
        responders.remove(TWO);

        assertThat(service.ask(TWO, Ask::new)).isCompletedExceptionally();
    }

    @Test
    void aRequestWithoutAnAnswerFailsAfterTheTimeout() {
        responders.put(TWO, KIT.spawn(Behaviors.ignore()));

        assertThatThrownBy(service.withTimeout(Duration.ofMillis(10)).ask(TWO, Ask::new)::join)
                .hasCauseInstanceOf(TimeoutException.class);
    }
}
