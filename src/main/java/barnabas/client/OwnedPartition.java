package barnabas.client;

import barnabas.client.consume.Chunk;
import org.apache.kafka.common.TopicPartition;

/**
 * What a source knows of a partition that it owns: how far it is fetched, emitted and committed. No clock, no I/O.
 *
 * <p>reading --its own source is cancelled--> rewinding --settled, or timeout--> reading, with a new feed; reading,
 * rewinding --revoked--> revoking --settled, or timeout--> releasing.
 */
final class OwnedPartition {
    enum Phase {
        READING,
        REWINDING,
        REVOKING,
        RELEASING
    }

    private final boolean committable;
    private PartitionFeed feed;
    private Phase phase = Phase.READING;
    /** Where the feed begins; -1 while this is not known. */
    private long begin = -1;

    private long fetchedUpTo = -1;
    private long highWatermark = -1;
    private long lastTimestamp = -1;
    private int unreadChunks;
    private long committed = -1;
    private long awaitedMax = Long.MAX_VALUE;
    private boolean abandoned;

    /** @param committable whether the stream is expected to commit the emitted records */
    OwnedPartition(PartitionFeed feed, boolean committable) {
        this.feed = feed;
        this.committable = committable;
    }

    TopicPartition partition() {
        return feed.partition();
    }

    PartitionFeed feed() {
        return feed;
    }

    Phase phase() {
        return phase;
    }

    void enter(Phase next) {
        phase = next;
    }

    /** Reading begins anew, with another feed. */
    void restart(PartitionFeed next) {
        feed = next;
        phase = Phase.READING;
        begin = -1;
        fetchedUpTo = -1;
        unreadChunks = 0;
        committed = -1;
        abandoned = false;
    }

    /** The application has chosen the starting offset, and may still change its mind. */
    void setStartOffset(long offset) {
        begin = offset;
    }

    /** Fetching begins at this offset, or continues there because its offset was out of range. */
    void onLocated(long offset) {
        if (feed.emittedUpTo() < 0 && unreadChunks == 0) {
            begin = offset;
        }
        fetchedUpTo = Math.max(fetchedUpTo, offset);
    }

    /** @param position the offset after the chunk */
    void onFetched(Chunk chunk, long position) {
        unreadChunks++;
        fetchedUpTo = position;
        highWatermark = chunk.highWatermark();
        lastTimestamp = chunk.lastTimestamp();
    }

    /** The stage has finished a chunk. */
    void onChunkFinished() {
        unreadChunks--;
    }

    /** Whether a reset has gone back further than the settings allow. */
    boolean isResetTooFar(Chunk next, OffsetResetProtectionSettings limits) {
        long offsets = fetchedUpTo - next.records().nextOffset();
        long millis = lastTimestamp - next.lastTimestamp();
        return limits.enable()
                && offsets > 0
                && (offsets > limits.offsetThreshold()
                        || millis > limits.timeThreshold().toMillis());
    }

    /** Compares positions, not records. Some offsets have no record that is emitted, for example after compaction. */
    boolean isFetchedToItsEnd() {
        return fetchedUpTo >= feed.endOffset();
    }

    boolean isReadToItsEnd() {
        return isFetchedToItsEnd() && unreadChunks == 0;
    }

    void onCommitted(long offset) {
        committed = offset;
    }

    /** Whether the stages that have committed this partition's offsets have ended. */
    void setAbandoned(boolean now) {
        abandoned = now;
    }

    /** From now on, no transaction accepts records of the partition. Only those that one has accepted are awaited. */
    void closeLease() {
        awaitedMax = feed.lease().close();
    }

    /** Whether there is no point in waiting for further commits. */
    boolean isSettled() {
        return !committable || abandoned || committed >= Math.min(feed.emittedUpTo(), awaitedMax);
    }

    /** The offset of the next record to emit; -1 while this is not known. */
    long position() {
        return Math.max(begin, unreadChunks == 0 ? fetchedUpTo : feed.emittedUpTo());
    }

    /**
     * Where another feed must begin so that no record is skipped; -1 if this one has not begun. Of an emitted record,
     * only its commit shows that it was processed.
     */
    long resumesAt() {
        long done = committable ? committed : feed.emittedUpTo();
        return done < 0 ? begin : done;
    }

    /** How many offsets the partition had after {@link #position}, at its last fetch. */
    long lag() {
        return Math.max(0, highWatermark - position());
    }
}
