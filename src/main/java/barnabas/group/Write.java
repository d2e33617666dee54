package barnabas.group;

import barnabas.model.CoordinatorStep;
import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Records of one group that must be appended together.
 *
 * @param alone whether no other decision on the group may be made until the result of the write is known
 * @param producer the producer whose transaction the records belong to. They need a transactional batch with its id and
 *     epoch. Null if they belong to no transaction
 * @param promises responses that are true as soon as the records are committed. If the write fails, the callers get an
 *     error instead
 */
public record Write(
        String group,
        boolean alone,
        @Nullable TransactionalProducer producer,
        List<GroupRecord> records,
        List<Answer> promises)
        implements CoordinatorStep.Records<Message> {
    public Write {
        records = List.copyOf(records);
        promises = List.copyOf(promises);
    }

    /** A write that belongs to no transaction. */
    Write(String group, boolean alone, List<GroupRecord> records, List<Answer> promises) {
        this(group, alone, null, records, promises);
    }
}
