package barnabas.mirror;

import barnabas.metadata.MirrorImage;

/**
 * Limits the bytes per second that one broker fetches for a mirror (rule Y13). A response can be larger than was asked for, so
 * its bytes are paid afterwards.
 */
public final class Throttle {
    /** Unused bytes are saved for this part of a second at most. */
    private static final int SAVED_DIVISOR = 2;

    private long bytesPerSecond = MirrorImage.NO_THROTTLE;
    private double allowed;
    private long atMs;

    /** Call this several times a second. */
    public void advance(long newBytesPerSecond, long nowMs) {
        // A debt from a higher rate would hold back a lower one for long.
        double earned = newBytesPerSecond == bytesPerSecond ? allowed + bytesPerSecond * (nowMs - atMs) / 1000.0 : 0;
        bytesPerSecond = newBytesPerSecond;
        allowed = Math.min(earned, Math.max(0, bytesPerSecond) / (double) SAVED_DIVISOR);
        atMs = nowMs;
    }

    public void onFetched(int bytes) {
        allowed -= bytes;
    }

    /** 0 if nothing may be fetched now. */
    public int nextResponseMax() {
        return bytesPerSecond == MirrorImage.NO_THROTTLE ? Integer.MAX_VALUE : (int) Math.max(0, Math.ceil(allowed));
    }
}
