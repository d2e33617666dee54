package barnabas.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RunsNextMailboxTest {
    private static final ActorTestKit KIT =
            ActorTestKit.create(ConfigFactory.parseString("""
                    akka.actor.default-dispatcher {
                      executor = "barnabas.sockets.WorkerPoolConfigurator"
                      thread-pool-executor.fixed-pool-size = 1
                    }
                    akka.actor.testkit.typed.single-expect-default = 20s
                    """).withFallback(ConfigFactory.load()));

    private static final Props RUNS_NEXT = MailboxSelector.fromConfig(RunsNextMailbox.ID);

    private final TestProbe<String> ran = KIT.createTestProbe();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    /** An actor that runs its messages. It has started, and waits. */
    private ActorRef<Runnable> actor(Props props) {
        ActorRef<Runnable> actor = KIT.spawn(
                Behaviors.receiveMessage(task -> {
                    task.run();
                    return Behaviors.same();
                }),
                props);
        actor.tell(report("started"));
        ran.expectMessage("started");
        return actor;
    }

    private Runnable report(String text) {
        return () -> ran.ref().tell(text);
    }

    @Test
    void oneSuchActorPassesThoseThatWait() {
        ActorRef<Runnable> plain = actor(Props.empty());
        ActorRef<Runnable> first = actor(RUNS_NEXT);
        ActorRef<Runnable> second = actor(RUNS_NEXT);
        actor(Props.empty()).tell(() -> {
            plain.tell(report("plain"));
            first.tell(report("first"));
            second.tell(report("second"));
        });
        assertThat(ran.receiveSeveralMessages(3)).containsExactly("first", "plain", "second");
    }

    @Test
    void twoThatWakeEachOtherStarveNobody() {
        ActorRef<Runnable> plain = actor(Props.empty());
        ActorRef<Runnable> one = actor(RUNS_NEXT);
        ActorRef<Runnable> other = actor(RUNS_NEXT);
        AtomicBoolean goesOn = new AtomicBoolean(true);
        one.tell(() -> {
            plain.tell(() -> goesOn.set(false));
            rally(other, one, goesOn);
        });
        ran.expectMessage("ended");
    }

    private void rally(ActorRef<Runnable> to, ActorRef<Runnable> from, AtomicBoolean goesOn) {
        to.tell(goesOn.get() ? () -> rally(from, to, goesOn) : report("ended"));
    }
}
