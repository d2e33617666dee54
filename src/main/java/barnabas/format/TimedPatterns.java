package barnabas.format;

import com.google.re2j.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time in which the texts of one record are matched (rule R21). RE2 needs linear time, but its factor can be the size of
 * the pattern, and it does not count its steps. An estimate from that size would refuse usual records.
 */
final class TimedPatterns {
    private static final long NANOS_MAX = 300_000_000;
    private static final long NANOS_PER_CHARACTER = 3_000;

    /** A pause of the whole process must not refuse a record. */
    private static final long NANOS_PER_LOOK_MAX = 30_000_000;

    private static final int READS_PER_LOOK = 64;

    private static final class TimeIsUp extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private long leftNanos;
    private long lookedNanos;
    private @Nullable Pattern tooSlow;

    void beginRecord(int characters) {
        leftNanos = NANOS_MAX + characters * NANOS_PER_CHARACTER;
        tooSlow = null;
    }

    /** Returns false once the time is up, because the validator would log an exception. Call {@link #requireTimeLeft} later. */
    boolean find(Pattern pattern, String text) {
        if (tooSlow != null) {
            return false;
        }
        lookedNanos = System.nanoTime();
        try {
            boolean isFound = pattern.matcher(new Watched(text)).find();
            look();
            return isFound;
        } catch (TimeIsUp late) {
            tooSlow = pattern;
            return false;
        }
    }

    void requireTimeLeft() {
        if (tooSlow != null) {
            throw new UnfitRecordException(
                    "matching its texts takes too long, last with the pattern '" + tooSlow.pattern() + "'");
        }
    }

    private void look() {
        long now = System.nanoTime();
        leftNanos -= Math.min(now - lookedNanos, NANOS_PER_LOOK_MAX);
        lookedNanos = now;
        if (leftNanos < 0) {
            throw new TimeIsUp();
        }
    }

    private final class Watched implements CharSequence {
        private final String text;
        private int reads;

        Watched(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++reads % READS_PER_LOOK == 0) {
                look();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
