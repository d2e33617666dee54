package barnabas.coordinator;

import java.util.function.Consumer;

/** Decides which writes of a coordinator share a batch, and how many appends are under way at once. Used by one actor. */
public interface WriteQueue<W> {
    /** Limit on the encoded records in a queue. */
    long BYTES_MAX = 8L * 1024 * 1024;

    /** Whether {@link #BYTES_MAX} is reached. Clients that want to write are then told to try again. */
    boolean isFull();

    /** Whether no append is under way. */
    boolean isIdle();

    void add(EncodedWrite<W> write);

    /** Hands out the batches that can be appended now. */
    void drain(Consumer<WriteBatch<W>> append);

    /** The append of a batch has ended, with whatever result. */
    void done(WriteBatch<W> batch);
}
