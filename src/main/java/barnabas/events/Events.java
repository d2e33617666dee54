package barnabas.events;

/** Accepts events for the broker's event log. Thread-safe. Never waits and never throws. */
@FunctionalInterface
public interface Events {
    /** Ignores all events. */
    Events NONE = event -> {};

    void emit(Event event);
}
