package barnabas.transaction;

import barnabas.model.CoordinatorStep;
import java.util.List;

/**
 * Records of one transactional id that must be appended together.
 *
 * @param answersOnCommit responses that are true as soon as the records are committed. If the write fails, the callers
 *     get an error instead
 */
public record Write(String transactionalId, List<TransactionRecord> records, List<Answer> answersOnCommit)
        implements CoordinatorStep.Records<Object> {
    public Write {
        records = List.copyOf(records);
        answersOnCommit = List.copyOf(answersOnCommit);
    }
}
