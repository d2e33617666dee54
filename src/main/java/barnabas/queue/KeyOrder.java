package barnabas.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets the records of each key become ready one after the other (rules Q22, Q23). */
final class KeyOrder {
    /** The available, locked and waiting records of one key. */
    private static final class Line {
        /** Ascending. Most lines have one record. */
        final List<Run> records = new ArrayList<>(1);

        int locked;
        int unsavedEnds;

        @Nullable Run ready;
    }

    private record UnsavedEnd(long key, long change) {}

    private final ReadyRecords ready;
    private final Map<Long, Line> lines = new HashMap<>();
    private final ArrayDeque<UnsavedEnd> unsaved = new ArrayDeque<>();

    KeyOrder(ReadyRecords ready) {
        this.ready = ready;
    }

    void add(Run record) {
        Line line = line(record.key);
        line.records.add(-1 - Collections.binarySearch(line.records, record, Run.BY_OFFSET), record);
        line.locked += record.state == Run.State.LOCKED ? 1 : 0;
        chooseNext(record.key, line);
    }

    void remove(Run record) {
        Line line = line(record.key);
        line.records.remove(Collections.binarySearch(line.records, record, Run.BY_OFFSET));
        line.locked -= record.state == Run.State.LOCKED ? 1 : 0;
        chooseNext(record.key, line);
    }

    /** A record of this key has ended. The next one has to wait until that change is saved (rule Q23). */
    void holdUntilSaved(long key, long change) {
        Line line = line(key);
        line.unsavedEnds++;
        unsaved.add(new UnsavedEnd(key, change));
        chooseNext(key, line);
    }

    void saved(long change) {
        while (!unsaved.isEmpty() && unsaved.getFirst().change() <= change) {
            long key = unsaved.removeFirst().key();
            Line line = line(key);
            line.unsavedEnds--;
            chooseNext(key, line);
        }
    }

    /** The keys that are held although their records have ended. */
    int unsavedEnds() {
        return unsaved.size();
    }

    private Line line(long key) {
        return lines.computeIfAbsent(key, unknown -> new Line());
    }

    private void chooseNext(long key, Line line) {
        Run first = line.records.isEmpty() ? null : line.records.get(0);
        boolean free = line.locked == 0 && line.unsavedEnds == 0;
        Run next = free && first != null && first.state == Run.State.AVAILABLE ? first : null;
        if (line.ready != null) {
            ready.remove(line.ready);
        }
        if (next != null) {
            ready.add(next);
        }
        line.ready = next;
        if (first == null && line.unsavedEnds == 0) {
            lines.remove(key);
        }
    }
}
