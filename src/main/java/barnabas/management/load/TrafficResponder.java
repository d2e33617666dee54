package barnabas.management.load;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import barnabas.broker.BrokerService;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The actor on each broker that takes a sample of its broker's traffic every two seconds, and sends the samples to
 * brokers that ask.
 */
public final class TrafficResponder extends AbstractBehavior<TrafficResponder.Command> {
    /** The actor's name, directly under the guardian. */
    public static final String NAME = "traffic";

    static final Duration EVERY = Duration.ofSeconds(2);

    public sealed interface Command {}

    /** Requests the samples after a time. The response is {@link Answer}. */
    public record Ask(long sinceMs, ActorRef<Answer> replyTo) implements Command, BrokerService.Message {}

    record Answer(LoadViews.BrokerTraffic traffic) implements BrokerService.Message {}

    private record TakeSample() implements Command {}

    private final BrokerId self;
    private final Meters meters;
    private final InstantSource clock;
    private final TrafficHistory history;

    private TrafficResponder(ActorContext<Command> context, BrokerId self, Meters meters, InstantSource clock) {
        super(context);
        this.self = self;
        this.meters = meters;
        this.clock = clock;
        this.history = new TrafficHistory(clock.millis(), meters.totals());
    }

    public static Behavior<Command> create(BrokerId self, Meters meters, InstantSource clock) {
        Behavior<Command> responder = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new TakeSample(), EVERY);
            return new TrafficResponder(context, self, meters, clock);
        }));
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(TakeSample.class, tick -> onTakeSample())
                .onMessage(Ask.class, this::onAsk)
                .build();
    }

    private Behavior<Command> onTakeSample() {
        history.add(clock.millis(), meters.totals(), meters.connections());
        return this;
    }

    private Behavior<Command> onAsk(Ask ask) {
        ask.replyTo()
                .tell(new Answer(new LoadViews.BrokerTraffic(
                        self.value(), (int) EVERY.toMillis(), history.since(ask.sinceMs()))));
        return this;
    }
}
