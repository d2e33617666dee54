package barnabas.it.streams.matrix;

import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.stream.Materializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.ShareMessage;
import barnabas.client.Subscriptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one case with a share source: its program meets the end, and a successor gets the rest. No record may be lost or
 * come again after its confirmation, and an orderly end has every acceptance confirmed.
 */
final class ShareTrial {
    /** Shorter than a session and a lock, so that a member which has not left or released is noticed. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(40);

    final String name;
    final List<String> problems = new CopyOnWriteArrayList<>();
    private final Case of;
    private final String bootstrap;
    private final Admin admin;
    private final ActorSystem shared;
    private final Set<Entry> confirmed = ConcurrentHashMap.newKeySet();

    /** These may be finished, although their acceptance was not confirmed. */
    private final Set<Entry> unknown = ConcurrentHashMap.newKeySet();

    ShareTrial(Case of, String bootstrap, Admin admin, ActorSystem shared) {
        this.name = name(of);
        this.of = of;
        this.bootstrap = bootstrap;
        this.admin = admin;
        this.shared = shared;
    }

    static String name(Case of) {
        String way = of.way() == Way.IGNORE ? "ACCEPT_AND_GO_ON" : "AWAIT_CONFIRMATION";
        return String.join("-", "SHARE", way, of.work().name(), of.end().name()) + "-at-" + of.record();
    }

    void run() {
        try {
            Program first = new Program(of.end());
            waitUntil(
                    "the program stalls",
                    () -> first.result.isDone() || (of.end().goesOn() ? isAllDone() : first.ending.isReached()));
            if (of.end().goesOn()) {
                first.endFromOutside(End.DRAIN);
            }
            first.awaitEnd(of.end().outcome);

            Program successor = new Program(null);
            waitUntil("the successor stalls", () -> successor.result.isDone() || isAllDone());
            successor.endFromOutside(End.DRAIN);
            successor.awaitEnd(End.Outcome.SUCCESS);
        } catch (Exception e) {
            problems.add(e + ", confirmed=" + confirmed.size());
        }
    }

    private boolean isAllDone() {
        return of.input().entries().stream().allMatch(entry -> confirmed.contains(entry) || unknown.contains(entry));
    }

    private static void waitUntil(String otherwise, Callable<Boolean> condition) {
        await(otherwise)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(50))
                .atMost(WAIT_MAX)
                .until(condition);
    }

    private final class Program {
        private final @Nullable End end;
        private final ActorSystem system;
        private final Materializer materializer;
        private final Ending ending;
        private final Streams streams;
        private final CompletableFuture<Done> started = new CompletableFuture<>();
        private final List<CompletionStage<?>> calls = new CopyOnWriteArrayList<>();
        private final List<CompletableFuture<Done>> acceptances = new CopyOnWriteArrayList<>();
        private final CompletableFuture<Done> result;

        Program(@Nullable End end) {
            this.end = end;
            system = end == End.SYSTEM
                    ? ActorSystem.create("ending", shared.settings().config())
                    : shared;
            materializer = end == End.MATERIALIZER
                    ? Materializer.createMaterializer(system)
                    : Materializer.matFromSystem(system);
            ending = new Ending(of, end, number -> started, this::endFromOutside);
            streams = new Streams(of, end, ending, materializer, entry -> {});
            Supplier<CompletionStage<Done>> program =
                    () -> streams.ofOneSource(this::source, ShareMessage::record, this::sink);
            result = (end == End.RESTART ? streams.restarting(program) : program.get()).toCompletableFuture();
            started.complete(Done.getInstance());
        }

        private Source<ShareMessage<String, String>, ?> source() {
            var settings = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                    .withBootstrapServers(bootstrap)
                    .withGroupId(name)
                    .withStopTimeout(Duration.ofSeconds(2));
            return Consumer.shareSource(
                            settings, Subscriptions.topics(of.input().name()))
                    .map(message -> {
                        if (confirmed.contains(Topics.entry(message.record()))) {
                            problems.add(message + " has come after its confirmation");
                        }
                        return message;
                    });
        }

        private Sink<ShareMessage<String, String>, CompletionStage<Done>> sink(
                Flow<ShareMessage<String, String>, ShareMessage<String, String>, NotUsed> worked) {
            Flow<ShareMessage<String, String>, ?, NotUsed> accepting;
            if (of.way() == Way.IGNORE) {
                accepting = worked.map(this::accept);
            } else if (of.work() == Work.BLOCKING) {
                accepting = worked.map(message -> accept(message).join());
            } else {
                accepting = worked.mapAsyncUnordered(Ending.IN_FLIGHT, this::accept);
            }
            return accepting.toMat(Sink.ignore(), Keep.right());
        }

        private CompletableFuture<Done> accept(ShareMessage<String, String> message) {
            Entry entry = Topics.entry(message.record());
            CompletableFuture<Done> accepted = message.accept()
                    .whenComplete((done, failure) -> {
                        if (failure == null && !confirmed.add(entry)) {
                            problems.add(message + " was confirmed twice");
                        } else if (failure instanceof ClientException refused
                                && refused.advice() == ClientException.Advice.OUTCOME_UNKNOWN) {
                            unknown.add(entry);
                        }
                    })
                    .toCompletableFuture();
            acceptances.add(accepted);
            return accepted;
        }

        private void endFromOutside(End how) {
            switch (how) {
                case STOP -> {
                    Consumer.Control control = streams.close();
                    calls.add(control.stop());
                    calls.add(result.handle((done, failure) -> done).thenCompose(done -> control.shutdown()));
                }
                case SHUTDOWN -> calls.add(streams.close().shutdown());
                case DRAIN -> calls.add(streams.close().drainAndShutdown(result, shared.dispatcher()));
                case MATERIALIZER -> materializer.shutdown();
                case SYSTEM -> {
                    calls.add(system.getWhenTerminated());
                    system.terminate();
                }
                default -> {}
            }
        }

        private void awaitEnd(End.Outcome outcome) {
            waitUntil(
                    "a future hangs",
                    () -> Stream.of(
                                    List.of(result),
                                    calls,
                                    acceptances,
                                    streams.controls.stream()
                                            .map(Consumer.Control::isShutdown)
                                            .toList())
                            .flatMap(List::stream)
                            .allMatch(future -> future.toCompletableFuture().isDone()));
            Throwable failure = result.handle((done, thrown) -> thrown).join();
            if (outcome == End.Outcome.SUCCESS
                    ? failure != null
                    : outcome == End.Outcome.FAILURE && !Ending.isPlanned(failure)) {
                problems.add("the program should end with " + outcome + ", but its failure is " + failure);
            }
            if (outcome != End.Outcome.ANY
                    && acceptances.stream().anyMatch(CompletableFuture::isCompletedExceptionally)) {
                problems.add("an acceptance was not confirmed at the end " + end);
            }
            waitUntil(
                    "a member stays in the group",
                    () -> admin.describeShareGroups(List.of(name))
                            .all()
                            .get()
                            .get(name)
                            .members()
                            .isEmpty());
        }
    }
}
