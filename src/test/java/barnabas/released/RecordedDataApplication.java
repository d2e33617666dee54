package barnabas.released;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import barnabas.released.RecordedDataNotebook.Entry;
import barnabas.released.RecordedDataNotebook.Told;
import barnabas.released.RecordedDataNotebook.Write;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * An ordinary Akka application with persistent actors, which keeps its events in {@code barnabas.journal} and its
 * snapshots in {@code barnabas.snapshot-store}. The recorder runs it with a release's jars, {@link
 * RecordedDataJournalTest} with today's classes.
 */
public final class RecordedDataApplication implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ActorSystem<Void> system;
    private final CompletableFuture<Told> failed = new CompletableFuture<>();
    private final CompletableFuture<Done> oldSnapshotsDeleted = new CompletableFuture<>();
    private final Map<String, ActorRef<Write>> notebooks = new LinkedHashMap<>();

    /** Starts it, or starts it again, with its data below that folder. */
    RecordedDataApplication(Path dir) {
        String config = """
                barnabas { journal.dir = "%s", snapshot-store.dir = "%s" }
                akka {
                  persistence { journal.plugin = "barnabas.journal", snapshot-store.plugin = "barnabas.snapshot-store" }
                  actor.serialization-bindings { "barnabas.released.RecordedDataNotebook$Stored" = jackson-cbor }
                  loglevel = WARNING
                }
                """.formatted(dir.resolve("journal"), dir.resolve("snapshots"));
        system = ActorSystem.create(
                Behaviors.empty(),
                "application",
                ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
        start("plain");
        start("adapted");
        start("snapshots");
        start("näme with / and %");
        start("long ".repeat(60));
        open("replicated", RecordedDataReplica.create("replicated"));
    }

    private void start(String name) {
        PersistenceId id = PersistenceId.of("Notebook", name);
        open(name, RecordedDataNotebook.create(id, oldSnapshotsDeleted));
    }

    private void open(String name, Behavior<Write> notebook) {
        notebooks.put(name, system.systemActorOf(watched(notebook), "notebook-" + notebooks.size(), Props.empty()));
    }

    /** If an actor cannot recover, requests to it fail with the reason. */
    private Behavior<Write> watched(Behavior<Write> notebook) {
        return Behaviors.setup(context -> {
            ActorRef<Write> child = context.spawn(notebook, "notebook");
            context.watch(child);
            return Behaviors.receive(Write.class)
                    .onMessage(Write.class, write -> {
                        child.tell(write);
                        return Behaviors.same();
                    })
                    .onSignal(ChildFailed.class, died -> {
                        failed.completeExceptionally(died.cause());
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    /** Lets an actor persist events together, perhaps none, and returns everything that it knows. */
    private Told write(String name, Object... events) throws Exception {
        return AskPattern.<Write, Told>ask(
                        notebooks.get(name),
                        replyTo -> new Write(List.of(events), replyTo),
                        TIMEOUT,
                        system.scheduler())
                .toCompletableFuture()
                .applyToEither(failed, told -> told)
                .get();
    }

    private void fill() throws Exception {
        for (String name : notebooks.keySet()) {
            for (int i = 0; i < 4; i++) {
                write(name, "text " + i);
                write(name, new Entry("entry", i), (long) i, new byte[] {1, 2, 3});
            }
        }
        oldSnapshotsDeleted.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** What every actor has recovered. */
    RecordedData read() throws Exception {
        return writeToAll();
    }

    /** Lets every actor persist these events, and returns everything that they know. */
    RecordedData writeToAll(Object... events) throws Exception {
        RecordedData data = new RecordedData();
        for (String name : notebooks.keySet()) {
            Told told = write(name, events);
            data.add("notebook " + name, "sequence " + told.sequenceNr() + ", " + told.notes());
        }
        return data;
    }

    @Override
    public void close() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Persists events below the folder in the first argument. Then it starts again, and writes what was recovered into
     * the file in the second argument.
     */
    public static void main(String[] arguments) throws Exception {
        Path dir = Path.of(arguments[0]);
        try (RecordedDataApplication first = new RecordedDataApplication(dir)) {
            first.fill();
        }
        try (RecordedDataApplication again = new RecordedDataApplication(dir)) {
            again.read().write(Path.of(arguments[1]));
        }
    }
}
