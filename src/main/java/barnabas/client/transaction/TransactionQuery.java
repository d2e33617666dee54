package barnabas.client.transaction;

import barnabas.client.net.Coordinator;
import barnabas.client.net.CoordinatorQuery;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import java.time.Duration;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** One request of a transaction to a coordinator. {@link Reaction} decides after each response. */
public abstract class TransactionQuery<T> extends CoordinatorQuery<T> {
    /** Brokers need little time to write the markers of the previous transaction. */
    private static final Duration MARKERS_PAUSE = Duration.ofMillis(10);

    private final Coordinator coordinator;

    protected TransactionQuery(
            Loop loop, Coordinator coordinator, Duration timeout, String what, Remedy late, Reply<T> reply) {
        super(loop, coordinator, timeout, what, late, reply);
        this.coordinator = coordinator;
    }

    /** Ends the query according to the error, or repeats it. */
    protected final void react(ApiKeys api, Errors error, T result) {
        switch (Reaction.to(api, error)) {
            case CONTINUE -> complete(result);
            case ABORT -> fail(Remedy.RETRY, error);
            case GIVE_UP, FENCED -> fail(Remedy.GIVE_UP, error);
            case REPEAT -> {
                if (error == Errors.CONCURRENT_TRANSACTIONS) {
                    retry("error=" + error, MARKERS_PAUSE);
                } else {
                    coordinator.checkTransient(error); // looks for another coordinator if necessary
                    retry("error=" + error);
                }
            }
        }
    }
}
