package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicPartition;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RetryingCoordinationTest {
    private static final JoinRequest REQUEST =
            new JoinRequest("pay", 7, (short) 1, new TopicPartition("orders", 0), new Uuid(3, 4), true);
    private static final JoinResult JOINED = new JoinResult(Errors.NONE, 42);

    private final Queue<JoinResult> answers = new ArrayDeque<>();
    private final List<Runnable> later = new ArrayList<>();
    private long nanos = Long.MAX_VALUE; // the clock may pass this at any time

    private final RetryingCoordination coordination = new RetryingCoordination(
            request -> CompletableFuture.completedFuture(answers.remove()), later::add, () -> nanos);

    private void answer(Errors... errors) {
        for (Errors error : errors) {
            answers.add(JoinResult.refused(error));
        }
    }

    private void pause() {
        later.remove(0).run();
    }

    @Test
    void aProducerDoesNotNoticeThatItsCoordinatorMoves() {
        answer(Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR, Errors.COORDINATOR_LOAD_IN_PROGRESS);
        answers.add(JOINED);
        CompletableFuture<JoinResult> result = coordination.join(REQUEST).toCompletableFuture();
        for (int i = 0; i < 3; i++) {
            assertThat(result).isNotDone();
            pause();
        }
        assertThat(result).isCompletedWithValue(JOINED);
        assertThat(later).isEmpty();
    }

    @Test
    void afterASecondTheProducerHasToTryAgain() {
        answer(Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR);
        CompletableFuture<JoinResult> result = coordination.join(REQUEST).toCompletableFuture();
        nanos += RetryingCoordination.RETRY_MAX_NANOS - 1;
        pause();
        assertThat(result).isNotDone();
        nanos++;
        pause();
        assertThat(result).isCompletedWithValue(JoinResult.refused(Errors.NOT_COORDINATOR));
    }

    @Test
    void otherErrorsAreFinal() {
        answer(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(coordination.join(REQUEST).toCompletableFuture())
                .isCompletedWithValue(JoinResult.refused(Errors.INVALID_PRODUCER_EPOCH));
    }
}
