package barnabas.queue;

import barnabas.model.ShareState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * What the two buffers of a {@link ShareState} say, and their encoding. docs/internals/log-format.md describes it.
 *
 * @param open all open records, ascending
 * @param base the ranges of the base alone
 * @param failed ascending (rule Q40)
 */
public record SavedRecords(List<SavedRange> open, List<SavedRange> base, SavedDelays delays, List<OffsetRange> failed) {
    private static final byte VERSION = 0;
    private static final List<SavedRange.State> STATES = List.of(SavedRange.State.values());
    private static final int STATE_BITS = 3;
    private static final int NUMBER_BYTES_MAX = 10;
    private static final int RANGE_BYTES_MAX = 4 * NUMBER_BYTES_MAX;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /**
     * Decodes a state that has its base.
     *
     * @throws IllegalArgumentException if a later version has written it
     */
    public static SavedRecords of(ShareState state) {
        ByteBuffer stored = Objects.requireNonNull(state.base()).duplicate();
        List<SavedRange> base = readRanges(stored);
        ByteBuffer head = state.head().duplicate();
        List<SavedRange> changed = readRanges(head);
        return new SavedRecords(
                SavedRange.overlay(base, changed, state.startOffset()), base, readDelays(head), readToTheEnd(stored));
    }

    /** The first part of a base or a head. */
    static ByteBuffer encode(List<SavedRange> ranges) {
        if (ranges.isEmpty()) {
            return NOTHING;
        }
        ByteBuffer out = ByteBuffer.allocate(1 + NUMBER_BYTES_MAX + ranges.size() * RANGE_BYTES_MAX);
        out.put(VERSION);
        ByteUtils.writeUnsignedVarint(ranges.size(), out);
        long end = 0;
        long timeMs = 0;
        for (SavedRange range : ranges) {
            writeOffsets(range.first() - end, range.last() - range.first(), out);
            ByteUtils.writeUnsignedVarint(range.attempts() << STATE_BITS | STATES.indexOf(range.state()), out);
            if (range.state() == SavedRange.State.WAITING) {
                ByteUtils.writeVarlong(range.untilMs() - timeMs, out);
                timeMs = range.untilMs();
            }
            end = range.last() + 1;
        }
        return trimmed(out);
    }

    static ByteBuffer encodeBase(List<SavedRange> open, List<OffsetRange> failed) {
        ByteBuffer ranges = encode(open);
        return failed.isEmpty() ? ranges : endWith(failed, continued(ranges, failed.size()));
    }

    /** A head. */
    static ByteBuffer encode(ByteBuffer ranges, SavedDelays delays) {
        if (delays.intervals().isEmpty()) {
            return ranges;
        }
        ByteBuffer out = continued(ranges, delays.intervals().size());
        ByteUtils.writeVarlong(delays.count(), out);
        DueTime mark = delays.mark();
        ByteUtils.writeVarlong(mark == null ? -1 : mark.offset(), out);
        if (mark != null) {
            ByteUtils.writeVarlong(mark.timeMs(), out);
        }
        return endWith(delays.intervals(), out);
    }

    /** A buffer that begins with the encoded ranges, and has room for a few numbers and so many further ranges. */
    private static ByteBuffer continued(ByteBuffer ranges, int further) {
        return ByteBuffer.allocate(ranges.remaining() + (2 + further) * RANGE_BYTES_MAX)
                .put(ranges.hasRemaining() ? ranges.duplicate() : ByteBuffer.wrap(new byte[] {VERSION, 0}));
    }

    private static ByteBuffer endWith(List<OffsetRange> ranges, ByteBuffer out) {
        long end = 0;
        for (OffsetRange range : ranges) {
            writeOffsets(range.first() - end, range.last() - range.first(), out);
            end = range.last() + 1;
        }
        return trimmed(out);
    }

    /** The coordinator keeps the buffer, so it must not have room to spare. */
    private static ByteBuffer trimmed(ByteBuffer out) {
        return ByteBuffer.allocate(out.position()).put(out.flip()).flip();
    }

    /** Where there are many ranges, most have one offset. These need no length. */
    private static void writeOffsets(long gap, long further, ByteBuffer out) {
        ByteUtils.writeVarlong(further == 0 ? gap : ~gap, out);
        if (further > 0) {
            ByteUtils.writeVarlong(further, out);
        }
    }

    private static OffsetRange readOffsets(long end, ByteBuffer in) {
        long gap = ByteUtils.readVarlong(in);
        long first = end + (gap < 0 ? ~gap : gap);
        return new OffsetRange(first, gap < 0 ? first + ByteUtils.readVarlong(in) : first);
    }

    private static List<SavedRange> readRanges(ByteBuffer in) {
        if (!in.hasRemaining()) {
            return List.of();
        }
        byte version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("the state of a share partition has the unknown version=" + version);
        }
        List<SavedRange> ranges = new ArrayList<>();
        long end = 0;
        long timeMs = 0;
        for (int left = ByteUtils.readUnsignedVarint(in); left > 0; left--) {
            OffsetRange offsets = readOffsets(end, in);
            int tag = ByteUtils.readUnsignedVarint(in);
            SavedRange.State state = STATES.get(tag & ((1 << STATE_BITS) - 1));
            boolean waits = state == SavedRange.State.WAITING;
            timeMs += waits ? ByteUtils.readVarlong(in) : 0;
            ranges.add(new SavedRange(offsets.first(), offsets.last(), state, tag >>> STATE_BITS, waits ? timeMs : 0));
            end = offsets.last() + 1;
        }
        return ranges;
    }

    private static SavedDelays readDelays(ByteBuffer in) {
        if (!in.hasRemaining()) {
            return SavedDelays.NONE;
        }
        long count = ByteUtils.readVarlong(in);
        long markOffset = ByteUtils.readVarlong(in);
        DueTime mark = markOffset < 0 ? null : new DueTime(ByteUtils.readVarlong(in), markOffset);
        return new SavedDelays(count, mark, readToTheEnd(in));
    }

    private static List<OffsetRange> readToTheEnd(ByteBuffer in) {
        List<OffsetRange> ranges = new ArrayList<>();
        long end = 0;
        while (in.hasRemaining()) {
            OffsetRange range = readOffsets(end, in);
            ranges.add(range);
            end = range.last() + 1;
        }
        return ranges;
    }
}
