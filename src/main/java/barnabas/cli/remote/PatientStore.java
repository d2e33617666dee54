package barnabas.cli.remote;

import barnabas.cli.common.Durations;
import barnabas.events.Printable;
import barnabas.store.MissingObjectException;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import barnabas.store.StoreException.Kind;
import barnabas.store.UnreadableObjectException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The store of a command, which only reads. It waits for minutes while the store fails, and says so. And it tells an
 * object that cannot be read from a store that cannot (rule U37). For one thread.
 */
final class PatientStore implements ObjectStore {
    static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(8);
    private static final Duration REPORTED_EVERY = Duration.ofSeconds(30);

    /** So often an object has to fail while others are served. A store that fails at random seldom does that. */
    private static final int FAILURES_OF_UNREADABLE = 6;

    private static final int PROBE_KEYS_MAX = 3;

    /** Tests have a clock of their own. */
    interface Clock {
        Clock SYSTEM = new Clock() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void sleep(Duration pause) throws InterruptedException {
                Thread.sleep(pause.toMillis());
            }
        };

        long nanoTime();

        void sleep(Duration pause) throws InterruptedException;
    }

    private interface Request<T> {
        T send() throws StoreException;
    }

    private final ObjectStore store;
    private final PrintStream err;
    private final Clock clock;

    /** Objects that show whether the store serves any. The one that was read last is first. */
    private final Deque<String> probeKeys = new ArrayDeque<>();

    private final Set<String> unreadable = new HashSet<>();
    private boolean hasAnswered;

    PatientStore(ObjectStore store, PrintStream err, Clock clock) {
        this.store = store;
        this.err = err;
        this.clock = clock;
    }

    /** The pauses between the attempts of one request. */
    private final class Wait {
        private Duration pause = FIRST_PAUSE;
        private final long beganNanos = clock.nanoTime();
        private Duration reportDue = Duration.ZERO;

        /** Before the first answer, a server that cannot be reached is more likely a wrong setting than an outage. */
        void pauseIfTransient(StoreException failure) throws StoreException {
            if (failure.kind() == Kind.REFUSED || (failure.kind() == Kind.TRANSIENT && !hasAnswered)) {
                throw failure;
            }
            pause(failure);
        }

        void pause(StoreException failure) throws StoreException {
            Duration waited = Duration.ofNanos(clock.nanoTime() - beganNanos);
            if (waited.compareTo(WAIT_MAX) >= 0) {
                throw failure;
            }
            if (waited.compareTo(reportDue) >= 0) {
                reportDue = waited.plus(REPORTED_EVERY);
                err.println("barnabas: Trying again for up to "
                        + Durations.rounded(WAIT_MAX.minus(waited).toSeconds()) + ", because "
                        + Printable.of(String.valueOf(failure.getMessage())) + ".");
            }
            try {
                clock.sleep(pause);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw failure;
            }
            pause = Duration.ofMillis(Math.min(PAUSE_MAX.toMillis(), 2 * pause.toMillis()));
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        Wait wait = new Wait();
        for (int failuresWhileStoreWorks = 0; ; ) {
            try {
                ByteBuffer bytes = store.get(key, position, length);
                addProbeKey(key);
                return bytes;
            } catch (StoreException failed) {
                if (failed.kind() == Kind.THROTTLED || !servesAnotherThan(key)) {
                    failuresWhileStoreWorks = 0;
                    wait.pauseIfTransient(failed);
                } else if (isUnreadable(key, failed, ++failuresWhileStoreWorks)) {
                    unreadable.add(key);
                    throw new UnreadableObjectException(failed);
                } else {
                    wait.pause(failed);
                }
            }
        }
    }

    /** The further blocks of an unreadable object are tried, but not waited for. */
    private boolean isUnreadable(String key, StoreException failure, int failuresWhileStoreWorks) {
        return unreadable.contains(key)
                || failuresWhileStoreWorks >= (failure.kind() == Kind.REFUSED ? 2 : FAILURES_OF_UNREADABLE);
    }

    private boolean servesAnotherThan(String key) throws IOException {
        for (String probeKey : probeKeys) {
            try {
                if (!probeKey.equals(key)) {
                    store.get(probeKey, 0, 1);
                    return true;
                }
            } catch (StoreException | MissingObjectException likewise) {
                // The next one may still be served.
            }
        }
        return false;
    }

    private void addProbeKey(String key) {
        probeKeys.remove(key);
        probeKeys.addFirst(key);
        if (probeKeys.size() > PROBE_KEYS_MAX) {
            probeKeys.removeLast();
        }
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        List<Listed> found = repeat(() -> store.list(folder));
        if (probeKeys.isEmpty() && !found.isEmpty()) {
            for (int index : new int[] {0, found.size() / 2, found.size() - 1}) {
                addProbeKey(found.get(index).key());
            }
        }
        return found;
    }

    @Override
    public Children children(String folder) throws StoreException {
        return repeat(() -> store.children(folder));
    }

    private <T> T repeat(Request<T> listing) throws StoreException {
        for (Wait wait = new Wait(); ; ) {
            try {
                T result = listing.send();
                hasAnswered = true;
                return result;
            } catch (StoreException failed) {
                wait.pauseIfTransient(failed);
            }
        }
    }

    @Override
    public void put(String key, Content content) {
        throw new UnsupportedOperationException("a command only reads the store");
    }

    @Override
    public void delete(String key) {
        throw new UnsupportedOperationException("a command only reads the store");
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
