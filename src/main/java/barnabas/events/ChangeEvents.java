package barnabas.events;

import barnabas.model.TopicPartition;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports the changes that one user makes without the controller. The Kafka ports and the management port share it, so
 * that a change has the same event on both. Thread-safe.
 *
 * @param request the name of the Kafka API, or the method and the path of the HTTP request
 */
public record ChangeEvents(Events events, Requester requester, String request) {

    /** Reports changes that may or may not have been made, because their leader has failed before it answered. */
    public ChangeEvents withUnknownOutcome() {
        return new ChangeEvents(event -> events.emit(event.with("outcome", "unknown")), requester, request);
    }

    /** All records of the partition below {@code before} are gone. */
    public void recordsDeleted(String topic, int partition, long before) {
        emit(event(EventKind.RECORDS_DELETED).at(topic, partition).with("before", before));
    }

    public void groupDeleted(String group) {
        emit(event(EventKind.GROUP_DELETED).ofGroup(group));
    }

    /** One event for each topic, whose detail {@code offsets} has entries such as {@code 3@1200} for partition 3. */
    public void offsetsReset(String group, Map<TopicPartition, Long> offsets) {
        SortedMap<String, SortedMap<Integer, Long>> byTopic = new TreeMap<>();
        offsets.forEach((at, offset) ->
                byTopic.computeIfAbsent(at.topic(), first -> new TreeMap<>()).put(at.partition(), offset));
        byTopic.forEach((topic, ofTopic) -> {
            StringJoiner positions = new StringJoiner(",");
            ofTopic.forEach((partition, offset) -> positions.add(partition + "@" + offset));
            emit(event(EventKind.OFFSETS_RESET).at(topic).ofGroup(group).with("offsets", positions));
        });
    }

    public void offsetsDeleted(String group, String topic) {
        emit(event(EventKind.OFFSETS_DELETED).at(topic).ofGroup(group));
    }

    public void deadLettersRedelivered(String group, long records) {
        emit(event(EventKind.DEAD_LETTERS_REDELIVERED).ofGroup(group).with("records", records));
    }

    public void failedRecordsDiscarded(String group, long records) {
        emit(event(EventKind.FAILED_RECORDS_DISCARDED).ofGroup(group).with("records", records));
    }

    public void leaderMoved(String topic, int partition, int broker) {
        emit(event(EventKind.LEADER_MOVED).at(topic, partition).with("to", broker));
    }

    /** The subject is empty for the global settings of the schema registry. */
    public void schemasChanged(String subject, Map<String, ?> details) {
        Event event = event(EventKind.SCHEMAS_CHANGED);
        for (Map.Entry<String, ?> detail : details.entrySet()) {
            event = event.with(detail.getKey(), detail.getValue());
        }
        emit(subject.isEmpty() ? event : event.with("subject", subject));
    }

    public void logLevelsChanged(Collection<String> loggers) {
        emit(event(EventKind.CONFIG_CHANGED)
                .with("of", "log levels")
                .with("keys", String.join(", ", new TreeSet<>(loggers))));
    }

    private Event event(EventKind kind) {
        return Event.of(kind, System.currentTimeMillis(), "requested by a client (" + request + ")");
    }

    private void emit(Event event) {
        events.emit(event.by(requester));
    }
}
