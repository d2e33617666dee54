package barnabas.queue;

import barnabas.model.ShareWait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets the records of each key become ready one after the other (rules Q22, Q23). */
final class KeyOrder {
    /** The available, locked and waiting records of one key. */
    private static final class KeyQueue {
        /** Ascending. Most queues have one record. */
        final List<Run> records = new ArrayList<>(1);

        int locked;
        int unsavedEnds;

        @Nullable Run ready;
    }

    private record UnsavedEnd(long key, long change) {}

    private final ReadyRecords ready;
    private final Map<Long, KeyQueue> queues = new HashMap<>();
    private final ArrayDeque<UnsavedEnd> unsaved = new ArrayDeque<>();

    KeyOrder(ReadyRecords ready) {
        this.ready = ready;
    }

    void add(Run record) {
        KeyQueue queue = queueOf(record.keyHash);
        queue.records.add(-1 - Collections.binarySearch(queue.records, record, Run.BY_OFFSET), record);
        queue.locked += record.state == Run.State.LOCKED ? 1 : 0;
        chooseNext(record.keyHash, queue);
    }

    void remove(Run record) {
        KeyQueue queue = queueOf(record.keyHash);
        queue.records.remove(Collections.binarySearch(queue.records, record, Run.BY_OFFSET));
        queue.locked -= record.state == Run.State.LOCKED ? 1 : 0;
        chooseNext(record.keyHash, queue);
    }

    /** A record of this key has ended. The next one has to wait until that change is saved (rule Q23). */
    void holdUntilSaved(long key, long change) {
        KeyQueue queue = queueOf(key);
        queue.unsavedEnds++;
        unsaved.add(new UnsavedEnd(key, change));
        chooseNext(key, queue);
    }

    void onSaved(long change) {
        while (!unsaved.isEmpty() && unsaved.getFirst().change() <= change) {
            long key = unsaved.removeFirst().key();
            KeyQueue queue = queueOf(key);
            queue.unsavedEnds--;
            chooseNext(key, queue);
        }
    }

    /** The keys that are held although their records have ended. */
    int unsavedEnds() {
        return unsaved.size();
    }

    /** Takes time in proportion to the number of keys. */
    Optional<ShareWait> longestWait() {
        return queues.values().stream()
                .map(queue -> queue.records)
                .filter(records -> records.size() > 1)
                .max(Comparator.comparingInt(List::size))
                .map(records -> new ShareWait(ShareWait.Cause.KEY, records.size() - 1, records.get(0).first, -1));
    }

    private KeyQueue queueOf(long key) {
        return queues.computeIfAbsent(key, unknown -> new KeyQueue());
    }

    private void chooseNext(long key, KeyQueue queue) {
        Run first = queue.records.isEmpty() ? null : queue.records.get(0);
        boolean free = queue.locked == 0 && queue.unsavedEnds == 0;
        Run next = free && first != null && first.state == Run.State.AVAILABLE ? first : null;
        if (queue.ready != null) {
            ready.remove(queue.ready);
        }
        if (next != null) {
            ready.add(next);
        }
        queue.ready = next;
        if (first == null && queue.unsavedEnds == 0) {
            queues.remove(key);
        }
    }
}
