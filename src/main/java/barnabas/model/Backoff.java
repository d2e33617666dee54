package barnabas.model;

import java.time.Duration;

/**
 * Pauses between attempts, each twice as long as the one before, up to a limit. There is no jitter, because a broker
 * waits only for its own disk. Not thread-safe.
 */
public final class Backoff {
    private final Duration shortest;
    private final Duration longest;
    private Duration next;

    public Backoff(Duration shortest, Duration longest) {
        this.shortest = shortest;
        this.longest = longest;
        this.next = shortest;
    }

    public Duration next() {
        Duration pause = next;
        Duration twice = pause.multipliedBy(2);
        next = twice.compareTo(longest) < 0 ? twice : longest;
        return pause;
    }

    public void reset() {
        next = shortest;
    }
}
