package barnabas.coordinator;

import barnabas.records.BatchFields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Appends the writes that wait together, with several batches under way. A later batch can succeed although an earlier one
 * fails, so this suits state machines in which a key has only one write at a time. Only the writes that wait count towards
 * the limit.
 */
public final class PipelinedQueue<W> implements WriteQueue<W> {
    /** With more batches at the same time, each would contain less. */
    private static final int UNDER_WAY_MAX = 4;

    private final Deque<EncodedWrite<W>> waiting = new ArrayDeque<>();
    private long bytes;
    private int underWay;

    @Override
    public boolean isFull() {
        return bytes >= BYTES_MAX;
    }

    @Override
    public boolean isIdle() {
        return underWay == 0;
    }

    @Override
    public void add(EncodedWrite<W> write) {
        waiting.add(write);
        bytes += write.bytes();
    }

    @Override
    public void drain(Consumer<WriteBatch<W>> append) {
        while (!waiting.isEmpty() && underWay < UNDER_WAY_MAX) {
            WriteBatch<W> batch = new WriteBatch<>(BatchFields.at(0, -1));
            while (!waiting.isEmpty() && batch.offer(waiting.element())) {
                waiting.remove();
            }
            bytes -= batch.bytes();
            underWay++;
            append.accept(batch);
        }
    }

    @Override
    public void done(WriteBatch<W> batch) {
        underWay--;
    }
}
