package barnabas.group;

import barnabas.model.CoordinatorStep;
import org.apache.kafka.common.protocol.Message;

/** A response to the {@link Caller} with this ticket. */
public record Answer(long ticket, Message response) implements CoordinatorStep.Response<Message> {}
