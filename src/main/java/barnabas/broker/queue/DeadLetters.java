package barnabas.broker.queue;

import barnabas.model.PartitionId;
import barnabas.queue.DeadRecord;
import barnabas.queue.QueueSettings;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Writes dead letters (rules Q28 to Q30). Thread-safe. */
public interface DeadLetters {
    /**
     * What one batch has achieved.
     *
     * @param count so many of the first records are written with {@code acks=all}
     * @param failure why the next record was not written, for operators; null if it only needs another batch
     */
    record Written(int count, @Nullable String failure) {}

    /**
     * Writes one batch, for as many of the records as fit. Does not block, and the stage never fails.
     *
     * @param source a partition that this broker leads
     * @param settings they name a dead-letter topic
     */
    CompletionStage<Written> write(String group, PartitionId source, List<DeadRecord> records, QueueSettings settings);
}
