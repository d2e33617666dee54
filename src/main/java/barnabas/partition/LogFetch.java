package barnabas.partition;

import barnabas.log.AbortedTransaction;
import barnabas.log.FoundBatches;
import barnabas.log.ReadResult;
import barnabas.records.WireBytes;
import barnabas.tier.CachedReads;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemoteDamageException;
import barnabas.tier.RemotePartition;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;

/**
 * One fetch from a replica as it was at one moment: from its disk, or from what is loaded of the store (rule U10).
 *
 * @param start where this reader sees the log begin
 * @param highWatermark the high watermark that this reader gets
 * @param lastStableOffset the last stable offset that this reader gets
 */
record LogFetch(
        Published now,
        long offset,
        CachedReads.Limits limits,
        IsolationLevel isolation,
        long start,
        long highWatermark,
        long lastStableOffset) {
    /** See {@link Replica#fetch}. */
    static LogFetch ofBroker(Published now, long offset, int maxBytes, boolean minOneBatch) {
        return new LogFetch(
                now,
                offset,
                new CachedReads.Limits(now.highWatermark(), maxBytes, minOneBatch, false),
                IsolationLevel.READ_UNCOMMITTED,
                now.logStart(),
                now.highWatermark(),
                now.lastStableOffset());
    }

    /** See {@link Replica#fetchToSend}. */
    static LogFetch ofClient(Published now, long offset, int maxBytes, boolean minOneBatch, IsolationLevel isolation) {
        return new LogFetch(
                now,
                offset,
                new CachedReads.Limits(now.end(isolation), maxBytes, minOneBatch, true),
                isolation,
                now.earliestOffset(),
                now.latestOffset(offset),
                now.latestStableOffset(offset));
    }

    /**
     * Only the leader reads the store. And a client must not wait at a replica that may never learn of new records
     * (rule T2).
     */
    boolean needsTheLeader() {
        return offset >= start && (offset >= limits.endOffset() || now.isOnlyInStore(offset));
    }

    /**
     * Blocks on the disk, and never on the store.
     *
     * @throws IOException if this replica cannot be read. Damage in the store says nothing about it (rule U12)
     */
    FetchResult read() throws IOException {
        if (offset < start || offset > now.log().endOffset()) {
            return nothing(Errors.OFFSET_OUT_OF_RANGE);
        }
        try {
            return now.isOnlyInStore(offset)
                    ? fromStore()
                    : fromDisk(Math.max(offset, now.log().startOffset()));
        } catch (NotLoadedException loading) {
            return notYet();
        } catch (RemoteDamageException damage) {
            return FetchResult.refused(limits.forClients() ? Errors.KAFKA_STORAGE_ERROR : Errors.CORRUPT_MESSAGE);
        } catch (NoSuchFileException deleted) {
            // The next fetch uses the newer log.
            return now.settings().tiering().enabled() ? notYet() : nothing(Errors.NONE);
        }
    }

    private FetchResult fromStore() throws IOException, NotLoadedException {
        RemotePartition remote = now.remote();
        if (remote == null || (limits.maxBytes() == 0 && !limits.minOneBatch())) {
            return notYet();
        }
        long from = Math.max(offset, now.logStart());
        while (from < now.log().startOffset()) {
            CachedReads.Batches read = remote.reads().read(from, limits);
            if (read.bytes().hasRemaining() || read.nextOffset() == from) {
                return with(Errors.NONE, new WireBytes.InMemory(read.bytes()), read.aborted());
            }
            from = read.nextOffset();
        }
        return fromDisk(from);
    }

    private FetchResult fromDisk(long from) throws IOException {
        ReadResult read = limits.forClients()
                ? now.log().readToSend(from, limits.maxBytes(), limits.endOffset(), limits.minOneBatch())
                : now.log().read(from, limits.maxBytes(), limits.endOffset(), limits.minOneBatch());
        if (read instanceof ReadResult.Found found) {
            return with(Errors.NONE, found.batches(), aborted(from, found.batches()));
        }
        // The segment has just been deleted here. The next fetch finds out whether the store has it.
        return now.settings().tiering().enabled() ? notYet() : nothing(Errors.OFFSET_OUT_OF_RANGE);
    }

    /** The aborted transactions among the batches that were read from {@code from} on (rule X32). */
    private List<AbortedTransaction> aborted(long from, WireBytes batches) throws IOException {
        return isolation != IsolationLevel.READ_COMMITTED || batches.size() == 0
                ? List.of()
                : now.log().abortedTransactions(from, FoundBatches.endOffset(now.log(), from, batches));
    }

    /** Clients wait for records, and other readers must not take none for the end. */
    private FetchResult notYet() {
        return nothing(limits.forClients() ? Errors.NONE : Errors.OFFSET_NOT_AVAILABLE);
    }

    private FetchResult nothing(Errors error) {
        return with(error, WireBytes.NOTHING, List.of());
    }

    private FetchResult with(Errors error, WireBytes batches, List<AbortedTransaction> aborted) {
        return new FetchResult(
                error,
                batches,
                highWatermark,
                lastStableOffset,
                start,
                isolation == IsolationLevel.READ_COMMITTED ? aborted : null);
    }
}
