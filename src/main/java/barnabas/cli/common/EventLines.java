package barnabas.cli.common;

import barnabas.events.Durations;
import barnabas.events.Event;
import barnabas.events.Printable;
import barnabas.events.StoredEvent;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats events as lines for users. Text that may come from clients is made printable. */
public final class EventLines {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    private final ZoneId zone;

    public EventLines(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * {@code 2026-11-23 20:08:04.123  broker 1  orders-3: leads in epoch 5, after 12 ms: broker 2 does not answer}.
     */
    public String line(StoredEvent stored) {
        Event event = stored.event();
        String about = subject(event);
        return head(stored) + (about.isEmpty() ? "" : about + ": ") + description(event) + "\n";
    }

    /** The same without the name of the partition or group, unless the event concerns both. */
    public String lineWithoutSubject(StoredEvent stored) {
        Event event = stored.event();
        return event.group() != null && event.topic() != null ? line(stored) : head(stored) + description(event) + "\n";
    }

    private String head(StoredEvent stored) {
        return TIME.format(Instant.ofEpochMilli(stored.event().timeMs()).atZone(zone)) + "  broker " + stored.broker()
                + "  ";
    }

    private static String subject(Event event) {
        String group = event.group() == null ? "" : "group " + event.group();
        if (event.topic() == null) {
            return Printable.of(group);
        }
        String place = event.partition() < 0 ? event.topic() : event.topic() + "-" + event.partition();
        return Printable.of(group.isEmpty() ? place : group + " in " + place);
    }

    private static String description(Event event) {
        Map<String, String> rest = new TreeMap<>(event.details());
        String what = summary(event, rest);
        String took = event.tookMs() < 0 ? "" : took(event);
        String more = rest.isEmpty()
                ? ""
                : rest.entrySet().stream()
                        .map(detail -> detail.getKey() + "=" + detail.getValue())
                        .collect(Collectors.joining(" ", " (", ")"));
        return Printable.of(what + took + ": " + event.cause() + more);
    }

    private static String took(Event event) {
        return switch (event.kind()) {
            case LEADER_RESIGNED -> ", having led for " + Durations.rounded(event.tookMs());
            // This is how long the controller took to commit its record, and not how long the move took.
            case REPLICAS_MOVED -> "";
            case REQUEST_REFUSED,
                    CONNECTION_REFUSED,
                    ACCESS_DENIED,
                    LOGIN_FAILED,
                    THROTTLED,
                    SHARE_RECORDS_EXPIRED,
                    SHARE_PARTITION_FULL,
                    SHARE_DELAY_SUSPECT,
                    DEAD_LETTER_COPY_OMITTED,
                    DEAD_LETTERS_BLOCKED -> ", within " + Durations.rounded(event.tookMs());
            default -> ", after " + Durations.rounded(event.tookMs());
        };
    }

    /** Describes the event. Details that are part of this description are removed from {@code details}. */
    private static String summary(Event event, Map<String, String> details) {
        return switch (event.kind()) {
            case LEADER_ELECTED -> "leads in epoch " + removeDetail(details, "epoch");
            case LEADER_CHANGED ->
                "follows broker " + removeDetail(details, "leader") + " in epoch " + removeDetail(details, "epoch");
            case LEADER_RESIGNED -> "no longer leads in epoch " + removeDetail(details, "epoch");
            case ELECTION_LOST -> "lost an election";
            case TRANSFER_FAILED -> "is still the leader";
            case VOTERS_CHANGED ->
                "voters are " + removeDetail(details, "to") + ", were " + removeDetail(details, "from");
            case IN_SYNC_CHANGED ->
                "in sync are " + removeDetail(details, "to") + ", were " + removeDetail(details, "from");
            case REPLICA_OFFLINE -> "its replica is offline";
            case REPLICA_ONLINE -> "its replica is online again";
            case LOG_CUT ->
                "truncated its log from " + removeDetail(details, "from") + " to " + removeDetail(details, "to");
            case LOG_DAMAGED -> "cannot read a part of its log";
            case LOG_REPLACED -> "copies its log again from offset " + removeDetail(details, "at");
            case BROKER_STARTED -> "serves at " + removeDetail(details, "address");
            case BROKER_STOPPING -> "stops";
            case BROKER_JOINED -> "sees " + removeDetail(details, "of") + " join";
            case BROKER_DOUBTED -> "cannot reach " + removeDetail(details, "of");
            case BROKER_BACK -> "reaches " + removeDetail(details, "of") + " again";
            case BROKER_LEFT -> "sees " + removeDetail(details, "of") + " leave";
            case FEATURE_LEVEL_RAISED ->
                "raised the feature level from " + removeDetail(details, "from") + " to " + removeDetail(details, "to");
            case BROKER_REGISTERED -> "registered broker " + removeDetail(details, "registered");
            case REBALANCE -> "has generation " + removeDetail(details, "generation");
            case TRANSACTION_TIMED_OUT -> "aborted transaction " + removeDetail(details, "transactionalId");
            case PRODUCER_FENCED -> "fenced the producer of transaction " + removeDetail(details, "transactionalId");
            case SHARE_RECORDS_EXPIRED -> "lost records" + times(details);
            case SHARE_PARTITION_FULL -> "was full" + times(details);
            case DEAD_LETTERS_BLOCKED -> "failed to write dead letters" + times(details);
            case SHARE_RECORDS_DROPPED ->
                "dropped " + removeDetail(details, "records") + " records without dead letters";
            case SHARE_RECORDS_FAILED -> "keeps " + removeDetail(details, "records") + " failed records";
            case SHARE_DELAY_SUSPECT -> "found a suspect delay" + times(details);
            case DEAD_LETTER_COPY_OMITTED -> "wrote a dead letter without its copy" + times(details);
            case CONFIG_CHANGED -> "has new settings (" + removeDetail(details, "keys") + ")";
            case REPLICAS_MOVED -> replicasMoved(details);
            case LEADER_MOVED ->
                "its leadership has moved" + from("broker ", details) + " to broker " + removeDetail(details, "to");
            case BALANCE_PLANNED -> "plans " + removeDetail(details, "moves") + " moves to even out loads";
            case RECORDS_DELETED -> "deleted the records before offset " + removeDetail(details, "before");
            case OFFSETS_RESET -> "set the offsets to " + removeDetail(details, "offsets");
            case REQUEST_REFUSED -> "refused" + times(details);
            case CONNECTION_REFUSED -> "refused a connection" + times(details);
            case ACCESS_DENIED -> "denied access" + times(details);
            case LOGIN_FAILED -> "refused a login" + times(details);
            case THROTTLED -> "throttled" + times(details);
            default -> event.kind().label();
        };
    }

    private static String replicasMoved(Map<String, String> details) {
        String all = removeDetail(details, "to");
        if ("done".equals(details.remove("state"))) {
            details.remove("from"); // These are the old and the new replicas together.
            return "its replicas have moved to " + all;
        }
        return "its replicas move" + from("", details) + " to "
                + Objects.requireNonNullElse(details.remove("target"), all);
    }

    private static String from(String noun, Map<String, String> details) {
        String from = details.remove("from");
        return from == null ? "" : " from " + noun + from;
    }

    private static String times(Map<String, String> details) {
        String times = details.remove("times");
        return times == null ? "" : " " + times + " more times";
    }

    private static String removeDetail(Map<String, String> details, String name) {
        String value = details.remove(name);
        return value == null ? "?" : value;
    }
}
