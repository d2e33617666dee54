package barnabas.model;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What one share group has done with one partition, as the leader saves it and the coordinator stores it (rule Q6).
 * The coordinator does not decode the two buffers. Nobody changes them, or moves their positions.
 *
 * @param token fences former leaders (rule Q7)
 * @param sequence orders the saves of one token. It is 0 when the token is new
 * @param startOffset the first unfinished offset, or else the cursor
 * @param cursor the first offset that the share partition has not taken in yet
 * @param unfinished the number of unfinished records below the cursor
 * @param head the open records that differ from the base, and the delayed records. Empty if there are none
 * @param base the open records at some earlier time, and the failed ones. Empty if there were none. Null in a save that keeps the base
 */
public record ShareState(
        long token,
        long sequence,
        long startOffset,
        long cursor,
        long unfinished,
        ByteBuffer head,
        @Nullable ByteBuffer base) {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The state of a share partition that begins at an offset. */
    public static ShareState at(long offset, long token) {
        return new ShareState(token, 0, offset, offset, 0, NOTHING, NOTHING);
    }

    /** The same records for the next leader. */
    public ShareState withToken(long newToken) {
        return new ShareState(newToken, 0, startOffset, cursor, unfinished, head, base);
    }

    /** The same head with another base, or without one. */
    public ShareState withBase(@Nullable ByteBuffer newBase) {
        return new ShareState(token, sequence, startOffset, cursor, unfinished, head, newBase);
    }

    /** The state after a save. */
    public ShareState after(ShareState save) {
        return save.base != null
                ? save
                : new ShareState(
                        save.token, save.sequence, save.startOffset, save.cursor, save.unfinished, save.head, base);
    }
}
