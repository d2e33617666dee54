package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.controller.ControllerApi;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.model.Outcome;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule U20, on a broker whose image says that the topic is switched off. */
class SwitchOffCheckTest {
    private final CompletableFuture<List<Outcome>> answer = new CompletableFuture<>();
    private final ControllerApi controller = (ControllerApi) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ControllerApi.class}, (self, request, arguments) -> answer);
    private MetadataImage image =
            Clusters.withTopic(Clusters.of(1), "orders", 1, Map.of("remote.log.delete.on.disable", "true"));
    private final Uuid topicId = image.topic("orders").id();
    private final CompletionStage<Boolean> confirmed =
            new SwitchOffCheck(() -> image, () -> controller).confirmOff(topicId);

    @Test
    void theControllersAnswerConfirmsIt() {
        assertThat(confirmed).isNotDone();

        answer.complete(List.of(Outcome.DONE));

        assertThat(confirmed).isCompletedWithValue(true);
    }

    @Test
    void aTopicThatWasTieredAgainKeepsItsRecords() {
        image = image.replay(new MetadataRecord.TopicConfigChanged(topicId, Map.of("remote.storage.enable", "true")));

        answer.complete(List.of(Outcome.DONE));

        assertThat(confirmed).isCompletedWithValue(false);
    }

    @Test
    void aTimeoutConfirmsNothing() {
        answer.complete(List.of(Outcome.refused(Errors.REQUEST_TIMED_OUT, "no controller")));

        assertThat(confirmed).isCompletedWithValue(false);
    }
}
