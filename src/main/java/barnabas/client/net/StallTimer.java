package barnabas.client.net;

import java.time.Duration;
import java.util.Collection;

/**
 * Notices when a broker owes a response for longer than {@code stall-after}, on any channel of a client. Nothing else
 * shows that a broker hangs or that its machine is gone. The timer runs only while a response is missing.
 */
final class StallTimer {
    private final Loop loop;
    private final long stallAfterMs;
    private final long repeatMs;
    private final Collection<Channel> channels;
    private final Runnable onStall;
    private boolean isRunning;

    /**
     * @param channels a live view of the client's channels
     * @param onStall runs after each retry back-off for as long as a channel stalls
     */
    StallTimer(Loop loop, ConnectionOptions options, Collection<Channel> channels, Runnable onStall) {
        this.loop = loop;
        this.stallAfterMs = options.stallAfter().toMillis();
        this.repeatMs = Math.min(stallAfterMs, options.retryBackoff().toMillis());
        this.channels = channels;
        this.onStall = onStall;
    }

    boolean isStalled(Channel channel) {
        return channel.responseDueMs() <= loop.nowMs() - stallAfterMs;
    }

    void onSent() {
        if (!isRunning) {
            checkAfter(stallAfterMs);
        }
    }

    private void checkAfter(long ms) {
        isRunning = true;
        loop.after(Duration.ofMillis(Math.max(1, ms)), this::check);
    }

    private void check() {
        isRunning = false;
        long dueMs = channels.stream().mapToLong(Channel::responseDueMs).min().orElse(Long.MAX_VALUE);
        if (dueMs == Long.MAX_VALUE) {
            return;
        }
        long leftMs = dueMs + stallAfterMs - loop.nowMs();
        if (leftMs > 0) {
            // No later than that, because the next request may be due before a fetch that waits.
            checkAfter(Math.min(leftMs, stallAfterMs));
        } else {
            checkAfter(repeatMs);
            onStall.run();
        }
    }
}
