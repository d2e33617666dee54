package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.controller.ControllerApi;
import barnabas.model.Outcome;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeletedTopicsTest {
    private static Errors confirm(Errors ofMarker, Errors ofController) {
        ControllerApi controller = (ControllerApi) Proxy.newProxyInstance(
                ControllerApi.class.getClassLoader(),
                new Class<?>[] {ControllerApi.class},
                (proxy, method, arguments) ->
                        CompletableFuture.completedFuture(List.of(Outcome.refused(ofController, ""))));
        return new DeletedTopics(controller)
                .ignoreIfDeleted("orders", ofMarker)
                .toCompletableFuture()
                .join();
    }

    @Test
    void aMarkerIsDoneIfTheControllerDoesNotKnowItsTopicEither() {
        assertThat(confirm(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_OR_PARTITION))
                .isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALID_PARTITIONS", "REQUEST_TIMED_OUT", "NOT_CONTROLLER"})
    void aMarkerWaitsWhileItsTopicMayExist(Errors ofController) {
        assertThat(confirm(Errors.UNKNOWN_TOPIC_OR_PARTITION, ofController))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
