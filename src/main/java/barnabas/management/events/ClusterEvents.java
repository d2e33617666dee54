package barnabas.management.events;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.events.EventFilter;
import barnabas.events.EventJson;
import barnabas.events.StoredEvent;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the events of all brokers. It asks the {@link EventResponder} of each. Thread-safe. */
public final class ClusterEvents {
    /** A broker that has not answered after this time is left out. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    private static final Comparator<StoredEvent> BY_TIME = Comparator.comparingLong(
                    (StoredEvent stored) -> stored.event().timeMs())
            .thenComparingInt(StoredEvent::broker)
            .thenComparingLong(StoredEvent::sequence);

    /**
     * The events that were found.
     *
     * @param events in order of time, by the clocks of their brokers
     * @param ends for each broker that answered, the sequence number up to which its events were searched
     * @param silent the brokers that did not answer
     */
    public record Found(List<StoredEvent> events, Map<BrokerId, Long> ends, Set<BrokerId> silent) {}

    private final BrokerService<EventResponder.Command> service;

    public ClusterEvents(ClusterView cluster) {
        this.service = new BrokerService<>(cluster, EventResponder.NAME, FeatureLevel.FIRST, ANSWER_MAX);
    }

    /** The newest events that match the filter, from the whole cluster or from the broker {@code only}. Never fails. */
    public CompletionStage<Found> last(EventFilter filter, @Nullable BrokerId only) {
        return ask(only, broker -> filter).thenApply(found -> {
            int from = Math.max(0, found.events().size() - filter.limit());
            List<StoredEvent> last = found.events().subList(from, found.events().size());
            return new Found(List.copyOf(last), found.ends(), found.silent());
        });
    }

    /**
     * The events after a position, for clients that follow the events. A broker that is not in {@code since} is
     * searched from its first event.
     *
     * @param since for each broker, the sequence number up to which its events were searched; continue with
     *     {@link Found#ends}
     */
    public CompletionStage<Found> next(EventFilter filter, @Nullable BrokerId only, Map<BrokerId, Long> since) {
        return ask(only, broker -> filter.after(since.getOrDefault(broker, 0L))).thenApply(found -> {
            Map<BrokerId, Long> ends = new TreeMap<>(since);
            ends.putAll(found.ends());
            return new Found(found.events(), ends, found.silent());
        });
    }

    private CompletionStage<Found> ask(@Nullable BrokerId only, Function<BrokerId, EventFilter> filter) {
        return service.<EventResponder.Answer>askEach(
                        only == null ? brokers() : Set.of(only),
                        broker -> service.ask(broker, replyTo -> EventResponder.Ask.of(filter.apply(broker), replyTo)))
                .thenApply(answers -> {
                    List<StoredEvent> events = new ArrayList<>();
                    Map<BrokerId, Long> ends = new TreeMap<>();
                    answers.received()
                            .forEach((broker, answer) -> ends.put(broker, add(answer, filter.apply(broker), events)));
                    events.sort(BY_TIME);
                    return new Found(events, ends, answers.silent());
                });
    }

    /** Includes this broker, which has events before it has registered. */
    private Set<BrokerId> brokers() {
        Set<BrokerId> all = new TreeSet<>(service.cluster().registered());
        all.add(service.cluster().self());
        return all;
    }

    /** Adds the events of an answer. Returns the sequence number up to which the broker's events were searched. */
    private static long add(EventResponder.Answer answer, EventFilter filter, List<StoredEvent> events) {
        List<StoredEvent> decoded = answer.events().stream()
                .map(EventJson::decode)
                .flatMap(Optional::stream)
                .toList();
        // A broker of version 0.2.0 or older ignores the user of the filter.
        decoded.stream().filter(filter::matches).forEach(events::add);
        boolean more = answer.cut() || decoded.size() >= filter.limit();
        return more && !decoded.isEmpty() ? decoded.getLast().sequence() : answer.end();
    }
}
