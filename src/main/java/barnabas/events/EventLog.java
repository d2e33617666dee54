package barnabas.events;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the events of a broker in files, and finds them again. Callers put events into a queue of
 * {@value #QUEUED_MAX}. One thread numbers them and writes them to the files. Events that find no room in the queue are
 * counted, and one further event reports their number. If a write fails, only its events are missing in the files.
 */
public final class EventLog implements Events, AutoCloseable {
    static final int QUEUED_MAX = 10_000;

    /** The newest events stay in memory, for clients that poll for new ones. */
    private static final int CACHED_MAX = 1000;

    private static final int WRITTEN_AT_ONCE = 500;
    private static final long POLL_MS = 1000;
    private static final long CLOSE_MAX_MS = 2000;
    private static final Event WAKE = Event.of(EventKind.EVENTS_LOST, 0, "");
    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

    private final int broker;
    private final InstantSource clock;
    private final EventFiles files;
    private final BlockingQueue<Event> queue = new ArrayBlockingQueue<>(QUEUED_MAX);
    private final AtomicLong lost = new AtomicLong();
    private final Repetitions repetitions = new Repetitions();
    private final Deque<StoredEvent> newest = new ArrayDeque<>();
    private final Thread writer;
    private long end;
    private boolean failed;
    private volatile boolean closing;

    /**
     * Opens a broker's events, or begins new files. Throws an {@link UncheckedIOException} if that fails.
     *
     * @param bytesMax limit of all files together
     */
    public static EventLog open(Path folder, int broker, long bytesMax, InstantSource clock) {
        EventLog log = new EventLog(new EventFiles(folder, bytesMax), broker, clock);
        log.writer.start();
        return log;
    }

    private EventLog(EventFiles files, int broker, InstantSource clock) {
        this.files = files;
        this.broker = broker;
        this.clock = clock;
        this.end = files.nextSequence() - 1;
        this.writer = new Thread(this::write, "barnabas-events");
        this.writer.setDaemon(true);
    }

    @Override
    public void emit(Event event) {
        if ((!event.kind().isSummarized() || repetitions.admit(event)) && !queue.offer(event)) {
            lost.incrementAndGet();
        }
    }

    /**
     * The events that match a filter, in the order of their sequence numbers.
     *
     * @param end the sequence number of the newest event of all
     */
    public record Found(List<StoredEvent> events, long end) {}

    /** Finds events. Blocks to read files, unless the newest events in memory suffice. */
    public Found find(EventFilter filter) {
        synchronized (newest) {
            boolean remembersAll = filter.after() >= end
                    || (!newest.isEmpty() && newest.getFirst().sequence() <= filter.after() + 1);
            if (filter.after() >= 0 && remembersAll) {
                return new Found(
                        newest.stream()
                                .filter(filter::matches)
                                .limit(filter.limit())
                                .toList(),
                        end);
            }
        }
        try {
            long before = end();
            return new Found(files.find(filter), before);
        } catch (IOException e) {
            throw new UncheckedIOException("events cannot be read", e);
        }
    }

    private long end() {
        synchronized (newest) {
            return end;
        }
    }

    // runs in the writer's thread

    private void write() {
        List<Event> taken = new ArrayList<>();
        while (!closing || !queue.isEmpty()) {
            try {
                Event first = queue.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    taken.add(first);
                    queue.drainTo(taken, WRITTEN_AT_ONCE - 1);
                }
            } catch (InterruptedException notOurs) {
                closing = true;
            }
            taken.removeIf(WAKE::equals);
            addCounted(taken);
            if (!taken.isEmpty()) {
                store(taken);
                taken.clear();
            }
        }
    }

    private void addCounted(List<Event> taken) {
        long now = clock.millis();
        taken.addAll(repetitions.takeSummaries(now));
        long missed = lost.getAndSet(0);
        if (missed > 0) {
            taken.add(Event.of(EventKind.EVENTS_LOST, now, "more events happened than could be written")
                    .with("times", missed));
        }
    }

    private void store(List<Event> taken) {
        long sequence = files.nextSequence();
        List<StoredEvent> events = new ArrayList<>(taken.size());
        for (Event event : taken) {
            events.add(new StoredEvent(sequence++, broker, event));
        }
        try {
            files.append(events);
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                LOG.warn("events cannot be written: {}", e.toString());
            }
            failed = true;
        }
        synchronized (newest) {
            newest.addAll(events);
            end = sequence - 1;
            while (newest.size() > CACHED_MAX) {
                newest.removeFirst();
            }
        }
    }

    /** Writes the queued events, within a time limit. Later events are lost. */
    @Override
    public void close() {
        closing = true;
        queue.offer(WAKE); // if the queue is full, the writer is awake anyway
        try {
            writer.join(CLOSE_MAX_MS);
            files.close();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warn("the files with this broker's events cannot be closed: {}", e.toString());
        }
    }
}
