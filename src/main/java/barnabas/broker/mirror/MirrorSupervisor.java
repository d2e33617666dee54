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
import barnabas.mirror.SourceGroups;
import barnabas.mirror.TopicPlan;
import barnabas.mirror.TopicProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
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

    private record RoundEnded(Findings findings, Set<Uuid> gone) implements Command {}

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
    private long groupsCopiedMs = Findings.NEVER;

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
            groupsCopiedMs = Findings.NEVER;
            return endRound(Findings.NONE, CHECK_EVERY);
        }
        groupsCopiedMs = groupsCopiedMs == Findings.NEVER ? parts.clock().millis() : groupsCopiedMs;
        if (source instanceof Source.Unusable unusable) {
            return endRound(Findings.failed(unusable.reason()), ROUND_EVERY);
        }
        MirrorSync sync = new MirrorSync(parts, controller, image, mirror);
        Set<Uuid> goneBefore = gone;
        context.pipeToSelf(
                admin((Source.Usable) source).thenCompose(opened -> round(sync, opened, goneBefore)),
                (ended, failure) -> ended == null
                        ? new RoundEnded(Findings.failed(SourceAdmin.explain(failure)), Set.of())
                        : ended);
        return Behaviors.same();
    }

    private static CompletionStage<RoundEnded> round(MirrorSync sync, SourceAdmin source, Set<Uuid> goneBefore) {
        return sync.plan(source, goneBefore)
                .thenCompose(plan -> sync.carryOut(plan)
                        .thenCompose(problems -> copyOffsets(sync, source, plan, problems))
                        .thenApply(findings ->
                                new RoundEnded(findings, Set.copyOf(plan.gone().keySet()))));
    }

    /** The offsets in a topic that the source has replaced are positions in another log. */
    private static CompletionStage<Findings> copyOffsets(
            MirrorSync sync, SourceAdmin source, TopicPlan plan, List<TopicProblem> problems) {
        long begunMs = sync.parts().clock().millis();
        return new MirrorBrokers(sync.parts())
                .reports(sync.mirror().name())
                .thenCompose(reports -> source.groups(plan.followed()::contains)
                        .thenCompose(groups -> sync.copyOffsets(groups, reports, false)
                                .thenApply(errors -> findings(problems, groups, errors, begunMs))))
                .exceptionally(
                        failure -> new Findings(SourceAdmin.explain(failure), problems, 0, List.of(), Findings.NEVER));
    }

    private static Findings findings(
            List<TopicProblem> problems, SourceGroups groups, Map<String, Errors> errors, long begunMs) {
        List<String> notCopied = new ArrayList<>(groups.failures());
        errors.forEach((group, error) -> notCopied.add(MirrorSync.explain(group, error)));
        boolean hasCopiedAll =
                groups.failures().isEmpty() && errors.values().stream().allMatch(MirrorSync::hasMoved);
        return new Findings(null, problems, groups.groups().size(), notCopied, hasCopiedAll ? begunMs : Findings.NEVER);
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

    private Behavior<Command> onRoundEnded(RoundEnded ended) {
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

    private Behavior<Command> endRound(Findings findings, Duration pause) {
        groupsCopiedMs = Math.max(groupsCopiedMs, findings.groupsCopiedMs());
        publish.accept(findings.withGroupsCopiedAt(groupsCopiedMs));
        timers.startSingleTimer(Wake.ROUND, pause);
        return Behaviors.same();
    }
}
