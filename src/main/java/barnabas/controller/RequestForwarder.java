package barnabas.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.events.Requester;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends this broker's requests to the controller, each with a {@link ForwardedRequest} of its own. The number and the
 * size of the requests under way are limited.
 */
public final class RequestForwarder {
    /**
     * The most requests under way at once. The controller accepts fewer, so that it reaches its limit first and refuses
     * the excess.
     */
    static final int REQUESTS_MAX = 2 * RequestQueue.REQUESTS_MAX;

    public sealed interface Command {}

    /** A request. The answer follows within {@code timeout}, as {@link ControllerApi} describes. */
    public record Forward(
            ControllerRequest request,
            Duration timeout,
            ActorRef<ControllerAnswer> replyTo,
            @Nullable Requester requester)
            implements Command {}

    private record Ended(long bytes) implements Command {}

    /**
     * Tells each forwarded request which broker is the controller, and how current this broker's image is. Actors call
     * both functions on their own threads, so they must not block.
     *
     * @param location the current controller, null while none is known
     * @param applied the offset below which this broker's image contains the whole metadata log
     */
    record Route(Supplier<@Nullable ControllerLocation> location, LongSupplier applied) {}

    private final ActorContext<Command> context;
    private final Route route;
    private int requests;
    private long bytes;

    private RequestForwarder(ActorContext<Command> context, Route route) {
        this.context = context;
        this.route = route;
    }

    /**
     * Starts without requests.
     *
     * @param location the current controller, null while none is known
     * @param applied the offset below which this broker's image contains the whole metadata log
     */
    public static Behavior<Command> create(Supplier<@Nullable ControllerLocation> location, LongSupplier applied) {
        return Behaviors.setup(context -> new RequestForwarder(context, new Route(location, applied)).forwarding());
    }

    private Behavior<Command> forwarding() {
        return Behaviors.receive(Command.class)
                .onMessage(Forward.class, this::onForward)
                .onMessage(Ended.class, this::onEnded)
                .build();
    }

    private Behavior<Command> onForward(Forward forward) {
        long more = RequestBytes.of(forward.request());
        if (requests >= REQUESTS_MAX || (requests > 0 && bytes + more > RequestQueue.BYTES_MAX)) {
            forward.replyTo()
                    .tell(new ControllerAnswer.Refused(Outcome.refused(
                            Errors.THROTTLING_QUOTA_EXCEEDED, "Too many requests are waiting for the controller.")));
            return Behaviors.same();
        }
        requests++;
        bytes += more;
        context.watchWith(context.spawnAnonymous(ForwardedRequest.create(forward, route)), new Ended(more));
        return Behaviors.same();
    }

    private Behavior<Command> onEnded(Ended ended) {
        requests--;
        bytes -= ended.bytes();
        return Behaviors.same();
    }
}
