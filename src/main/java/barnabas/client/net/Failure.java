package barnabas.client.net;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Why something that the application has requested failed. The public API turns it into a {@code ClientException}.
 *
 * @param partition the partition concerned, or null
 * @param offset the offset concerned, or -1
 * @param cause usually Kafka's own exception
 */
public record Failure(
        Remedy remedy,
        String message,
        @Nullable TopicPartition partition,
        long offset,
        @Nullable Throwable cause) {
    /** What the caller may do. */
    public enum Remedy {
        /** Nothing was done. The same operation may succeed later. */
        RETRY,
        /** Nothing was done, and the same operation would fail again. */
        GIVE_UP,
        /** The operation may or may not have taken effect. */
        UNKNOWN_OUTCOME
    }

    /** No broker responds. */
    public static Failure unreachable(String reason) {
        String message = "no broker can be reached: " + reason;
        return of(Remedy.RETRY, message, new TimeoutException(message));
    }

    public static Failure of(Remedy remedy, String message, @Nullable Throwable cause) {
        return new Failure(remedy, message, null, -1, cause);
    }
}
