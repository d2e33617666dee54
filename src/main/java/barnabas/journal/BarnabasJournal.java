package barnabas.journal;

import akka.ConfigurationException;
import akka.actor.ActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import akka.serialization.SerializationExtension;
import barnabas.log.SegmentFiles;
import barnabas.log.file.SpareSpace;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Akka Persistence journal {@code barnabas.journal}, which any application can use for its persistent actors. Akka
 * starts one for each configuration section that names this class. Brokers store their partitions with
 * {@link PartitionJournalActor}.
 */
public final class BarnabasJournal extends AsyncWriteJournal {
    /** Fails if the configuration section is invalid. Every request to the plugin is then answered with that error. */
    private final CompletableFuture<EventJournal> journal = new CompletableFuture<>();

    /** Called by Akka with the plugin's configuration section. */
    public BarnabasJournal(Config config, String configPath) {
        try {
            journal.complete(create(config, configPath));
        } catch (ConfigException | ConfigurationException e) {
            // If the constructor threw this, it would only be logged, and persistent actors would wait for their
            // recovery for ever.
            journal.completeExceptionally(e);
        }
    }

    private EventJournal create(Config config, String configPath) {
        ActorSystem system = context().system();
        JournalSettings settings = JournalSettings.of(config, configPath);
        return new EventJournal(
                settings,
                new SegmentFiles(SegmentFiles.OPEN_MAX, new SpareSpace(settings.dir(), "events.spare")),
                system.dispatchers().lookup(config.getString("blocking-dispatcher")),
                new EventCodec(SerializationExtension.get(system), InstantSource.system()),
                OpenLogs.get(system).writtenCounter());
    }

    private <T> Future<T> with(Function<EventJournal, CompletableFuture<T>> request) {
        return FutureConverters.asScala(journal.thenCompose(request));
    }

    /** All writes of one call belong to the same persistent actor. */
    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<AtomicWrite> all = new ArrayList<>();
        writes.forEach(all::add);
        return all.isEmpty()
                ? Future.successful(List.of())
                : with(events -> events.write(all.get(0).persistenceId(), all));
    }

    @Override
    public Future<@Nullable Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
        return with(events -> events.deleteTo(persistenceId, toSequenceNr));
    }

    /** Akka calls this at the beginning of every recovery, before the replay. */
    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
        return with(events -> events.highestSequenceNr(persistenceId));
    }

    /** Akka calls this from any thread. */
    @Override
    public Future<@Nullable Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replayed) {
        return with(events -> events.replay(persistenceId, new EventRange(from, to, max), replayed));
    }

    @Override
    public void postStop() throws Exception {
        Blocking.awaitClosed(journal.thenCompose(EventJournal::close), context());
        super.postStop();
    }
}
