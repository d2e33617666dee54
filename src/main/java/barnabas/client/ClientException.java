package barnabas.client;

import barnabas.client.net.Failure;
import barnabas.records.CorruptBatchException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The client could not do what it was asked for. {@link #advice} says whether to try again. The cause, if there is one,
 * is usually Kafka's own exception.
 */
public sealed class ClientException extends KafkaException permits CommitTimeoutException, KafkaConnectionFailed {
    /** What the caller can do. */
    public enum Advice {
        /** Nothing was done. The same operation may succeed later. */
        RETRY,
        /**
         * Nothing was done, and the same operation would fail again. Settings, data or permissions must change first.
         */
        GIVE_UP,
        /** The operation may or may not have taken effect. Repeat it only if doing it twice does no harm. */
        OUTCOME_UNKNOWN
    }

    private final Advice advice;
    private final @Nullable TopicPartition partition;
    private final long offset;

    ClientException(
            Advice advice, String message, @Nullable TopicPartition partition, long offset, @Nullable Throwable cause) {
        super(message, cause);
        this.advice = advice;
        this.partition = partition;
        this.offset = offset;
    }

    static ClientException of(Failure failure) {
        Advice advice = switch (failure.remedy()) {
            case RETRY -> Advice.RETRY;
            case GIVE_UP -> Advice.GIVE_UP;
            case UNKNOWN_OUTCOME -> Advice.OUTCOME_UNKNOWN;
        };
        return new ClientException(advice, failure.message(), failure.partition(), failure.offset(), failure.cause());
    }

    static ClientException ofCommit(Failure failure) {
        return failure.cause() instanceof TimeoutException
                ? new CommitTimeoutException(failure.message())
                : of(failure);
    }

    /** What a future has failed with, without the wrapper that dependent futures add. */
    static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /** The failure of an operation. A failure that is no ClientException says nothing about a retry. */
    static Failure failure(Throwable thrown) {
        Throwable cause = unwrapped(thrown);
        if (!(cause instanceof ClientException known)) {
            return Failure.of(Failure.Remedy.GIVE_UP, String.valueOf(cause), cause);
        }
        Failure.Remedy remedy = switch (known.advice) {
            case RETRY -> Failure.Remedy.RETRY;
            case GIVE_UP -> Failure.Remedy.GIVE_UP;
            case OUTCOME_UNKNOWN -> Failure.Remedy.UNKNOWN_OUTCOME;
        };
        return new Failure(remedy, String.valueOf(known.getMessage()), known.partition, known.offset, known.getCause());
    }

    static ClientException giveUp(String message, @Nullable Throwable cause) {
        return new ClientException(Advice.GIVE_UP, message, null, -1, cause);
    }

    static ClientException giveUp(String message, TopicPartition partition, long offset, @Nullable Throwable cause) {
        return new ClientException(Advice.GIVE_UP, message, partition, offset, cause);
    }

    static ClientException damaged(TopicPartition partition, long offset, CorruptBatchException corrupt) {
        String message = "partition=" + partition + " offset=" + offset + " is damaged: " + corrupt.getMessage();
        return giveUp(message, partition, offset, new CorruptRecordException(message, corrupt));
    }

    static ClientException retry(String message) {
        return new ClientException(Advice.RETRY, message, null, -1, null);
    }

    /** What the caller can do. */
    public Advice advice() {
        return advice;
    }

    /** The partition concerned, if there is one. */
    public Optional<TopicPartition> partition() {
        return Optional.ofNullable(partition);
    }

    /** The offset concerned, if there is one. */
    public OptionalLong offset() {
        return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
