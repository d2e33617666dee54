package barnabas.management.events;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.events.EventFilter;
import barnabas.events.EventJson;
import barnabas.events.EventKind;
import barnabas.events.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests of other brokers for this broker's events. It has no state. Each answer is read from files, on
 * threads that may block.
 */
public final class EventResponder {
    /** The actor's name, directly under the guardian. */
    public static final String NAME = "events";

    /** The largest answer. It stays below the largest message of Akka's remoting. */
    static final int ANSWER_CHARS_MAX = 512 * 1024;

    public sealed interface Command extends BrokerService.Message {}

    /**
     * A request; {@link EventFilter} describes the fields. Kinds are sent by their labels. A kind that this broker does
     * not know matches no event.
     */
    public record Ask(
            @Nullable String topic,
            int partition,
            @Nullable String group,
            List<String> kinds,
            long sinceMs,
            long after,
            int limit,
            ActorRef<Answer> replyTo,
            @Nullable String user)
            implements Command {
        static Ask of(EventFilter filter, ActorRef<Answer> replyTo) {
            return new Ask(
                    filter.topic(),
                    filter.partition(),
                    filter.group(),
                    filter.kinds().stream().map(EventKind::label).sorted().toList(),
                    filter.sinceMs(),
                    filter.after(),
                    filter.limit(),
                    replyTo,
                    filter.user());
        }

        EventFilter filter() {
            Set<EventKind> known = kinds.stream()
                    .flatMap(label -> EventKind.of(label).stream())
                    .collect(Collectors.toSet());
            return new EventFilter(topic, partition, group, user, known, sinceMs, after, limit);
        }

        private boolean findsNothing() {
            return !kinds.isEmpty() && filter().kinds().isEmpty();
        }
    }

    /**
     * Events in the format of {@link EventJson}, as many as fit.
     *
     * @param end the sequence number of this broker's newest event
     * @param cut whether there were more events than fit
     */
    public record Answer(List<String> events, long end, boolean cut) implements BrokerService.Message {}

    private static final Logger LOG = LoggerFactory.getLogger(EventResponder.class);

    private EventResponder() {}

    /**
     * Answers from this broker's own log.
     *
     * @param log searches that log, as {@link EventLog#find} does
     * @param blocking threads that may read files
     */
    public static Behavior<Command> create(Function<EventFilter, EventLog.Found> log, Executor blocking) {
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(Ask.class, ask -> {
                    CompletableFuture.runAsync(() -> ask.replyTo().tell(answer(log, ask)), blocking)
                            .exceptionally(EventResponder::failed);
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    /** Without an answer, the asking broker reports this one as silent. */
    private static @Nullable Void failed(Throwable cause) {
        LOG.warn("events cannot be read for another broker", cause);
        return null;
    }

    private static Answer answer(Function<EventFilter, EventLog.Found> log, Ask ask) {
        if (ask.findsNothing()) {
            return new Answer(List.of(), ask.after(), false);
        }
        EventLog.Found found = log.apply(ask.filter());
        List<String> lines = found.events().stream().map(EventJson::encode).toList();
        List<String> fit = linesThatFit(lines, ask.after() >= 0);
        return new Answer(fit, found.end(), fit.size() < lines.size());
    }

    /** Takes as many lines as fit: the first ones if the client continues from there, otherwise the last ones. */
    private static List<String> linesThatFit(List<String> lines, boolean fromTheFirst) {
        int count = 0;
        int chars = 0;
        while (count < lines.size()) {
            chars += lines.get(fromTheFirst ? count : lines.size() - 1 - count).length();
            if (chars > ANSWER_CHARS_MAX) {
                break;
            }
            count++;
        }
        return new ArrayList<>(
                fromTheFirst ? lines.subList(0, count) : lines.subList(lines.size() - count, lines.size()));
    }
}
