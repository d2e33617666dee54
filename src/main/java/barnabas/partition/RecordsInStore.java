package barnabas.partition;

import barnabas.tier.RemoteStatus;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The records of a replica that tiered storage holds. The defaults describe a replica that has none. Thread-safe. */
public interface RecordsInStore {
    RecordsInStore NONE = new RecordsInStore() {};

    /** Whether the record at this offset is only in the store, where only the leader reads it (rule U10). */
    default boolean hasOnlyCopyOf(long offset) {
        return false;
    }

    /** A timestamp that such a record has at most, from the list of segments alone (rule U14). */
    default OptionalLong estimateTime(long offset) {
        return OptionalLong.empty();
    }

    /** Null unless this replica leads a tiered partition. Does not block. */
    default @Nullable RemoteStatus status() {
        return null;
    }

    /** Brings such a record into memory for a {@link Replica#fetch} (rule U31). Completes with whether it is there. */
    default CompletionStage<Boolean> load(long offset, Duration atMost) {
        return CompletableFuture.completedFuture(true);
    }
}
