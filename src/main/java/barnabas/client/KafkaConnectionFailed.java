package barnabas.client;

import org.apache.kafka.common.errors.TimeoutException;

/** No broker has responded to the checks that {@link ConsumerSettings#withConnectionChecker} asks for. */
public final class KafkaConnectionFailed extends ClientException {
    private final int attempts;

    KafkaConnectionFailed(int attempts) {
        this("no broker has responded to checks=" + attempts + " of the connection", attempts);
    }

    private KafkaConnectionFailed(String message, int attempts) {
        super(Advice.RETRY, message, null, -1, new TimeoutException(message));
        this.attempts = attempts;
    }

    /** How many checks in a row had no response. */
    public int attempts() {
        return attempts;
    }
}
