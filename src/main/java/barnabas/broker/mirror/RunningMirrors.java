package barnabas.broker.mirror;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.controller.ControllerApi;
import barnabas.metadata.MirrorImage;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.Findings;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Copier} and a {@link MirrorSupervisor} for each mirror that has something to copy. A broker without mirrors
 * loads neither. Any thread may ask for their states.
 */
public final class RunningMirrors {
    private enum Wake {
        CHECK
    }

    private record Running(
            WatchedSource file,
            Copier copier,
            ActorRef<MirrorSupervisor.Command> supervisor,
            AtomicReference<Findings> findings) {}

    private static final Duration CHECK_EVERY = Duration.ofMillis(500);
    private static final long COPIER_ANSWER_MS = 2_000;

    private final MirrorParts parts;
    private final FullDisks fullDisks;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    public RunningMirrors(MirrorParts parts) {
        this.parts = parts;
        this.fullDisks = new FullDisks(parts);
    }

    /** The actor that starts and stops the mirrors. Spawn it once. */
    public Behavior<?> behavior(ControllerApi controller) {
        return Behaviors.<Wake>setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Wake.CHECK, CHECK_EVERY);
            EraRequests eras = new EraRequests(parts, controller);
            return Behaviors.receiveMessage(check -> {
                followMetadata(context, controller);
                if (!running.isEmpty()) {
                    eras.check();
                }
                return Behaviors.same();
            });
        }));
    }

    private void followMetadata(ActorContext<?> context, ControllerApi controller) {
        // A broker that starts replays the past, and must not connect to the sources of mirrors that are long gone.
        Map<String, MirrorImage> mirrors =
                parts.isRegistered().getAsBoolean() ? parts.cluster().image().mirrors() : Map.of();
        running.forEach((name, mirror) -> {
            if (!isActive(mirrors.get(name)) || mirror.copier().hasEnded()) {
                running.remove(name);
                mirror.copier().stop();
                context.stop(mirror.supervisor());
            }
        });
        mirrors.values().stream()
                .filter(RunningMirrors::isActive)
                .forEach(mirror -> running.computeIfAbsent(mirror.name(), name -> start(context, name, controller)));
    }

    private static boolean isActive(@Nullable MirrorImage mirror) {
        return mirror != null && !mirror.promoted();
    }

    private Running start(ActorContext<?> context, String name, ControllerApi controller) {
        WatchedSource file = new WatchedSource(name, parts.files(), parts.blocking());
        AtomicReference<Findings> findings = new AtomicReference<>(Findings.NONE);
        return new Running(
                file,
                Copier.start(name, file, fullDisks, parts, controller),
                context.spawnAnonymous(MirrorSupervisor.create(name, file, parts, controller, findings::set)),
                findings);
    }

    /** The partitions that this broker copies. Never fails. */
    CompletionStage<Map<PartitionId, CopyStatus>> statuses(String mirror) {
        Running found = running.get(mirror);
        return found == null
                ? CompletableFuture.completedFuture(Map.of())
                : found.copier().statuses().completeOnTimeout(Map.of(), COPIER_ANSWER_MS, TimeUnit.MILLISECONDS);
    }

    @Nullable String fileFault(String mirror) {
        Running found = running.get(mirror);
        return found != null && found.file().current() instanceof Source.Unusable unusable ? unusable.reason() : null;
    }

    /** The bytes that this broker has fetched for each topic of a mirror. */
    public Map<String, Long> fetchedBytes(String mirror) {
        Running found = running.get(mirror);
        return found == null ? Map.of() : found.copier().bytesByTopic();
    }

    /** Only the controller's broker has any. */
    Findings findings(String mirror) {
        Running found = running.get(mirror);
        return found == null
                ? Findings.NONE
                : Objects.requireNonNull(found.findings().get());
    }
}
