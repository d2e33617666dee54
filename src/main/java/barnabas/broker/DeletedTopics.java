package barnabas.broker;

import barnabas.controller.ControllerApi;
import barnabas.metadata.MorePartitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Finds out whether a topic that this broker does not know was deleted, or whether its metadata are behind (rule X18).
 * Thread-safe.
 */
public record DeletedTopics(ControllerApi controller) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

    /** The result of a marker, but NONE for a topic that the controller does not know either. Never fails. */
    public CompletionStage<Errors> ignoreIfDeleted(String topic, Errors result) {
        if (result != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            return CompletableFuture.completedFuture(result);
        }
        return isUnknownToController(topic).thenApply(isUnknown -> isUnknown ? Errors.NONE : result);
    }

    /** Completes with false if the topic exists, and also if the controller does not answer. Never fails. */
    public CompletionStage<Boolean> isUnknownToController(String topic) {
        // This validation changes nothing, and controllers of every version answer it.
        return controller
                .createPartitions(List.of(new MorePartitions(topic, 0, List.of())), true, ANSWER_MAX)
                .handle((outcomes, failure) ->
                        outcomes != null && outcomes.get(0).error() == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
