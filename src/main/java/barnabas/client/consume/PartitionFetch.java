package barnabas.client.consume;

import java.util.ArrayDeque;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The state of one partition that a consumer reads: the next offset to fetch, the buffered records, and whether a fetch
 * may be sent now. A fetched chunk takes up room in the buffer until it is released, also after it was taken. No clock,
 * no I/O.
 *
 * <p>locating --offset found--> reading; reading --leader of a newer epoch--> validating; validating --the log has this
 * offset--> reading; validating --the log was truncated--> reading at the truncation, or locating; reading --offset out
 * of range--> locating.
 */
final class PartitionFetch {
    enum Phase {
        LOCATING,
        VALIDATING,
        READING
    }

    private final TopicPartition partition;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private Phase phase = Phase.LOCATING;
    private Start start;
    private long offset = -1;
    private int lastEpoch = -1;
    private int validatedEpoch = -1;
    private long heldBytes;
    private int ticket;
    private boolean requestPending;
    private boolean behind;
    private int replica = -1;
    private long notBeforeMs = Long.MIN_VALUE;
    private long quickPauseEndMs = Long.MIN_VALUE;

    PartitionFetch(TopicPartition partition, Start start) {
        this.partition = partition;
        this.start = start;
        if (start instanceof Start.AtOffset at) {
            readFrom(at.offset(), at.leaderEpoch());
        }
    }

    TopicPartition partition() {
        return partition;
    }

    Phase phase() {
        return phase;
    }

    /** Where reading should begin. */
    Start start() {
        return start;
    }

    long offset() {
        return offset;
    }

    int lastEpoch() {
        return lastEpoch;
    }

    /** The starting offset must be found again. Responses to earlier requests are ignored. */
    void locate(Start where) {
        phase = Phase.LOCATING;
        start = where;
        discardPendingRequest();
    }

    void readFrom(long newOffset, int epoch) {
        phase = Phase.READING;
        offset = newOffset;
        lastEpoch = epoch;
        discardPendingRequest();
    }

    /**
     * There is a leader of this epoch. Responses of earlier leaders are ignored, but the log may have been truncated,
     * which must be checked.
     */
    void onLeaderEpoch(int leaderEpoch) {
        if (leaderEpoch <= validatedEpoch) {
            return;
        }
        boolean first = validatedEpoch < 0;
        validatedEpoch = leaderEpoch;
        replica = -1;
        notBeforeMs = Long.MIN_VALUE;
        if (phase == Phase.READING) {
            if (!first || lastEpoch >= 0) {
                discardPendingRequest();
            }
            if (lastEpoch >= 0 && lastEpoch < leaderEpoch) {
                phase = Phase.VALIDATING;
            }
        }
    }

    /** The log was not truncated below the offset. */
    void onValidated() {
        phase = Phase.READING;
        requestPending = false;
    }

    /** The partition is no longer read. Responses to earlier requests are ignored. */
    void abandon() {
        discardPendingRequest();
    }

    private void discardPendingRequest() {
        ticket++;
        requestPending = false;
    }

    /** Marks a request for records or for an offset as sent, and returns the ticket that its response must match. */
    int beginRequest() {
        requestPending = true;
        return ++ticket;
    }

    boolean hasPendingRequest() {
        return requestPending;
    }

    /** Whether a response with this ticket is expected. If so, it is not expected any longer. */
    boolean acceptResponse(int to) {
        if (!requestPending || ticket != to) {
            return false;
        }
        requestPending = false;
        return true;
    }

    /**
     * How many bytes to request now. 0 if the partition is not in the phase for it, has a request in progress, pauses,
     * or has less than half of its buffer free.
     */
    int bytesToRequest(int bufferBytes, long nowMs) {
        long freeBytes = bufferBytes - heldBytes;
        boolean may = phase == Phase.READING && !requestPending && nowMs >= notBeforeMs && freeBytes >= bufferBytes / 2;
        return may ? (int) freeBytes : 0;
    }

    /** The partition pauses until then. */
    void pauseUntil(long ms) {
        notBeforeMs = ms;
    }

    long notBeforeMs() {
        return notBeforeMs;
    }

    /** Until then, the partition is only for fetches that wait for records. */
    void pauseQuickFetchesUntil(long ms) {
        quickPauseEndMs = ms;
    }

    long quickPauseEndMs() {
        return quickPauseEndMs;
    }

    /** Adds a fetched chunk to the buffer. */
    void onFetched(Chunk chunk, long nextOffset, int epoch) {
        chunks.add(chunk);
        heldBytes += chunk.bytes();
        offset = nextOffset;
        behind = nextOffset < chunk.highWatermark();
        lastEpoch = epoch;
    }

    /** The broker has records at the offset, but has returned none. */
    void markBehind() {
        behind = true;
    }

    /** Whether the broker had more records after the last fetched chunk. */
    boolean isBehind() {
        return behind;
    }

    /** Removes the oldest chunk and returns it, or null if there is none. */
    @Nullable Chunk take() {
        return chunks.poll();
    }

    /** A chunk that was taken needs no room any more. It can be from an earlier assignment of the partition. */
    void release(int bytes) {
        heldBytes = Math.max(0, heldBytes - bytes);
    }

    /** The broker to fetch from: the leader, unless it has named a replica nearby. */
    int brokerToFetchFrom(int leader) {
        return replica >= 0 ? replica : leader;
    }

    void preferReplica(int node) {
        replica = node;
    }

    boolean readsFromReplica() {
        return replica >= 0;
    }
}
