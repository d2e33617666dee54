package barnabas.broker.mirror;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.controller.ControllerApi;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicProblem;
import barnabas.mirror.Findings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Copies the topics, settings and offsets of one mirror every few seconds, while this broker is the controller (rules Y14 to
 * Y16). It has one round at a time.
 */
final class MirrorSupervisor {
    sealed interface Command {}

    private enum Wake implements Command {
        ROUND
    }

    private record RoundEnded(MirrorRound.Result result) implements Command {}

    private static final Duration ROUND_EVERY = Duration.ofSeconds(5);

    /** Until this broker is the controller and has read the source's file. */
    private static final Duration CHECK_EVERY = Duration.ofMillis(200);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final String name;
    private final WatchedSource file;
    private final MirrorParts parts;
    private final ControllerApi controller;
    private final Consumer<Findings> publish;
    private Source.@Nullable Usable used;
    private @Nullable CompletableFuture<SourceAdmin> admin;
    private Set<Uuid> gone = Set.of();
    private Set<TopicProblem> reported = Set.of();
    private Findings findings = Findings.NONE;

    private MirrorSupervisor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String name,
            WatchedSource file,
            MirrorParts parts,
            ControllerApi controller,
            Consumer<Findings> publish) {
        this.context = context;
        this.timers = timers;
        this.name = name;
        this.file = file;
        this.parts = parts;
        this.controller = controller;
        this.publish = publish;
    }

    /** @param publish gets the result of each round */
    static Behavior<Command> create(
            String name, WatchedSource file, MirrorParts parts, ControllerApi controller, Consumer<Findings> publish) {
        Behavior<Command> supervisor = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(MirrorSupervisor.class);
            context.getSelf().tell(Wake.ROUND);
            return new MirrorSupervisor(context, timers, name, file, parts, controller, publish).running();
        }));
        return Behaviors.supervise(supervisor)
                .onFailure(SupervisorStrategy.restartWithBackoff(ROUND_EVERY, Duration.ofMinutes(1), 0));
    }

    private Behavior<Command> running() {
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, round -> beginRound())
                .onMessage(RoundEnded.class, this::onRoundEnded)
                .onSignal(PostStop.class, stopped -> closeAdmin())
                .onSignal(PreRestart.class, crashed -> closeAdmin())
                .build();
    }

    private Behavior<Command> beginRound() {
        MetadataImage image = parts.cluster().image();
        MirrorImage mirror = image.mirrors().get(name);
        Source source = file.current();
        if (mirror == null
                || source == null
                || !parts.cluster().self().equals(parts.cluster().controller())) {
            closeAdmin();
            gone = Set.of();
            return endRound(Findings.NONE, CHECK_EVERY);
        }
        MirrorRound round = new MirrorRound(new MirrorSync(parts, controller, image, mirror), lastFindings(image));
        context.pipeToSelf(
                switch (source) {
                    case Source.Unusable unusable -> round.fail(unusable.reason());
                    case Source.Usable usable -> round.run(admin(usable), gone);
                },
                (result, bug) -> new RoundEnded(Objects.requireNonNull(result, () -> "a round has failed: " + bug)));
        return Behaviors.same();
    }

    /** A new controller goes on from the stored account. */
    private Findings lastFindings(MetadataImage image) {
        Findings last = findings.equals(Findings.NONE) ? Findings.of(image.account(name)) : findings;
        return last.groupsCopiedMs() == Findings.NEVER
                ? last.withGroupsCopiedAt(parts.clock().millis())
                : last;
    }

    private CompletableFuture<SourceAdmin> admin(Source.Usable source) {
        if (admin == null || admin.isCompletedExceptionally() || !source.equals(used)) {
            closeAdmin();
            used = source;
            admin = CompletableFuture.supplyAsync(() -> new SourceAdmin(source), parts.blocking());
        }
        return admin;
    }

    private Behavior<Command> closeAdmin() {
        if (admin != null) {
            admin.thenAcceptAsync(SourceAdmin::close, parts.blocking());
            admin = null;
        }
        return Behaviors.same();
    }

    private Behavior<Command> onRoundEnded(RoundEnded message) {
        MirrorRound.Result ended = message.result();
        gone = ended.gone();
        if (ended.findings().failure() == null) {
            reportRefusedSettings(ended.findings().problems());
        }
        return endRound(ended.findings(), ROUND_EVERY);
    }

    private void reportRefusedSettings(List<TopicProblem> problems) {
        problems.stream()
                .filter(problem -> problem.kind() == TopicProblem.Kind.SETTING && !reported.contains(problem))
                .forEach(problem -> parts.events()
                        .emit(Event.of(
                                        EventKind.MIRROR_SETTING_REFUSED,
                                        parts.clock().millis(),
                                        problem.reason())
                                .at(problem.topic())
                                .with("mirror", name)));
        reported = Set.copyOf(problems);
    }

    private Behavior<Command> endRound(Findings found, Duration pause) {
        findings = found;
        publish.accept(found);
        timers.startSingleTimer(Wake.ROUND, pause);
        return Behaviors.same();
    }
}
