package barnabas.group;

import barnabas.model.CoordinatorStep;

/**
 * A response to the {@link Caller} with this ticket.
 *
 * @param response of the class that its {@link GroupInput} names, or a {@link SharesReplaced} around that
 */
public record Answer(long ticket, Object response) implements CoordinatorStep.Response<Object> {}
