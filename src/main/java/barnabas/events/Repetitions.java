package barnabas.events;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes repeated events, so that a flood of refused requests adds only two events to the log: the first one at
 * once, and after {@value #WINDOW_MS} ms one with the number of repetitions. Events whose causes differ only in numbers
 * count as equal, unless the numbers are part of names. Thread-safe.
 */
final class Repetitions {
    static final long WINDOW_MS = 10_000;

    /**
     * How many different events are counted separately within a window. Further ones are counted together, by their
     * kind.
     */
    static final int KEYS_MAX = 1000;

    /** The id of a broker is its name. A summary must not count the failures of one broker as those of another. */
    private static final Pattern NUMBERS = Pattern.compile("(?<!broker-id=|[0-9])[0-9]+");

    /** @param address only for failed logins. Somebody who tries passwords must not hide the failures of others */
    private record Key(
            EventKind kind,
            @Nullable String topic,
            int partition,
            @Nullable String group,
            String cause,
            @Nullable String address) {}

    private static final class Window {
        private final Event first;
        private long more;

        Window(Event first) {
            this.first = first;
        }
    }

    private final Map<Key, Window> windows = new HashMap<>();

    /** Whether the event is new and must be stored. */
    synchronized boolean admit(Event event) {
        Key key = new Key(
                event.kind(),
                event.topic(),
                event.partition(),
                event.group(),
                cause(event),
                event.kind() == EventKind.LOGIN_FAILED ? event.details().get(FailedLogin.ADDRESS) : null);
        if (!windows.containsKey(key) && windows.size() >= KEYS_MAX) {
            key = new Key(event.kind(), null, -1, null, "", null);
        }
        Window window = windows.get(key);
        if (window == null) {
            windows.put(key, new Window(event));
            return true;
        }
        window.more++;
        return false;
    }

    /** The cause of a denial consists of the principal, the operation, the resource and the rule. */
    private static String cause(Event event) {
        return event.kind() == EventKind.ACCESS_DENIED
                ? event.cause()
                : NUMBERS.matcher(event.cause()).replaceAll("#");
    }

    /** One event for each window that has ended and had repetitions. */
    synchronized List<Event> takeSummaries(long nowMs) {
        List<Event> due = new ArrayList<>();
        windows.values().removeIf(window -> {
            boolean over = Math.abs(nowMs - window.first.timeMs()) >= WINDOW_MS;
            if (over && window.more > 0) {
                due.add(summary(window, nowMs));
            }
            return over;
        });
        return due;
    }

    private static Event summary(Window window, long nowMs) {
        Event first = window.first;
        return new Event(
                        nowMs,
                        first.kind(),
                        first.topic(),
                        first.partition(),
                        first.group(),
                        first.cause(),
                        first.tookMs(),
                        first.details())
                .with("times", window.more)
                .took(nowMs - first.timeMs());
    }
}
