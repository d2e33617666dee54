package barnabas.transaction;

import barnabas.model.CoordinatorStep;
import org.jspecify.annotations.Nullable;

/**
 * A response to the {@link Caller} with this ticket.
 *
 * @param response the kind of response that {@link TransactionRequest#refused} returns. Null if the request is a late
 *     copy: the broker closes its connection without a response (rule X16)
 */
public record Answer(long ticket, @Nullable Object response) implements CoordinatorStep.Response<Object> {}
