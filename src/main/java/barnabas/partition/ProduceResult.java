package barnabas.partition;

import barnabas.records.Verdict;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one produced batch, with the fields of Kafka's produce response.
 *
 * @param baseOffset the offset of the batch's first record, or -1 if the batch was refused
 * @param logAppendTimeMs the broker's time if the topic uses LogAppendTime, otherwise -1
 * @param message describes the error for people
 * @param badRecords the indexes of the records because of which the batch was refused; empty if the batch as a whole
 *     was the reason
 * @param isUnwritten whether no log has the batch. After any other refusal, the next leader may still commit it
 */
public record ProduceResult(
        Errors error,
        long baseOffset,
        long logAppendTimeMs,
        long logStartOffset,
        @Nullable String message,
        List<Integer> badRecords,
        boolean isUnwritten) {
    /** The refusal of a batch that no log has, because this replica does not lead. */
    public static final ProduceResult NOT_WRITTEN =
            unwritten(Errors.NOT_LEADER_OR_FOLLOWER, "this replica does not lead");

    public ProduceResult(
            Errors error, long baseOffset, long logAppendTimeMs, long logStartOffset, @Nullable String message) {
        this(error, baseOffset, logAppendTimeMs, logStartOffset, message, List.of(), false);
    }

    /** The refusal of an invalid batch. */
    public static ProduceResult refused(Verdict verdict) {
        return new ProduceResult(verdict.error(), -1, -1, -1, verdict.message(), verdict.records(), true);
    }

    /** The refusal of a batch that was never proposed. */
    static ProduceResult unwritten(Errors error, String message) {
        return new ProduceResult(error, -1, -1, -1, message, List.of(), true);
    }

    public static ProduceResult refused(Errors error, @Nullable String message) {
        return new ProduceResult(error, -1, -1, -1, message);
    }
}
