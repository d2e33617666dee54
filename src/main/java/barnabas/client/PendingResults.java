package barnabas.client;

import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The futures that a client's actor has given to its callers and not completed yet. When the actor ends, they
 * fail, so that no caller waits for ever. Thread-safe.
 */
final class PendingResults {
    private final Map<Object, CompletableFuture<?>> open = new ConcurrentHashMap<>();
    private volatile @Nullable ClientException endReason;

    /**
     * Adds an answer, which stays here until it is completed. If the actor has ended, the answer has already failed.
     */
    <T> CompletableFuture<T> open() {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Object key = new Object();
        open.put(key, answer);
        answer.whenComplete((done, failure) -> open.remove(key));
        ClientException reason = endReason;
        if (reason != null) {
            answer.completeExceptionally(reason);
        }
        return answer;
    }

    /** Adds an answer, and runs the question in the loop. */
    <T> CompletableFuture<T> ask(Loop loop, Consumer<Reply<T>> query) {
        CompletableFuture<T> answer = open();
        loop.execute(() -> query.accept(new Reply<>() {
            @Override
            public void done(T result) {
                answer.complete(result);
            }

            @Override
            public void failed(Failure failure) {
                answer.completeExceptionally(ClientException.of(failure));
            }
        }));
        return answer;
    }

    boolean isEmpty() {
        return open.values().stream().allMatch(CompletableFuture::isDone);
    }

    /** The actor has ended. All unfinished answers fail. */
    void end(ClientException reason) {
        endReason = reason;
        open.values().forEach(answer -> answer.completeExceptionally(reason));
    }
}
