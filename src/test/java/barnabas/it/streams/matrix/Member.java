package barnabas.it.streams.matrix;

import akka.Done;
import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.stream.Materializer;
import akka.stream.SystemMaterializer;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer.Control;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerSettings;
import barnabas.it.streams.Library;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A running program of a case: the one that meets the case's end, or one that reads until it is drained. */
final class Member {
    /**
     * What the members of a case share.
     *
     * @param stored the application's offsets, for sources with manual offsets
     */
    record Group(
            Case of,
            String bootstrap,
            ActorSystem system,
            Consumer<Entry> onProcessed,
            Supplier<Map<Integer, Long>> stored) {}

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration BETWEEN_STOPS = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofMillis(30);
    private static final List<Integer> BATCHES = List.of(1, 3, 1000);

    final List<Entry> processed = new CopyOnWriteArrayList<>();
    final CompletableFuture<Done> result = new CompletableFuture<>();

    private final Group group;
    private final Case of;
    private final @Nullable End end;
    private final ActorSystem system;
    private final Materializer materializer;
    private final Ending ending;
    private final Streams streams;
    private final CompletableFuture<Done> started = new CompletableFuture<>();
    private final Map<String, CompletionStage<?>> calls = new ConcurrentHashMap<>();

    /** See {@link Ending} for {@code end} and {@code delay}. */
    Member(Group group, @Nullable End end, IntFunction<CompletableFuture<?>> delay) {
        this.group = group;
        this.of = group.of();
        this.end = end;
        system = end == End.SYSTEM
                ? ActorSystem.create("ending", group.system().settings().config())
                : group.system();
        // The materializers of other ends live on, because their end would close what a stream has left open.
        materializer = end == End.MATERIALIZER
                ? Materializer.createMaterializer(system)
                : SystemMaterializer.get(system).materializer();
        // An end that comes while the stream is being materialized would make run() throw.
        ending = new Ending(of, end, number -> started.thenCompose(any -> delay.apply(number)), this::endFromOutside);
        streams = new Streams(of, end, ending, materializer, entry -> {
            group.onProcessed().accept(entry);
            processed.add(entry);
        });
    }

    Member start(String transactionalId) {
        Sinks sinks = new Sinks(of, system, producer(), committer(), ending);
        Programs programs = new Programs(of, streams, this::consumer, sinks, transactionalId, group.stored());
        (end == End.RESTART ? streams.restarting(programs::run) : programs.run()).whenComplete((done, failure) -> {
            if (failure == null) {
                result.complete(done);
            } else {
                if (!Ending.isPlanned(failure) && end != End.MATERIALIZER && end != End.SYSTEM) {
                    System.out.println("A member of " + of.name() + " has failed: " + failure);
                }
                result.completeExceptionally(failure);
            }
        });
        started.complete(Done.getInstance());
        return this;
    }

    boolean hasReachedItsEnd() {
        return ending.isReached();
    }

    List<Streams.Run> runs() {
        return streams.runs;
    }

    void drain() {
        Control control = streams.close();
        if (control != null) {
            calls.put(
                    "drainAndShutdown",
                    control.drainAndShutdown(result, group.system().dispatcher()));
            if (Library.isAlpakka() && of.reader().layout != Reader.Layout.ONE_SOURCE && end != End.DRAIN) {
                repeatStop(control);
            }
        }
    }

    /**
     * Alpakka Kafka's stop misses the source of a partition that is just starting. Every case drains its last member,
     * so this fault would also fail cases that test another end.
     */
    private void repeatStop(Control control) {
        ActorSystem shared = group.system();
        Cancellable repetition = shared.scheduler()
                .scheduleWithFixedDelay(BETWEEN_STOPS, BETWEEN_STOPS, control::stop, shared.dispatcher());
        result.whenComplete((done, failure) -> repetition.cancel());
    }

    private void endFromOutside(End how) {
        switch (how) {
            case STOP -> {
                Control control = streams.close();
                calls.put("stop", control.stop());
                calls.put("shutdown", result.handle((done, failure) -> done).thenCompose(done -> control.shutdown()));
            }
            case SHUTDOWN -> calls.put("shutdown", streams.close().shutdown());
            case DRAIN -> drain();
            case MATERIALIZER -> materializer.shutdown();
            case SYSTEM -> endTheSystem();
            default -> {}
        }
    }

    /** Ends the member's own actor system, if it has one. */
    void endTheSystem() {
        if (end == End.SYSTEM) {
            calls.put("terminate", system.getWhenTerminated());
            system.terminate();
        }
    }

    /** The names of the program's futures that have not completed. */
    List<String> pending() {
        Map<String, CompletionStage<?>> futures = new LinkedHashMap<>(calls);
        futures.put("the stream", result);
        streams.runs.forEach(run -> futures.put("sink " + futures.size(), run.result()));
        streams.controls.forEach(control -> futures.put("isShutdown " + futures.size(), control.isShutdown()));
        return futures.keySet().stream()
                .filter(name -> !futures.get(name).toCompletableFuture().isDone())
                .toList();
    }

    private ConsumerSettings<String, String> consumer() {
        ConsumerSettings<String, String> settings = ConsumerSettings.create(
                        system, new StringDeserializer(), withState())
                .withBootstrapServers(group.bootstrap())
                .withGroupId(of.name())
                .withProperty("auto.offset.reset", "earliest")
                // A source that is drained has no commits to wait for.
                .withStopTimeout(end == null || end == End.DRAIN || end == End.STOP ? Duration.ZERO : STOP_TIMEOUT);
        if (Library.isAlpakka() && of.setting() == Case.Setting.BROKER_KILLED) {
            // In our client's protocol, the brokers decide this.
            settings = settings.withProperty("session.timeout.ms", Long.toString(Matrix.SHORT_SESSION.toMillis()));
        }
        return of.smallSteps() ? settings.withProperty("max.partition.fetch.bytes", "1") : settings;
    }

    /** A deserializer that changes values if two threads call it at once. */
    private static Deserializer<String> withState() {
        String[] last = new String[1];
        return (topic, bytes) -> {
            last[0] = new String(bytes, StandardCharsets.UTF_8);
            LockSupport.parkNanos(1);
            return last[0];
        };
    }

    private ProducerSettings<String, String> producer() {
        ProducerSettings<String, String> settings = ProducerSettings.create(
                        system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(group.bootstrap())
                .withProperty("transaction.timeout.ms", "10000");
        // Records then wait in the producer when the end comes.
        return end != null && of.choose("linger", 2) == 0 ? settings.withProperty("linger.ms", "20") : settings;
    }

    private CommitterSettings committer() {
        CommitterSettings settings = CommitterSettings.create(system);
        if (end == null) {
            return settings.withMaxInterval(SOON);
        }
        settings = settings.withMaxBatch(BATCHES.get(of.choose("batch", BATCHES.size())));
        return of.choose("interval", 2) == 0 ? settings.withMaxInterval(SOON) : settings;
    }
}
