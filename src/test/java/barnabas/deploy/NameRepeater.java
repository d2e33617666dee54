package barnabas.deploy;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SnapshotOffer;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A persistent actor that stores its own id as an event, and then takes a snapshot. As a program, it does that once for
 * each id in its arguments, and prints the state of each actor. The files are in the working folder.
 */
final class NameRepeater extends AbstractPersistentActor {
    private static final String SETTINGS = """
            akka.actor.provider = local
            akka.persistence.journal.plugin = "barnabas.journal"
            akka.persistence.snapshot-store.plugin = "barnabas.snapshot-store"
            barnabas.journal.dir = journal
            barnabas.snapshot-store.dir = snapshots
            """;

    private final String id;
    private String state = "";
    private ActorRef asker = ActorRef.noSender();

    private NameRepeater(String id) {
        this.id = id;
    }

    public static void main(String[] ids) {
        ActorSystem system = ActorSystem.create(
                "names", ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.defaultReference()));
        try {
            // All actors recover and write at the same time.
            List<CompletionStage<Object>> states = Stream.of(ids)
                    .map(id -> system.actorOf(Props.create(NameRepeater.class, () -> new NameRepeater(id))))
                    .map(actor -> Patterns.ask(actor, "repeat", Duration.ofSeconds(30)))
                    .toList();
            states.forEach(
                    state -> System.out.println(state.toCompletableFuture().join()));
        } finally {
            system.terminate();
        }
    }

    @Override
    public String persistenceId() {
        return id;
    }

    @Override
    public Receive createReceiveRecover() {
        return receiveBuilder()
                .match(SnapshotOffer.class, offer -> state = (String) offer.snapshot())
                .match(String.class, event -> state += " " + event)
                .build();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(String.class, command -> persist(id, this::onPersisted))
                .match(SaveSnapshotSuccess.class, saved -> asker.tell(id + ":" + state, getSelf()))
                .build();
    }

    private void onPersisted(String event) {
        asker = getSender();
        state += " " + event;
        saveSnapshot(state);
    }
}
