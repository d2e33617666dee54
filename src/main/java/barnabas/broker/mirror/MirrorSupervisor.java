package barnabas.broker.mirror;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.config.BrokerConfigLayers;
import barnabas.controller.ControllerApi;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.SourceTopics;
import barnabas.mirror.TopicPlan;
import barnabas.mirror.TopicProblem;
import barnabas.mirror.TopicSelection;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Compares the topics of one mirror with those of its source, while this broker is the controller (rule Y14). {@link
 * TopicPlan} decides.
 *
 * <pre>
 * waiting  --this broker is the controller, and a round is due--> asking
 * asking   --the source has answered--> changing
 * asking   --the source has failed--> waiting
 * changing --the controller has answered--> waiting
 * </pre>
 */
final class MirrorSupervisor {
    sealed interface Command {}

    private enum Wake implements Command {
        ROUND
    }

    private record Described(MetadataImage image, MirrorImage mirror, SourceTopics topics) implements Command {}

    private record RoundEnded(Findings findings) implements Command {}

    private static final Duration ROUND_EVERY = Duration.ofSeconds(5);

    /** Until this broker is the controller and has read the source's file. */
    private static final Duration CHECK_EVERY = Duration.ofMillis(200);

    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(30);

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
                .onMessage(Described.class, this::onDescribed)
                .onMessage(RoundEnded.class, ended -> endRound(ended.findings(), ROUND_EVERY))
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
        if (source instanceof Source.Unusable unusable) {
            return endRound(Findings.failed(unusable.reason()), ROUND_EVERY);
        }
        TopicSelection selection = new TopicSelection(mirror.topics(), mirror.exclude());
        Set<String> copied = image.topicsOf(name).stream()
                .filter(TopicImage::isMirrored)
                .map(TopicImage::name)
                .collect(Collectors.toSet());
        context.pipeToSelf(
                admin((Source.Usable) source).thenCompose(opened -> opened.describe(selection, copied)),
                (topics, failure) -> topics == null
                        ? new RoundEnded(Findings.failed(SourceAdmin.explain(failure)))
                        : new Described(image, mirror, topics));
        return Behaviors.same();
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

    private Behavior<Command> onDescribed(Described described) {
        MetadataImage image = described.image();
        BrokerConfigLayers defaults = image.configLayers(parts.cluster().self(), parts.nodeConfigs());
        TopicPlan plan = new TopicPlan(image, described.mirror(), defaults, described.topics(), gone);
        gone = plan.gone();
        List<MirrorChange> changes = new ArrayList<>(plan.additions().values());
        changes.addAll(plan.stops());
        if (changes.isEmpty()) {
            return endRound(new Findings(null, plan.problems()), ROUND_EVERY);
        }
        context.pipeToSelf(
                controller.changeMirrors(changes, CONTROLLER_TIMEOUT).thenApply(outcomes -> findings(plan, outcomes)),
                (findings, bug) -> new RoundEnded(findings == null ? Findings.failed(bug.toString()) : findings));
        return Behaviors.same();
    }

    /** Runs on any thread. */
    private Findings findings(TopicPlan plan, List<Outcome> outcomes) {
        List<TopicProblem> problems = new ArrayList<>(plan.problems());
        Set<String> added = new HashSet<>();
        Iterator<Outcome> inOrder = outcomes.iterator();
        for (String topic : plan.additions().keySet()) {
            Outcome outcome = inOrder.next();
            if (outcome.succeeded()) {
                added.add(topic);
            } else {
                String reason = Objects.requireNonNullElse(
                        outcome.message(), outcome.error().message());
                problems.add(new TopicProblem(topic, TopicProblem.Kind.REFUSED, "this cluster refuses it: " + reason));
            }
        }
        plan.refusedSettings().stream()
                .filter(refused -> added.contains(refused.topic()))
                .forEach(refused -> parts.events()
                        .emit(Event.of(
                                        EventKind.MIRROR_SETTING_REFUSED,
                                        parts.clock().millis(),
                                        refused.reason())
                                .at(refused.topic())
                                .with("mirror", name)
                                .with("key", refused.key())));
        return new Findings(null, problems);
    }

    private Behavior<Command> endRound(Findings findings, Duration pause) {
        publish.accept(findings);
        timers.startSingleTimer(Wake.ROUND, pause);
        return Behaviors.same();
    }
}
