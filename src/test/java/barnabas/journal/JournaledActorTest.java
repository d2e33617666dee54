package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.EventSeq;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the journal as an application does: with an event-sourced actor that counts and takes snapshots. */
class JournaledActorTest {
    private record Add(long amount, ActorRef<Long> replyTo) {}

    private static class Counter extends EventSourcedBehavior<Add, Long, Long> {
        Counter(String name) {
            super(PersistenceId.of("Counter", name));
        }

        @Override
        public Long emptyState() {
            return 0L;
        }

        @Override
        public CommandHandler<Add, Long, Long> commandHandler() {
            return newCommandHandlerBuilder()
                    .forAnyState()
                    .onAnyCommand((state, add) -> add.amount() == 0
                            ? Effect().none().thenReply(add.replyTo(), unchanged -> unchanged)
                            : Effect().persist(List.of(add.amount(), 1L)).thenReply(add.replyTo(), sum -> sum));
        }

        @Override
        public EventHandler<Long, Long> eventHandler() {
            return newEventHandlerBuilder().forAnyState().onAnyEvent(Long::sum);
        }

        @Override
        public RetentionCriteria retentionCriteria() {
            return RetentionCriteria.snapshotEvery(10, 2).withDeleteEventsOnSnapshot();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"acked", "os"})
    void anActorRecoversAfterARestartWithAndWithoutSnapshots(String flush, @TempDir Path dir) throws Exception {
        inASystem(dir, flush, kit -> {
            TestProbe<Long> probe = kit.createTestProbe(Long.class);
            ActorRef<Add> few = kit.spawn(new Counter("few"));
            few.tell(new Add(5, probe.ref()));
            probe.expectMessage(6L);
            ActorRef<Add> many = kit.spawn(new Counter("many"));
            for (long i = 1; i <= 50; i++) {
                many.tell(new Add(1, probe.ref()));
                probe.expectMessage(2 * i);
            }
        });
        inASystem(dir, flush, kit -> {
            TestProbe<Long> probe = kit.createTestProbe(Long.class);
            kit.spawn(new Counter("few")).tell(new Add(0, probe.ref()));
            probe.expectMessage(6L);
            ActorRef<Add> many = kit.spawn(new Counter("many"));
            many.tell(new Add(0, probe.ref()));
            probe.expectMessage(100L);
            many.tell(new Add(1, probe.ref()));
            probe.expectMessage(102L);
        });
        try (Stream<Path> actors = Files.list(dir.resolve("snapshots"))) {
            assertThat(actors).hasSize(1);
        }
    }

    /** Has tags, and stores its events as texts. */
    private static final class TaggedCounter extends Counter {
        TaggedCounter() {
            super("tagged");
        }

        @Override
        public Set<String> tagsFor(Long event) {
            return Set.of("counted");
        }

        @Override
        public EventAdapter<Long, String> eventAdapter() {
            return new EventAdapter<>() {
                @Override
                public String toJournal(Long event) {
                    return event.toString();
                }

                @Override
                public String manifest(Long event) {
                    return "v1";
                }

                @Override
                public EventSeq<Long> fromJournal(String stored, String manifest) {
                    return manifest.equals("v1") ? EventSeq.single(Long.valueOf(stored)) : EventSeq.empty();
                }
            };
        }
    }

    @Test
    void anActorWithTagsAndAnAdapterRecovers(@TempDir Path dir) throws Exception {
        for (long rounds : List.of(1L, 2L)) {
            inASystem(dir, "os", kit -> {
                TestProbe<Long> probe = kit.createTestProbe(Long.class);
                ActorRef<Add> counter = kit.spawn(new TaggedCounter());
                for (long i = 1; i <= 22; i++) {
                    counter.tell(new Add(1, probe.ref()));
                    probe.expectMessage(44 * (rounds - 1) + 2 * i);
                }
            });
        }
        try (Stream<Path> files = Files.walk(dir.resolve("events"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".log")))
                    .anySatisfy(log ->
                            assertThat(log).content(StandardCharsets.ISO_8859_1).contains("counted"));
        }
    }

    private static void inASystem(Path dir, String flush, Consumer<ActorTestKit> story) {
        ActorTestKit kit =
                ActorTestKit.create("user", JournalDriver.config(dir, flush).withFallback(ConfigFactory.load()));
        try {
            story.accept(kit);
        } finally {
            kit.shutdownTestKit();
        }
    }
}
