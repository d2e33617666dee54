package barnabas.gateway;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.events.FailedLogin;
import barnabas.events.Printable;
import barnabas.logging.LogThrottle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs what clients do wrong, and limits the lines per second: for each address and reason, and in all. Then it logs
 * how many lines it suppressed. Many lines of one kind do not hide another kind. Thread-safe.
 */
final class RateLimitedLog {
    /** For each address and reason. */
    static final int LINES_PER_SECOND = 10;
    /** For all lines together. This also bounds the memory that {@link #lines} takes. */
    static final int ALL_LINES_PER_SECOND = 100;

    /** Number of causes that {@link #warnOnce} remembers. */
    static final int ONCE_MAX = 1_000;

    /** Longest line. Names that come from clients can be longer. */
    static final int CHARACTERS_MAX = 500;

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final Pattern NUMBERS = Pattern.compile("[0-9]+");

    /** An address and a reason. The reason is the text of the line without its numbers. */
    private record Cause(InetAddress from, String reason) {}

    private final Logger log;
    private final Events events;
    /** Number of lines in the current second. */
    private final Map<Cause, Integer> lines = new HashMap<>();

    private final LogThrottle<Cause> once = new LogThrottle<>(Long.MAX_VALUE, ONCE_MAX);

    private long secondBegan = System.nanoTime();
    private int allLines;
    private long suppressed;

    /** @param events also gets each line, as an event */
    RateLimitedLog(Logger log, Events events) {
        this.log = log;
        this.events = events;
    }

    /** Logs that a connection was refused or closed. The line begins with the client's address. */
    void warn(InetSocketAddress peer, String reason) {
        String what = line(reason);
        if (tryAcquire(peer, what)) {
            log.warn("peer={} {}", peer, what);
            reportEvent(EventKind.CONNECTION_REFUSED, peer, what);
        }
    }

    /**
     * The same for an error that a client repeats for as long as it runs. There is one line for each address and
     * reason.
     *
     * @param detail the end of the line, which may differ each time
     */
    void warnOnce(InetSocketAddress peer, String reason, String detail) {
        if (once.tryAdmit(new Cause(peer.getAddress(), line(reason)), 0)) {
            warn(peer, reason + detail);
        }
    }

    void error(InetSocketAddress peer, String reason, @Nullable Throwable cause) {
        String what = line(reason);
        if (tryAcquire(peer, what)) {
            log.error("peer={} {}", peer, what, cause);
            reportEvent(EventKind.REQUEST_REFUSED, peer, cause == null ? what : what + ": " + cause);
        }
    }

    /** Reports a failed login as an event. Its line follows when the connection is closed. */
    void loginFailed(InetAddress from, String reason) {
        events.emit(FailedLogin.event("kafka", from, reason));
    }

    private static String line(String text) {
        return Printable.of(text.length() <= CHARACTERS_MAX ? text : text.substring(0, CHARACTERS_MAX) + "...");
    }

    private void reportEvent(EventKind kind, InetSocketAddress peer, String what) {
        events.emit(Event.of(kind, System.currentTimeMillis(), what)
                .with("client", peer.getAddress().getHostAddress()));
    }

    private synchronized boolean tryAcquire(InetSocketAddress peer, String what) {
        long now = System.nanoTime();
        if (now - secondBegan >= SECOND_NANOS) {
            if (suppressed > 0) {
                log.warn("suppressed={} further lines within one second", suppressed);
            }
            secondBegan = now;
            lines.clear();
            allLines = 0;
            suppressed = 0;
        }
        if (allLines < ALL_LINES_PER_SECOND) {
            Cause cause = new Cause(peer.getAddress(), NUMBERS.matcher(what).replaceAll("#"));
            if (lines.merge(cause, 1, Integer::sum) <= LINES_PER_SECOND) {
                allLines++;
                return true;
            }
        }
        suppressed++;
        return false;
    }
}
