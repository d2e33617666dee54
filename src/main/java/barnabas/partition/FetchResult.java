package barnabas.partition;

import barnabas.log.AbortedTransaction;
import barnabas.records.WireBytes;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fetch: whole batches, the first of which contains the requested offset. All fields belong to the same
 * moment (rule C5).
 *
 * @param abortedTransactions the transactions whose records the reader must leave out; null unless it has asked for
 *     committed records only
 */
public record FetchResult(
        Errors error,
        WireBytes batches,
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        @Nullable List<AbortedTransaction> abortedTransactions) {
    public static FetchResult refused(Errors error) {
        return new FetchResult(error, WireBytes.NOTHING, -1, -1, -1, null);
    }

    /** The batches in memory, as returned by {@link Replica#fetch}. */
    public ByteBuffer records() {
        if (batches instanceof WireBytes.InMemory inMemory) {
            return inMemory.bytes();
        }
        throw new IllegalStateException("bytes=" + batches.size() + " are in a file, not in memory");
    }
}
