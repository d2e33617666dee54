package barnabas.management.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.NotUsed;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.stream.KillSwitches;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamSlotsTest {
    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final StreamSlots places = new StreamSlots(1, kit.system());

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private Optional<Source<Integer, NotUsed>> hold() {
        return places.tryReserve(() -> Source.<Integer>maybe().mapMaterializedValue(never -> NotUsed.getInstance()));
    }

    private void awaitAPlace() {
        Awaitility.await("a place is free").until(() -> hold().isPresent());
    }

    @Test
    void aStreamOccupiesAPlaceFromItsRequestToItsEnd() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        Source<Integer, NotUsed> told = places.<Integer>tryReserve(() -> {
                    begun.countDown();
                    return Source.<Integer>maybe().mapMaterializedValue(never -> NotUsed.getInstance());
                })
                .orElseThrow();
        assertThat(hold()).isEmpty();

        UniqueKillSwitch client = told.viaMat(KillSwitches.single(), Keep.right())
                .to(Sink.ignore())
                .run(kit.system());
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
        time.timePasses(StreamSlots.BEGINS_WITHIN.multipliedBy(2));
        assertThat(hold()).isEmpty();

        client.shutdown();
        awaitAPlace();
    }

    @Test
    void aPlaceIsReleasedIfItsStreamNeverBegins() {
        hold();
        time.timePasses(StreamSlots.BEGINS_WITHIN.minus(Duration.ofMillis(1)));
        assertThat(hold()).isEmpty();

        time.timePasses(Duration.ofMillis(1));
        assertThat(hold()).isPresent();
    }

    @Test
    void aStreamThatBeginsTooLateFailsAndOccupiesNoPlace() {
        Source<Integer, NotUsed> late = hold().orElseThrow();
        time.timePasses(StreamSlots.BEGINS_WITHIN);

        assertThat(late.toMat(Sink.head(), Keep.right()).run(kit.system()).toCompletableFuture())
                .failsWithin(10, TimeUnit.SECONDS)
                .withThrowableThat()
                .withMessageContaining("did not begin within");
        assertThat(hold()).isPresent();
        assertThat(hold()).isEmpty();
    }

    @Test
    void aStreamThatCannotBeCreatedReleasesItsPlace() {
        Source<Integer, NotUsed> broken = places.<Integer>tryReserve(() -> {
                    throw new IllegalArgumentException("no such thing");
                })
                .orElseThrow();

        assertThat(broken.toMat(Sink.head(), Keep.right()).run(kit.system()).toCompletableFuture())
                .failsWithin(10, TimeUnit.SECONDS);
        awaitAPlace();
    }
}
