package barnabas.mirror;

import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.CorruptBatchException;
import barnabas.records.Fillers;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one leader of a mirrored partition appends for each response of the source, and when it has to stop (rules
 * Y7, Y8, Y11, Y12).
 *
 * <pre>
 * comparing --the source has our last batch, or has deleted it--> copying
 * comparing --the source's high watermark is below our end--> probing
 * probing   --the source accepts our end, so only its high watermark lags--> comparing
 * copying   --a response of another session--> comparing
 * any       --a wrong CRC, or {@link #beginFetching}--> comparing
 * </pre>
 *
 * <p>Fillers are not compared. A leader whose log is empty or ends with one has nothing to compare until it copies a batch.
 */
public final class CopyPlan {
    /** Fillers up to here take 65,536 batches. */
    static final long OFFSET_LIMIT = 1L << 46;

    /** How often the source may return a damaged batch at one offset. */
    public static final int FAILURES_MAX = 3;

    /** The caller appends first, and then fetches from another offset or stops. */
    public record Step(
            @Nullable Append append,
            OptionalLong fetchFrom,
            @Nullable String stop) {
        static final Step NOTHING = new Step(null, OptionalLong.empty(), null);
    }

    /**
     * Batches for the replica.
     *
     * @param batches one in each buffer, without a gap from {@code expectedEnd} on
     * @param missedOffsets how many offsets from {@code expectedEnd} on the source has deleted before they were copied
     * @param hasGaps whether offsets above the source's start have no record, as after a compaction
     */
    public record Append(
            long expectedEnd, List<ByteBuffer> batches, long sourceStart, long missedOffsets, boolean hasGaps) {}

    private enum Phase {
        COMPARING,
        PROBING,
        COPYING
    }

    private final int batchBytesMax;
    private Phase phase = Phase.COPYING;
    private long end;

    /** The last batch that is no filler. Null if there is nothing to compare. */
    private @Nullable BatchHeader last;

    /** What the source has deleted before the mirror first saw it does not count as missed. */
    private boolean isFirstCopy;

    private long session;
    private long knownStart;
    private long corruptOffset = -1;
    private int crcFailures;

    /** Whether the batches that are being planned have gaps. */
    private boolean hasGaps;

    /** @param lastBatch null if the log has no batch */
    public CopyPlan(long end, @Nullable BatchHeader lastBatch, int batchBytesMax) {
        this.end = end;
        this.isFirstCopy = end == 0;
        this.last = lastBatch == null || lastBatch.isFiller() ? null : lastBatch;
        this.batchBytesMax = batchBytesMax;
    }

    /** Where the log ends when all that was planned is appended. */
    public long end() {
        return end;
    }

    /** The newest timestamp in the last batch; -1 if that has none. */
    public long lastTimestamp() {
        return last == null ? BatchHeader.NO_TIMESTAMP : last.maxTimestamp();
    }

    /** Whether the source is known to continue this log. */
    public boolean isCopying() {
        return phase == Phase.COPYING;
    }

    public boolean canCompare() {
        return last != null;
    }

    /** Returns the offset of the first fetch. Call this again after each break, in which the source may have changed. */
    public long beginFetching() {
        phase = last == null ? Phase.COPYING : Phase.COMPARING;
        return last == null ? end : last.baseOffset();
    }

    /**
     * The source has refused an offset at or above its start as out of range. Returns why to stop, or null to try again: a
     * tiered Apache Kafka also refuses offsets that it has, until it has read the list of its remote segments.
     */
    public @Nullable String onOutOfRange(long refusedOffset, long sourceEnd) {
        return sourceEnd >= refusedOffset
                ? null
                : "the source ends before offset " + end + ", so it has lost records that were copied";
    }

    /**
     * Decides what a response of the source adds to the copy.
     *
     * @param ofSession changes with each lost connection. A source that was restored from a backup meanwhile uses its offsets
     *     and its epochs again, so only the comparison shows that
     * @param batches as fetched; the last one can be incomplete
     */
    public Step onResponse(long ofSession, ByteBuffer batches, long namedStart, long sourceEnd) {
        boolean mayBeOtherLog = ofSession != session && phase == Phase.COPYING && last != null;
        session = ofSession;
        hasGaps = false;
        if (phase == Phase.PROBING || mayBeOtherLog) {
            return new Step(null, OptionalLong.of(beginFetching()), null);
        }
        List<ByteBuffer> fetched = new ArrayList<>();
        RecordBatches.forEachHeader(batches, (header, at) -> fetched.add(batches.slice(at, header.sizeInBytes())));
        long sourceStart = namedStart;
        if (!fetched.isEmpty() && isPurge(fetched.getFirst())) {
            // The source is a copy that has missed records. So do we, and our replica decides what that means here
            // (rule Y11).
            sourceStart = Math.max(
                    namedStart, BatchHeader.read(fetched.removeFirst(), 0).baseOffset() + 1);
        }
        if (fetched.isEmpty() && phase == Phase.COMPARING && sourceStart < end) {
            return sourceEnd < end ? probe() : Step.NOTHING;
        }
        Step step = fetched.isEmpty() ? onEmpty(sourceStart, sourceEnd) : onBatches(fetched, sourceStart, sourceEnd);
        isFirstCopy &= end == 0 && sourceEnd > 0;
        return step;
    }

    private static boolean isPurge(ByteBuffer batch) {
        return BatchHeader.read(batch, 0).isPurge() && BatchHeader.hasValidCrc(batch, 0);
    }

    /** A new leader of the source can have our records above its high watermark. Only its refusal shows a loss. */
    private Step probe() {
        phase = Phase.PROBING;
        return new Step(null, OptionalLong.of(end), null);
    }

    private Step onEmpty(long sourceStart, long sourceEnd) {
        phase = Phase.COPYING;
        long from = end;
        List<ByteBuffer> fillers = new ArrayList<>();
        // While the source has records, its start can lie within a batch, and that batch is copied as a whole.
        if (sourceEnd <= sourceStart && sourceEnd > end) {
            if (sourceEnd >= OFFSET_LIMIT) {
                return new Step(null, OptionalLong.empty(), tooHigh(sourceEnd));
            }
            fill(sourceEnd, fillers);
        }
        return new Step(append(from, fillers, sourceStart, end), OptionalLong.empty(), null);
    }

    private Step onBatches(List<ByteBuffer> fetched, long sourceStart, long sourceEnd) {
        long from = end;
        long firstOffset = BatchHeader.read(fetched.get(0), 0).baseOffset();
        List<ByteBuffer> planned = new ArrayList<>(fetched.size());
        for (ByteBuffer batch : fetched) {
            BatchHeader header = BatchHeader.read(batch, 0);
            // The CRC does not cover the base offset.
            boolean isIntact = BatchHeader.hasValidCrc(batch, 0) && header.baseOffset() < sourceEnd;
            String stop = isIntact ? add(header, batch, planned, sourceStart) : countCrcFailure(header);
            if (stop != null || !isIntact) {
                // The log start must not follow a source that has not passed the comparison.
                Append before = planned.isEmpty() ? null : append(from, planned, sourceStart, firstOffset);
                return new Step(before, stop == null ? OptionalLong.of(beginFetching()) : OptionalLong.empty(), stop);
            }
        }
        return new Step(append(from, planned, sourceStart, firstOffset), OptionalLong.empty(), null);
    }

    /** Null if nothing changes. */
    private @Nullable Append append(long from, List<ByteBuffer> planned, long sourceStart, long firstOffset) {
        if (planned.isEmpty() && sourceStart <= knownStart) {
            return null;
        }
        knownStart = Math.max(knownStart, sourceStart);
        long missed = isFirstCopy ? 0 : Math.max(0, Math.min(knownStart, firstOffset) - from);
        return new Append(from, planned, knownStart, missed, hasGaps);
    }

    private @Nullable String countCrcFailure(BatchHeader header) {
        crcFailures = header.baseOffset() == corruptOffset ? crcFailures + 1 : 1;
        corruptOffset = header.baseOffset();
        return crcFailures < FAILURES_MAX
                ? null
                : describe(header) + " does not match its CRC, or lies beyond the source's end";
    }

    /** Returns why the batch cannot follow, or null. */
    private @Nullable String add(BatchHeader header, ByteBuffer batch, List<ByteBuffer> planned, long sourceStart) {
        boolean isComparing = phase == Phase.COMPARING;
        phase = Phase.COPYING;
        if (header.baseOffset() < end) {
            return last != null && ((isComparing && isSame(last, header)) || becameFiller(last, header))
                    ? null
                    : describe(header) + " differs from what was copied, so the source has replaced records";
        }
        String fault = fault(header, batch);
        if (fault != null) {
            return fault;
        }
        hasGaps |= header.baseOffset() > Math.max(end, sourceStart) || header.hasGaps();
        if (header.isRaftControl() || header.isPurge()) {
            fill(header.nextOffset(), planned); // it would pass for an entry of our own
        } else {
            fill(header.baseOffset(), planned);
            planned.add(batch);
            end = header.nextOffset();
            last = header.isFiller() ? last : header;
        }
        return null;
    }

    private void fill(long to, List<ByteBuffer> planned) {
        if (to > end) {
            planned.addAll(Fillers.between(end, to));
            end = to;
        }
    }

    /** Whether the copy has a filler for this batch, behind its last other one. */
    private boolean becameFiller(BatchHeader ours, BatchHeader theirs) {
        return theirs.baseOffset() >= ours.nextOffset()
                && theirs.nextOffset() <= end
                && (theirs.isRaftControl() || theirs.recordCount() == 0);
    }

    /** Compaction on either side keeps the offsets of a batch, but not its bytes. */
    private static boolean isSame(BatchHeader ours, BatchHeader theirs) {
        return ours.baseOffset() == theirs.baseOffset()
                && ours.lastOffset() == theirs.lastOffset()
                && (ours.crc() == theirs.crc() || ours.isCompacted() || theirs.isCompacted());
    }

    private @Nullable String fault(BatchHeader header, ByteBuffer batch) {
        if (header.baseOffset() >= OFFSET_LIMIT) {
            return tooHigh(header.baseOffset());
        }
        if (header.lastOffsetDelta() >= Fillers.OFFSETS_MAX) {
            return describe(header) + " takes more than " + Fillers.OFFSETS_MAX + " offsets";
        }
        if (header.sizeInBytes() > batchBytesMax) {
            return describe(header) + " has " + header.sizeInBytes()
                    + " bytes, more than barnabas.limits.request-bytes";
        }
        try {
            ControlBatches.readEndMarker(batch);
            return null;
        } catch (CorruptBatchException | KafkaException unreadable) {
            return describe(header) + " is a marker that cannot be read: " + unreadable.getMessage();
        }
    }

    private static String tooHigh(long offset) {
        return "the source has the offset " + offset + ", and a mirror copies only offsets below " + OFFSET_LIMIT;
    }

    private static String describe(BatchHeader header) {
        return "the source's batch at offset " + header.baseOffset();
    }
}
