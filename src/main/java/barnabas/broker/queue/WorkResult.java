package barnabas.broker.queue;

import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import barnabas.queue.QueueStep;
import barnabas.queue.Read;
import barnabas.queue.Scan;
import org.apache.kafka.common.protocol.Errors;

/** The end of something that a {@link GroupDriver} has begun or waits for. */
sealed interface WorkResult {
    record Opened(QueueStep.Open request, OpenedShare answer) implements WorkResult {}

    record Saved(QueueStep.Save request, Errors error, long tookNanos) implements WorkResult {}

    record LettersWritten(QueueStep.Letters request, DeadLetters.Written written) implements WorkResult {}

    record Scanned(Scan request, Scan.Result found) implements WorkResult {}

    record BatchesRead(Read request, LogReads.Batches batches) implements WorkResult {}

    record LogChanged(TopicIdPartition partition) implements WorkResult {}

    /** Work fails only because of a bug. */
    record Failed(Throwable bug) implements WorkResult {}
}
