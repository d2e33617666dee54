package barnabas.client;

import org.apache.kafka.common.errors.TimeoutException;

/** A commit has not succeeded within {@code commit-timeout}. It may still have taken effect. */
public final class CommitTimeoutException extends ClientException {
    public CommitTimeoutException(String message) {
        super(Advice.OUTCOME_UNKNOWN, message, null, -1, new TimeoutException(message));
    }
}
