package barnabas.management.doctor;

import barnabas.events.Event;
import barnabas.events.EventJson;
import barnabas.events.EventKind;
import barnabas.events.Printable;
import barnabas.events.StoredEvent;
import barnabas.management.doctor.StuckQueue.Obstacle;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What share groups have lost within the last hour. It leaves no trace in their state, so only events show it. */
public final class QueueLosses {
    private static final Duration RECENT = Duration.ofHours(1);
    private static final int EVENTS_MAX = 1000;

    private enum Loss {
        EXPIRED(
                EventKind.SHARE_RECORDS_EXPIRED,
                "lost records",
                "raise the retention of the topic, or add consumers; `barnabas why --group` shows all losses"),
        DROPPED(
                EventKind.SHARE_RECORDS_DROPPED,
                "dropped records without dead letters",
                "set errors.deadletterqueue.topic.name with `barnabas group config`;"
                        + " `barnabas consume --from OFFSET` still shows the records"),
        SUSPECT_DELAY(
                EventKind.SHARE_DELAY_SUSPECT,
                "found suspect delays",
                "correct the header in the producer, or raise the retention of the topic"),
        OMITTED_COPY(
                EventKind.DEAD_LETTER_COPY_OMITTED,
                "written dead letters without their copies",
                "`barnabas group redeliver` needs no copies, as long as the records are in their topic");

        private final EventKind kind;
        private final String what;
        private final String advice;

        Loss(EventKind kind, String what, String advice) {
            this.kind = kind;
            this.what = what;
            this.advice = advice;
        }
    }

    private QueueLosses() {}

    /**
     * Reports one obstacle for each group and kind of loss.
     *
     * @param group null for all groups
     */
    public static void find(ApiReader api, @Nullable String group, BiConsumer<String, Obstacle> report)
            throws InterruptedException {
        // One query for each kind, so that a frequent one hides no other.
        for (Loss loss : Loss.values()) {
            recentEvents(api, group, loss.kind).stream()
                    .map(StoredEvent::event)
                    .collect(Collectors.groupingBy(
                            event -> String.valueOf(event.group()), TreeMap::new, Collectors.toList()))
                    .forEach((name, events) -> report.accept(name, describe(loss, events)));
        }
    }

    private static List<StoredEvent> recentEvents(ApiReader api, @Nullable String group, EventKind kind)
            throws InterruptedException {
        String path =
                "/api/events?kind=" + kind.label() + "&since=" + Instant.now().minus(RECENT) + "&limit=" + EVENTS_MAX
                        + (group == null ? "" : "&group=" + URLEncoder.encode(group, StandardCharsets.UTF_8));
        List<StoredEvent> events = new ArrayList<>();
        try {
            api.get(path)
                    .path("events")
                    .forEach(event -> EventJson.decode(event.toString()).ifPresent(events::add));
        } catch (ApiReader.RequestFailed refused) {
            if (!refused.sentence().startsWith("kind=")) { // a broker of an older version does not know this kind
                throw refused;
            }
        }
        return events;
    }

    private static Obstacle describe(Loss loss, List<Event> events) {
        Event last = events.getLast();
        long records = events.stream()
                .mapToLong(event -> Long.parseLong(event.details().getOrDefault("records", "0")))
                .sum();
        return new Obstacle(
                Printable.of("it has " + loss.what + " within the last hour"
                        + (records == 0 ? "" : " (at least " + records + ")") + ", last in " + last.topic() + "-"
                        + last.partition() + ": " + last.cause()),
                loss.advice);
    }
}
