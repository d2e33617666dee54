package barnabas.log;

import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.log.flush.UnsafeEnd;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a log between its safe end and a later one.
 *
 * @param hasUnflushedCut see {@link LogFlushes#writeWasCut}
 */
record SegmentEnd(LogToken owner, LogToken.End safe, LogToken.End end, boolean hasUnflushedCut) implements UnsafeEnd {
    @Override
    public @Nullable OwnFlush whyNotCopied() {
        if (hasUnflushedCut) {
            return OwnFlush.UNAVAILABLE;
        }
        return safe.segment() != end.segment() || safe.position() == 0 ? OwnFlush.NEW_SEGMENT : null;
    }

    @Override
    public long token() {
        return safe.token();
    }

    @Override
    public long baseOffset() {
        return safe.segment().baseOffset();
    }

    @Override
    public int position() {
        return safe.position();
    }

    @Override
    public int length() {
        return end.position() - safe.position();
    }

    @Override
    public long endOffset() {
        return end.offset();
    }

    @Override
    public boolean copyTo(ByteBuffer bytes) throws IOException {
        end.segment().read(bytes, position());
        if (!owner.stillHas(end)) {
            return false;
        }
        if (bytes.remaining() < length()) {
            throw new EOFException("segment=" + end.segment().path() + " ends before position=" + end.position());
        }
        return true;
    }

    @Override
    public boolean markSafe() {
        return owner.advanceSafeEnd(end);
    }
}
