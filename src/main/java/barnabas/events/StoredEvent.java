package barnabas.events;

/**
 * An event as the event log has stored it.
 *
 * @param sequence number of the event in its data directory, from 1; a missing number means that the event was lost
 * @param broker where it happened
 */
public record StoredEvent(long sequence, int broker, Event event) {}
