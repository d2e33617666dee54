package barnabas.gateway.data;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reports refused Produce and Fetch requests as events. Errors that only mean that another replica leads now are left
 * out. The election has its own event, and a broker that hands over thousands of partitions would cause thousands of
 * these errors. Missing permissions have their own events, too.
 */
final class Refusals {
    private static final Set<Errors> LED_BY_ANOTHER = EnumSet.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.LEADER_NOT_AVAILABLE,
            Errors.FENCED_LEADER_EPOCH,
            Errors.UNKNOWN_LEADER_EPOCH,
            Errors.OFFSET_NOT_AVAILABLE);

    private final Events events;

    Refusals(Events events) {
        this.events = events;
    }

    /**
     * Reports an error, except NONE.
     *
     * @param topic the topic's name, or null if the client named an unknown topic
     * @param reason the reason, or null if the error's own message is enough
     */
    void report(
            String request,
            String clientId,
            @Nullable String topic,
            int partition,
            Errors error,
            @Nullable String reason) {
        if (error == Errors.NONE || error == Errors.TOPIC_AUTHORIZATION_FAILED || LED_BY_ANOTHER.contains(error)) {
            return;
        }
        Event event = Event.of(
                        EventKind.REQUEST_REFUSED,
                        System.currentTimeMillis(),
                        error.name() + ": " + (reason == null ? error.message() : reason))
                .with("request", request)
                .with("clientId", clientId);
        events.emit(topic == null ? event : event.at(topic, partition));
    }
}
