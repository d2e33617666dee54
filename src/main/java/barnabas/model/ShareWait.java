package barnabas.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A reason for which records of a share partition are not delivered now (rule Q37).
 *
 * @param records how many wait for this reason
 * @param timeMs on the wall clock; -1 if the cause has no time
 */
public record ShareWait(Cause cause, long records, long offset, long timeMs) {
    /** Brokers send each other the position of a constant, so new ones go to the end. */
    public enum Cause {
        /** All locks are taken. The records are the locked ones, and the offset is the first of them. */
        LOCKS,
        /** The record at the offset holds the key for which most records wait (rule Q22). */
        KEY,
        /** The record at the offset needs a member without locks (rule Q39). */
        LAST_DELIVERY,
        /** The back-off of the record at the offset ends first, at the time (rule Q24). */
        BACK_OFF,
        /** Of the delayed records, the one at the offset is due first, at the time (rule Q25). */
        HEADER_DELAY,
        /** The cursor waits at the offset until the time (rule Q27). */
        GROUP_DELAY,
        /** The same, but the time is the timestamp of that batch, and lies in the future. */
        FUTURE_TIMESTAMP,
        /** A transaction that is still open begins at the offset (rule Q12). */
        TRANSACTION;

        /** The name in JSON, such as {@code back-off}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public static Optional<Cause> of(String label) {
            return Arrays.stream(values())
                    .filter(cause -> cause.label().equals(label))
                    .findFirst();
        }
    }
}
