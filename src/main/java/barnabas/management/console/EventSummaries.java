package barnabas.management.console;

import barnabas.management.http.PathNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes events for people. Events of the same kind, with the same cause and at about the same time, share a row.
 * So a broker that fails with a hundred leaderships does not fill the page with elections.
 */
final class EventSummaries {
    /** The kinds of events that show which brokers came and went, and what became of their partitions. */
    static final List<String> FAILOVER_KINDS = List.of(
            "broker-started",
            "broker-stopping",
            "broker-joined",
            "broker-doubted",
            "broker-back",
            "broker-left",
            "clock-doubted",
            "clock-trusted",
            "leader-elected",
            "transfer-failed",
            "replica-offline",
            "replica-online",
            "log-replaced",
            "log-damaged",
            "log-contradicted",
            "flush-log-damaged",
            "flush-log-failed",
            "data-at-risk",
            "balance-planned",
            "events-lost");

    /** The kinds of events of which there is one for each partition that moves. */
    static final List<String> MOVE_KINDS = List.of("replicas-moved", "leader-moved");

    private static final Set<String> GOOD = Set.of(
            "broker-started",
            "broker-joined",
            "broker-back",
            "clock-trusted",
            "replica-online",
            "store-available",
            "topic-created");
    private static final Set<String> BAD = Set.of(
            "broker-doubted",
            "broker-left",
            "clock-doubted",
            "replica-offline",
            "transfer-failed",
            "log-damaged",
            "log-contradicted",
            "flush-log-damaged",
            "flush-log-failed",
            "data-at-risk",
            "store-unavailable",
            "store-not-shared",
            "remote-damaged",
            "share-records-expired",
            "share-records-dropped",
            "share-records-failed",
            "dead-letters-blocked",
            "events-lost");
    private static final Set<String> WARNING = Set.of(
            "broker-stopping",
            "log-cut",
            "log-replaced",
            "transaction-timed-out",
            "producer-fenced",
            "share-partition-full",
            "share-delay-suspect",
            "dead-letter-copy-omitted",
            "throttled",
            "request-refused",
            "access-denied",
            "login-failed",
            "connection-refused",
            "records-deleted",
            "group-deleted",
            "topic-deleted");
    private static final Set<String> PARTITION_DETAILS = Set.of("epoch", "attemptsBefore", "before");
    private static final Set<String> MOVE_DETAILS = Set.of("from", "to", "target");

    private static final long MERGE_WINDOW_MS = 3000;
    private static final int SUBJECTS_MAX = 4;

    private EventSummaries() {}

    /** The tone of an event: "good", "warn", "bad", "change", "move" or "info". */
    static String tone(String kind) {
        if (kind.equals("leader-elected")) {
            return "change";
        } else if (MOVE_KINDS.contains(kind) || kind.equals("balance-planned")) {
            return "move";
        } else if (GOOD.contains(kind)) {
            return "good";
        } else if (BAD.contains(kind)) {
            return "bad";
        }
        return WARNING.contains(kind) ? "warn" : "info";
    }

    /** The sign for a tone. Its shape differs too, for readers who cannot tell the colours apart. */
    static String sign(String tone) {
        return switch (tone) {
            case "good" -> "✓";
            case "bad" -> "✕";
            case "warn" -> "▲";
            case "change" -> "◆";
            case "move" -> "→";
            default -> "•";
        };
    }

    static long timeMs(Map<String, Object> event) {
        return Instant.parse(text(event, "time")).toEpochMilli();
    }

    /**
     * The rows for events from {@code /api/events}, newest first.
     *
     * @param events in order of time
     */
    static List<Map<String, @Nullable Object>> rows(List<Map<String, Object>> events) {
        List<Row> rows = new ArrayList<>();
        Map<String, Row> open = new LinkedHashMap<>();
        for (Map<String, Object> event : events) {
            String key = key(event);
            Row row = open.get(key);
            if (row == null || timeMs(event) - row.firstMs > MERGE_WINDOW_MS) {
                row = new Row(event);
                open.put(key, row);
                rows.add(row);
            }
            row.add(event);
        }
        Collections.reverse(rows);
        return rows.stream().map(Row::model).toList();
    }

    /**
     * The key that the events of one row share. Reports of several brokers about another broker share a row. Events of
     * partitions and consumer groups share one only if they are from the same broker.
     */
    private static String key(Map<String, Object> event) {
        String kind = text(event, "kind");
        String reporter = event.containsKey("partition") || event.containsKey("group") || kind.equals("broker-started")
                ? text(event, "broker")
                : "";
        return String.join(
                "\0",
                kind,
                sharedCause(event),
                text(event, "group"),
                sharedDetails(event).toString(),
                reporter);
    }

    /** The cause of the balancer's move is its reason, a colon, and figures that differ for each move. */
    private static String sharedCause(Map<String, Object> event) {
        String cause = text(event, "cause");
        return MOVE_KINDS.contains(text(event, "kind")) ? cause.split(": ", 2)[0] : cause;
    }

    private static Map<String, Object> sharedDetails(Map<String, Object> event) {
        Map<String, Object> details = new TreeMap<>(details(event));
        details.keySet().removeAll(MOVE_KINDS.contains(text(event, "kind")) ? MOVE_DETAILS : PARTITION_DETAILS);
        return details;
    }

    private static String text(Map<String, Object> event, String name) {
        return String.valueOf(event.getOrDefault(name, ""));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> details(Map<String, Object> event) {
        return (Map<String, Object>) event.getOrDefault("details", Map.of());
    }

    private static final class Row {
        private final Map<String, Object> first;
        private final long firstMs;
        private final Set<Integer> brokers = new TreeSet<>();
        private final List<Map<String, Object>> subjects = new ArrayList<>();
        private int count;
        private long tookMs = -1;

        Row(Map<String, Object> first) {
            this.first = first;
            this.firstMs = timeMs(first);
        }

        void add(Map<String, Object> event) {
            count++;
            brokers.add(((Number) event.getOrDefault("broker", -1)).intValue());
            tookMs = Math.max(tookMs, ((Number) event.getOrDefault("tookMs", -1)).longValue());
            Map<String, Object> subject = subject(event);
            if (!subject.isEmpty() && subjects.size() < SUBJECTS_MAX && !subjects.contains(subject)) {
                subjects.add(subject);
            }
        }

        private static Map<String, Object> subject(Map<String, Object> event) {
            if (event.containsKey("topic")) {
                String topic = text(event, "topic");
                return Map.of(
                        "text",
                        event.containsKey("partition") ? topic + "-" + text(event, "partition") : topic,
                        "href",
                        "/topics/" + TextFilters.segment(topic));
            }
            String group = text(event, "group");
            return group.isEmpty() ? Map.of() : Map.of("text", group, "href", "/groups/" + PathNames.encode(group));
        }

        Map<String, @Nullable Object> model() {
            String kind = text(first, "kind");
            Map<String, @Nullable Object> model = new LinkedHashMap<>();
            model.put("timeMs", firstMs);
            model.put("kind", kind);
            model.put("tone", tone(kind));
            model.put("sign", sign(tone(kind)));
            model.put("brokers", List.copyOf(brokers));
            model.put("subjects", subjects);
            // An event of a share partition concerns a group too.
            model.put("group", first.containsKey("topic") ? first.get("group") : null);
            model.put("more", Math.max(0, count - Math.max(1, subjects.size())));
            model.put("cause", count > 1 ? sharedCause(first) : text(first, "cause"));
            model.put("tookMs", tookMs < 0 ? null : tookMs);
            model.put("details", count > 1 ? sharedDetails(first) : new TreeMap<>(details(first)));
            return model;
        }
    }
}
