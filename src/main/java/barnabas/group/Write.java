package barnabas.group;

import barnabas.model.CoordinatorStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records of one group that must be appended together.
 *
 * @param exclusive whether no other decision on the group may be made until the result of the write is known
 * @param producer the producer whose transaction the records belong to. They need a transactional batch with its id and
 *     epoch. Null if they belong to no transaction
 * @param answersOnCommit responses that are true as soon as the records are committed. If the write fails, the callers
 *     get an error instead
 */
public record Write(
        String group,
        boolean exclusive,
        @Nullable TransactionalProducer producer,
        List<GroupRecord> records,
        List<Answer> answersOnCommit)
        implements CoordinatorStep.Records<Object> {
    public Write {
        records = List.copyOf(records);
        answersOnCommit = List.copyOf(answersOnCommit);
    }

    /** A write that belongs to no transaction. */
    Write(String group, boolean exclusive, List<GroupRecord> records, List<Answer> answersOnCommit) {
        this(group, exclusive, null, records, answersOnCommit);
    }

    /** Whether a leader opens or saves a share partition. No request waits for such a write. */
    boolean isOfShareLeader() {
        return !exclusive && records.get(0) instanceof ShareStateRecord;
    }
}
