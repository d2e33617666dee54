package barnabas.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.model.Outcome;
import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;

/**
 * Takes one request to the controller, on whichever broker that is.
 *
 * <pre>
 * seeking  --a controller is known------------> asking
 * asking   --NOT_CONTROLLER-------------------> seeking   (nothing was done)
 * asking   --another controller, or no answer-> seeking   (if the request can be repeated)
 * asking   --another controller, then silence-> stopped   (otherwise: REQUEST_TIMED_OUT, as the outcome is unknown)
 * asking   --answered-------------------------> applying
 * applying --this broker's image has it-------> stopped   (gives the answer)
 * any      --timeout--------------------------> stopped
 * </pre>
 */
final class ForwardedRequest {
    sealed interface Command {}

    private record Answered(Controller.Answer answer) implements Command {}

    private enum Wake implements Command {
        CHECK,
        TIME_OVER
    }

    /** How soon a request notices a new controller. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(25);

    /** A follower applies committed records within a few milliseconds (rule A6). */
    private static final Duration APPLY_POLL_INTERVAL = Duration.ofMillis(4);

    /** After this time without an answer, a request that can be repeated is sent again. Remoting can lose messages. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

    /** A controller that hands over still answers, but the news of its successor can overtake the answer. */
    private static final Duration LATE_ANSWER_MAX = Duration.ofSeconds(1);

    private final TimerScheduler<Command> timers;
    private final RequestForwarder.Forward forward;
    private final RequestForwarder.Route route;
    private final long deadline;
    private final ActorRef<Controller.Answer> replyTo;

    private ForwardedRequest(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            RequestForwarder.Forward forward,
            RequestForwarder.Route route) {
        this.timers = timers;
        this.forward = forward;
        this.route = route;
        this.deadline = System.nanoTime() + forward.timeout().toNanos();
        this.replyTo = context.messageAdapter(Controller.Answer.class, Answered::new);
    }

    static Behavior<Command> create(RequestForwarder.Forward forward, RequestForwarder.Route route) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Wake.TIME_OVER, forward.timeout());
            timers.startTimerWithFixedDelay(Wake.CHECK, CHECK_INTERVAL);
            return new ForwardedRequest(context, timers, forward, route).seek();
        }));
    }

    private Behavior<Command> seek() {
        ControllerLocation controller = route.location().get();
        return controller == null ? seeking() : ask(controller);
    }

    private Behavior<Command> seeking() {
        return phase(Errors.NOT_CONTROLLER)
                .onMessageEquals(Wake.CHECK, this::seek)
                .onMessage(Answered.class, late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> ask(ControllerLocation controller) {
        long left = Math.max(1, deadline - System.nanoTime());
        controller
                .controller()
                .tell(new Controller.Ask(forward.request(), Duration.ofNanos(left), replyTo, forward.requester()));
        return asking(controller, System.nanoTime() + SILENCE_MAX.toNanos());
    }

    private Behavior<Command> asking(ControllerLocation controller, long answerDeadline) {
        return phase(Errors.REQUEST_TIMED_OUT)
                .onMessageEquals(Wake.CHECK, () -> checkController(controller, answerDeadline))
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    /** Checks whether the controller has died before it answered. */
    private Behavior<Command> checkController(ControllerLocation asked, long answerDeadline) {
        ControllerLocation controller = route.location().get();
        boolean silent = System.nanoTime() - answerDeadline > 0;
        if (forward.request().repeatable()) {
            return silent || (controller != null && controller.epoch() != asked.epoch()) ? seek() : Behaviors.same();
        }
        return controller != null && controller.epoch() > asked.epoch() ? awaitingLateAnswer() : Behaviors.same();
    }

    private Behavior<Command> awaitingLateAnswer() {
        long until = System.nanoTime() + LATE_ANSWER_MAX.toNanos();
        return phase(Errors.REQUEST_TIMED_OUT)
                .onMessageEquals(
                        Wake.CHECK,
                        () -> System.nanoTime() - until > 0
                                ? answer(refused(
                                        Errors.REQUEST_TIMED_OUT, "The controller changed before it responded."))
                                : Behaviors.same())
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    private Behavior<Command> onAnswered(Answered answered) {
        Errors refusal = answered.answer().answer() instanceof ControllerAnswer.Refused refused
                ? refused.outcome().error()
                : Errors.NONE;
        boolean again = refusal == Errors.NOT_CONTROLLER
                || (forward.request().repeatable() && refusal == Errors.REQUEST_TIMED_OUT);
        return again ? seeking() : awaitApplied(answered.answer());
    }

    private Behavior<Command> awaitApplied(Controller.Answer answer) {
        if (route.applied().getAsLong() >= answer.reached()) {
            return answer(answer.answer());
        }
        timers.startTimerWithFixedDelay(Wake.CHECK, APPLY_POLL_INTERVAL);
        return phase(Errors.REQUEST_TIMED_OUT)
                .onMessageEquals(
                        Wake.CHECK,
                        () -> route.applied().getAsLong() >= answer.reached()
                                ? answer(answer.answer())
                                : Behaviors.same())
                .onMessage(Answered.class, late -> Behaviors.same())
                .build();
    }

    private BehaviorBuilder<Command> phase(Errors timeoutError) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Wake.TIME_OVER, () -> answer(refused(timeoutError, timeoutError.message())));
    }

    private Behavior<Command> answer(ControllerAnswer answer) {
        forward.replyTo().tell(answer);
        return Behaviors.stopped();
    }

    private static ControllerAnswer refused(Errors error, String message) {
        return new ControllerAnswer.Refused(Outcome.refused(error, message));
    }
}
