package barnabas.management.access;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks of passwords and tokens, each of which keeps a processor busy. Addresses take turns, and each has one
 * check running at most. So a client that sends many wrong passwords delays those at other addresses by one check.
 * Thread-safe.
 */
final class LoginQueue {
    static final int RUNNING_MAX = 2;
    static final int WAITING_MAX = 1000;

    /** A check is dropped after this time, because its client has probably left. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private record Check<T>(InetAddress from, Supplier<T> work, CompletableFuture<T> result) {}

    private final Executor blocking;
    /** In the order of their turns. No queue is empty. */
    private final Map<InetAddress, Deque<Check<?>>> waiting = new LinkedHashMap<>();

    private final Set<InetAddress> running = new HashSet<>();

    /** @param blocking threads that may block */
    LoginQueue(Executor blocking) {
        this.blocking = blocking;
    }

    /** Fails with what {@code work} throws, or with a {@link TimeoutException} if the check was dropped. */
    <T> CompletionStage<T> submit(InetAddress from, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<T>().orTimeout(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
        Check<?> dropped = add(new Check<>(from, work, result));
        if (dropped != null) {
            dropped.result().completeExceptionally(new TimeoutException("too many logins are waiting"));
        }
        startNext();
        return result;
    }

    /** Returns the check that has lost its place: the oldest one of the address that has the most. */
    private synchronized @Nullable Check<?> add(Check<?> check) {
        waiting.computeIfAbsent(check.from(), first -> new ArrayDeque<>()).add(check);
        return waiting.values().stream().mapToInt(Deque::size).sum() > WAITING_MAX
                ? take(Collections.max(waiting.values(), Comparator.comparingInt(Deque::size)))
                : null;
    }

    private Check<?> take(Deque<Check<?>> queue) {
        Check<?> first = queue.remove();
        if (queue.isEmpty()) {
            waiting.remove(first.from());
        }
        return first;
    }

    private void startNext() {
        Check<?> check = next();
        if (check != null) {
            blocking.execute(() -> run(check));
        }
    }

    private synchronized @Nullable Check<?> next() {
        if (running.size() < RUNNING_MAX) {
            for (Map.Entry<InetAddress, Deque<Check<?>>> turn : waiting.entrySet()) {
                if (running.add(turn.getKey())) {
                    return take(turn.getValue());
                }
            }
        }
        return null;
    }

    private <T> void run(Check<T> check) {
        try {
            if (!check.result().isDone()) {
                check.result().complete(check.work().get());
            }
        } catch (RuntimeException e) {
            check.result().completeExceptionally(e);
        } finally {
            endTurn(check.from());
            startNext();
        }
    }

    private synchronized void endTurn(InetAddress address) {
        running.remove(address);
        Deque<Check<?>> rest = waiting.remove(address);
        if (rest != null) {
            waiting.put(address, rest);
        }
    }
}
