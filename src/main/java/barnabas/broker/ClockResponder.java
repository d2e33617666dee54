package barnabas.broker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other brokers for their wall clocks' time every ten seconds, and answers when they ask for this broker's.
 */
public final class ClockResponder {
    /** The actor's name, directly under the guardian. */
    public static final String NAME = "clock";

    /** Brokers answer from this feature level on. */
    public static final int LEVEL = 2;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration JOIN_POLL_INTERVAL = Duration.ofMillis(200);

    public sealed interface Command {}

    /**
     * Answered with {@link Report}. {@code askedMs} is the monotonic clock of the broker that asks, and is returned
     * unchanged.
     */
    record Ask(long askedMs, ActorRef<Report> replyTo) implements Command {}

    record Report(int broker, long timeMs, long askedMs) implements Command {}

    private record Compare() implements Command {}

    /**
     * What this actor needs.
     *
     * @param others the brokers that can answer; empty until this broker has joined its cluster
     * @param responders finds this actor on another broker; null if that broker is gone
     */
    public record Parts(
            BrokerId self,
            ClockWatch watch,
            Supplier<Optional<Set<BrokerId>>> others,
            Function<BrokerId, @Nullable ActorRef<Command>> responders) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Parts parts;

    private ClockResponder(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        this.context = context;
        this.timers = timers;
        this.parts = parts;
    }

    public static Behavior<Command> create(Parts parts) {
        Behavior<Command> responder = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ClockResponder(context, timers, parts).comparing()));
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    private Behavior<Command> comparing() {
        compareClocks();
        return Behaviors.receive(Command.class)
                .onMessage(Compare.class, check -> compareClocks())
                .onMessage(Ask.class, this::onAsk)
                .onMessage(Report.class, this::onReport)
                .build();
    }

    private Behavior<Command> compareClocks() {
        Optional<Set<BrokerId>> others = parts.others().get();
        others.ifPresent(this::ask);
        timers.startSingleTimer(new Compare(), others.isPresent() ? CHECK_INTERVAL : JOIN_POLL_INTERVAL);
        return Behaviors.same();
    }

    private void ask(Set<BrokerId> others) {
        if (others.isEmpty()) {
            parts.watch().markAlone();
        }
        for (BrokerId broker : others) {
            ActorRef<Command> responder = parts.responders().apply(broker);
            if (responder != null) {
                responder.tell(new Ask(
                        parts.watch().monotonicMillis(), context.getSelf().narrow()));
            }
        }
        // Check the clock here too, so that a jump is reported even if nothing is about to be deleted.
        parts.watch().checkForDoubt();
    }

    private Behavior<Command> onAsk(Ask ask) {
        ask.replyTo().tell(new Report(parts.self().value(), parts.watch().millis(), ask.askedMs()));
        return Behaviors.same();
    }

    private Behavior<Command> onReport(Report report) {
        parts.watch().onReportedTime(new BrokerId(report.broker()), report.timeMs(), report.askedMs());
        return Behaviors.same();
    }
}
