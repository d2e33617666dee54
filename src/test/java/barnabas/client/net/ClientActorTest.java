package barnabas.client.net;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.ActorSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientActorTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ActorSystem system = ActorSystem.create("client-actor");
    private final ClientActor actor = new ClientActor(ClientRuntime.of(system));
    private final List<String> events = new ArrayList<>();
    private final CompletableFuture<Failure> stopped = new CompletableFuture<>();

    @BeforeEach
    void start() {
        actor.start(new ClientActor.Client() {
            @Override
            public void onStarted() {}

            @Override
            public CompletionStage<Done> drain() {
                events.add("drained");
                return CompletableFuture.completedFuture(Done.getInstance());
            }

            @Override
            public void onStopped(Failure failure) {
                stopped.complete(failure);
            }
        });
    }

    @AfterEach
    void terminate() {
        system.terminate();
        assertThat(system.getWhenTerminated()).succeedsWithin(TIMEOUT);
    }

    @Test
    void aTaskThatTheActorGivesItselfDoesNotOvertakeAnOlderOne() {
        var running = new CompletableFuture<Done>();
        var queued = new CompletableFuture<Done>();
        actor.execute(() -> {
            running.complete(Done.getInstance());
            queued.join();
            actor.execute(() -> events.add("newer"));
            actor.execute(actor::stop);
        });
        assertThat(running).succeedsWithin(TIMEOUT);

        actor.execute(() -> events.add("older"));
        queued.complete(Done.getInstance());

        assertThat(stopped).succeedsWithin(TIMEOUT).isNull();
        assertThat(events).containsExactly("older", "newer");
    }

    @Test
    void theClientLearnsOfATaskThatHasThrown() {
        var bug = new IllegalStateException("expected by the test");

        actor.execute(() -> {
            throw bug;
        });

        assertThat(stopped).succeedsWithin(TIMEOUT).extracting(Failure::cause).isSameAs(bug);
    }

    @Test
    void theClientDrainsTwiceBeforeTheSystemEnds() {
        system.terminate();

        assertThat(stopped)
                .succeedsWithin(TIMEOUT)
                .extracting(Failure::message)
                .isEqualTo("the actor system has terminated");
        assertThat(events).containsExactly("drained", "drained");
    }
}
