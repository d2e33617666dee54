package barnabas.broker;

import barnabas.controller.ControllerApi;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TieringConfigs;
import barnabas.metadata.TopicImage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a topic's tiering is switched off, or whether this broker's metadata are behind (rule U20).
 * Thread-safe.
 *
 * @param controller null until this broker has registered
 */
public record SwitchOffCheck(Supplier<MetadataImage> image, Supplier<@Nullable ControllerApi> controller) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    /** Completes with false if the controller does not answer. Never fails. */
    public CompletionStage<Boolean> confirmOff(Uuid topicId) {
        ControllerApi api = controller.get();
        TopicImage topic = image.get().topic(topicId);
        if (api == null || topic == null) {
            return CompletableFuture.completedFuture(false);
        }
        // This validation changes nothing. Its answer arrives when this broker's image has all that is committed.
        ConfigChanges none = new ConfigChanges(ConfigChanges.Target.TOPIC, topic.name(), List.of(), false);
        return api.changeConfigs(List.of(none), true, ANSWER_MAX)
                .handle((outcomes, failure) ->
                        outcomes != null && outcomes.get(0).succeeded() && isOff(topicId));
    }

    private boolean isOff(Uuid topicId) {
        TopicImage topic = image.get().topic(topicId);
        return topic != null && TieringConfigs.isSwitchedOff(topic.configs());
    }
}
