package barnabas.broker.transaction;

import barnabas.metrics.TransactionMeter;
import barnabas.partition.TransactionCoordination;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;

/**
 * Measures how long the coordinators need to permit writes to transactions.
 *
 * @param nanos a monotonic clock
 */
public record MeasuredCoordination(TransactionCoordination coordinators, TransactionMeter meter, LongSupplier nanos)
        implements TransactionCoordination {
    @Override
    public CompletionStage<JoinResult> join(JoinRequest request) {
        long asked = nanos.getAsLong();
        return coordinators
                .join(request)
                .whenComplete((result, failure) ->
                        meter.verified(nanos.getAsLong() - asked, result == null || result.error() != Errors.NONE));
    }
}
