package barnabas.gateway.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SharedCatchUpTest {
    private final List<CompletableFuture<Void>> questions = new ArrayList<>();
    private final SharedCatchUp catchUp = new SharedCatchUp(() -> {
        questions.add(new CompletableFuture<>());
        return questions.getLast();
    });

    @Test
    void requestsThatArriveDuringAQuestionShareTheNextOne() {
        CompletionStage<?> first = catchUp.await();
        List<CompletionStage<?>> later = List.of(catchUp.await(), catchUp.await());
        assertThat(questions).hasSize(1);

        questions.get(0).complete(null);
        assertThat(first).isCompleted();
        later.forEach(waiting -> assertThat(waiting).isNotDone());

        questions.get(1).complete(null);
        later.forEach(waiting -> assertThat(waiting).isCompleted());
        assertThat(questions).hasSize(2);
    }

    @Test
    void aFailedQuestionDoesNotFailTheNextOne() {
        CompletionStage<?> first = catchUp.await();
        CompletionStage<?> second = catchUp.await();
        questions.get(0).completeExceptionally(new IllegalStateException());
        questions.get(1).complete(null);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompleted();
    }
}
