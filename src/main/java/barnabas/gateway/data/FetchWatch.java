package barnabas.gateway.data;

import barnabas.access.Client;
import barnabas.metadata.MetadataImage;
import barnabas.partition.Replica;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Knows which partitions of a session a fetch must read, so that a fetch costs in proportion to what has changed. A
 * partition is <i>idle</i> once a read has found the client at its end, with no change. All others are <i>due</i>. An
 * idle partition becomes due when its replica reports a change, or when a request names another offset than its end. All become due when the
 * metadata (with topics and ACLs) or the {@link Viewer} changes, and after {@link #IDLE_MAX_NANOS}.
 *
 * <p>A fetch without a session has a watch of its own, in which all partitions stay due. Thread-safe. Replicas never
 * wait for its lock.
 */
final class FetchWatch {
    /**
     * No replica reports the end of its lease, or which followers are in sync (rules T2, C4). Both follow from the
     * links between brokers, so idle partitions are read as often as the links send pings.
     */
    static final long IDLE_MAX_NANOS = 200_000_000;

    /** The parts of a request that decide what it sees of each partition. */
    record Viewer(Client client, IsolationLevel isolation, String rack) {}

    /** A fetch that waits. {@code wake} runs on a replica's thread. */
    record Waiter(IsolationLevel isolation, Runnable wake) {}

    /** A partition to read. Only the watch uses {@code entry}. */
    record Due(FetchEntry entry, PartitionFetch fetch, PartitionLookup.Found found) {}

    /**
     * What one read covers.
     *
     * @param image the metadata by which the replicas were found
     * @param due in the order of reading
     * @param idle the number of partitions that are left out. This broker has a replica of each
     */
    record Pass(long version, MetadataImage image, List<Due> due, int idle) {}

    private final LongSupplier nanos;
    private final Set<FetchEntry> due = new TreeSet<>(Comparator.comparingLong(FetchEntry::order));
    private final Set<FetchEntry> idle = new HashSet<>();
    private final Queue<FetchEntry> changed = new ConcurrentLinkedQueue<>();
    private final List<Waiter> waiters = new CopyOnWriteArrayList<>();
    private final BiConsumer<FetchEntry, IsolationLevel> onChange = this::onChange;

    /** Grows whenever partitions may have become due. The result of an older look makes none of them idle. */
    private long version;

    private long nextOrder;
    private boolean closed;
    /** Weak, because a session that nobody uses stays until its slot is needed. */
    private WeakReference<MetadataImage> lastImage = new WeakReference<>(null);

    private @Nullable Viewer lastViewer;
    private long allDueNanos;

    FetchWatch(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The watch of one fetch that has no session. */
    static FetchWatch withoutSession(List<PartitionFetch> fetches, LongSupplier nanos) {
        FetchWatch watch = new FetchWatch(nanos);
        watch.close();
        fetches.forEach(watch::add);
        return watch;
    }

    synchronized FetchEntry add(PartitionFetch fetch) {
        FetchEntry entry = new FetchEntry(fetch, nextOrder++, onChange);
        due.add(entry);
        return entry;
    }

    synchronized void change(FetchEntry entry, PartitionFetch fetch) {
        version++;
        boolean isAtEnd = entry.confirmsLastResponse(fetch);
        entry.fetch(fetch);
        if (!isAtEnd) {
            makeDue(entry);
        } else if (due.remove(entry)) {
            idle.add(entry);
        }
    }

    synchronized void remove(FetchEntry entry) {
        version++;
        entry.unregister();
        due.remove(entry);
        idle.remove(entry);
    }

    private void onChange(FetchEntry entry, IsolationLevel isolation) {
        changed.add(entry); // BEFORE the wake-up, whose look takes it from there
        for (Waiter waiter : waiters) {
            if (waiter.isolation() == isolation) {
                waiter.wake().run();
            }
        }
    }

    /**
     * The partitions to read now.
     *
     * @param register whether changes after this call must be reported. Only then can a partition become idle
     */
    synchronized Pass beginPass(PartitionLookup partitions, Viewer viewer, boolean register) {
        version++;
        for (FetchEntry entry = changed.poll(); entry != null; entry = changed.poll()) {
            makeDue(entry);
        }
        MetadataImage image = partitions.image();
        long now = nanos.getAsLong();
        boolean mustLookUpAgain = !lastImage.refersTo(image) || !viewer.equals(lastViewer);
        if (mustLookUpAgain || now - allDueNanos >= IDLE_MAX_NANOS) {
            lastImage = new WeakReference<>(image);
            lastViewer = viewer;
            allDueNanos = now;
            makeAllDue();
        }
        List<Due> toRead = new ArrayList<>(due.size());
        for (FetchEntry entry : due) {
            Replica known = mustLookUpAgain ? null : entry.unchangedReplica();
            PartitionLookup.Found found = known == null
                    ? partitions.find(image, entry.fetch().key())
                    : new PartitionLookup.Found(Errors.NONE, known);
            if (found.replica() == null) {
                entry.unregister();
            } else if (register) {
                entry.register(found.replica(), viewer.isolation());
            }
            toRead.add(new Due(entry, entry.fetch(), found));
        }
        return new Pass(version, image, toRead, idle.size());
    }

    /** Makes the partitions idle that have nothing for the client. There is one result for each that was due. */
    synchronized void markIdle(Pass pass, List<PartitionResult> results, IsolationLevel isolation) {
        if (pass.version() != version) {
            return;
        }
        for (int i = 0; i < results.size(); i++) {
            FetchEntry entry = pass.due().get(i).entry();
            if (entry.unchangedReplica() != null && !entry.mustBeReturned(results.get(i)) && entry.isAtEnd(isolation)) {
                due.remove(entry);
                idle.add(entry);
            }
        }
    }

    /**
     * Returns the results that the client must get, and takes them as sent. Partitions with records move to the end of
     * the order, so that each gets its turn if not all fit into one response.
     */
    synchronized List<PartitionResult> takeChanged(Pass pass, List<PartitionResult> results) {
        List<PartitionResult> changedResults = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            FetchEntry entry = pass.due().get(i).entry();
            PartitionResult result = results.get(i);
            if (entry.mustBeReturned(result)) {
                changedResults.add(result);
                makeDue(entry); // another fetch of the session may have made it idle
                entry.onSent(result.data(), pass.version() == version);
            }
            if (result.bytes() > 0 && due.remove(entry)) {
                entry.order(nextOrder++);
                due.add(entry);
            }
        }
        return changedResults;
    }

    /** Wakes a fetch at each change, until it leaves. Call {@link #beginPass} AFTER this, or a change may be missed. */
    synchronized void addWaiter(Waiter waiter) {
        waiters.add(waiter);
    }

    /**
     * Each fetch calls this when it ends, whether it has waited or not.
     *
     * @param disconnected whether its client is gone. Such a client rarely continues its session
     */
    synchronized void removeWaiter(Waiter waiter, boolean disconnected) {
        waiters.remove(waiter);
        if (closed || disconnected) {
            release();
        }
    }

    /** The session has ended. Its registrations end, too, as soon as no fetch waits. */
    synchronized void close() {
        closed = true;
        release();
    }

    private void release() {
        if (waiters.isEmpty()) {
            version++;
            makeAllDue();
            due.forEach(FetchEntry::unregister);
        }
    }

    private void makeDue(FetchEntry entry) {
        if (idle.remove(entry)) {
            due.add(entry);
        }
    }

    private void makeAllDue() {
        due.addAll(idle);
        idle.clear();
    }
}
