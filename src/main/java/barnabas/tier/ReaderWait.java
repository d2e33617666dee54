package barnabas.tier;

import java.time.Duration;
import java.util.Locale;

/** How long a reader has waited for records that are only in the store, and for what (rule U36). */
public record ReaderWait(Duration length, Cause cause) {
    /** What holds up a load. */
    public enum Cause {
        /** The request is under way, or has failed. */
        STORE,
        /** The loads of other readers fill the link to the store. */
        LINK,
        /** Other readers have all the room in the cache. */
        CACHE;

        /** Its name in JSON and in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
