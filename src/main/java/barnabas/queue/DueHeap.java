package barnabas.queue;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** A heap of {@link DueTime}s in 16 bytes each. As objects, a million would take more than twice as much. */
final class DueHeap {
    private static final int CAPACITY_MIN = 16;

    private long[] times = {};
    private long[] offsets = {};
    private int size;

    int size() {
        return size;
    }

    long memoryBytes() {
        return 2L * Long.BYTES * times.length;
    }

    DueTime first() {
        return new DueTime(times[0], offsets[0]);
    }

    void add(DueTime due) {
        if (size == times.length) {
            resize(size + Math.max(CAPACITY_MIN, size / 4));
        }
        times[size] = due.timeMs();
        offsets[size] = due.offset();
        for (int at = size++; at > 0 && precedes(at, (at - 1) / 2); at = (at - 1) / 2) {
            swap(at, (at - 1) / 2);
        }
    }

    void removeFirst() {
        swap(0, --size);
        sink(0);
        shrink();
    }

    /** Takes time in proportion to the size. */
    void removeIf(LongPredicate byOffset) {
        int kept = 0;
        for (int at = 0; at < size; at++) {
            if (!byOffset.test(offsets[at])) {
                swap(kept++, at);
            }
        }
        size = kept;
        for (int at = size / 2; at >= 0; at--) {
            sink(at);
        }
        shrink();
    }

    void forEachOffset(LongConsumer visitor) {
        Arrays.stream(offsets, 0, size).forEach(visitor);
    }

    private void sink(int from) {
        int at = from;
        while (2 * at + 1 < size) {
            int left = 2 * at + 1;
            int child = left + 1 < size && precedes(left + 1, left) ? left + 1 : left;
            if (!precedes(child, at)) {
                return;
            }
            swap(at, child);
            at = child;
        }
    }

    private boolean precedes(int a, int b) {
        return times[a] != times[b] ? times[a] < times[b] : offsets[a] < offsets[b];
    }

    private void swap(int a, int b) {
        long time = times[a];
        long offset = offsets[a];
        times[a] = times[b];
        offsets[a] = offsets[b];
        times[b] = time;
        offsets[b] = offset;
    }

    private void shrink() {
        if (times.length > CAPACITY_MIN && size < times.length / 2) {
            resize(Math.max(CAPACITY_MIN, size + size / 4));
        }
    }

    private void resize(int capacity) {
        times = Arrays.copyOf(times, capacity);
        offsets = Arrays.copyOf(offsets, capacity);
    }
}
