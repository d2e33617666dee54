package barnabas.broker.queue;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.NoResponseException;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule Q34. */
class RequestWindowTest {
    private static final int LARGE = RequestWindow.BYTES_MAX / 10;

    private record Sent(int bytes, Duration timeout, CompletableFuture<ByteBuffer> response) {}

    private final List<Sent> sent = new ArrayList<>();
    private long nowMs;
    private boolean isCut;

    private final RequestWindow window = new RequestWindow(
            new NoReplicationLinks() {
                @Override
                public long nowMs() {
                    return nowMs;
                }

                @Override
                public CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
                    if (isCut) {
                        return CompletableFuture.failedFuture(new NoResponseException("cut"));
                    }
                    Sent request = new Sent(body.remaining(), within, new CompletableFuture<>());
                    sent.add(request);
                    return request.response();
                }
            },
            new BrokerId(2));

    private List<CompletableFuture<ByteBuffer>> ask(int count, int bytes) {
        ByteBuffer body = ByteBuffer.allocate(bytes);
        return Stream.generate(() -> window.ask(RequestKind.SHARE_SAVE.number(), body, Duration.ofSeconds(5))
                        .toCompletableFuture())
                .limit(count)
                .toList();
    }

    @Test
    void halfOfALinksRequestsAreSentAndTheNextOneWaitsForAResponse() {
        ask(5000, 1);
        CompletableFuture<ByteBuffer> next = ask(1, 1).get(0);
        assertThat(sent).hasSize(5000);

        nowMs = 2000;
        sent.get(7).response().complete(ByteBuffer.allocate(0));

        assertThat(sent).hasSize(5001);
        assertThat(sent.get(5000).timeout()).hasSeconds(3);
        sent.get(5000).response().complete(ByteBuffer.allocate(3));
        assertThat(next).isCompletedWithValue(ByteBuffer.allocate(3));
    }

    @Test
    void smallRequestsDoNotOvertakeALargeOneThatWaitsForBytes() {
        ask(11, LARGE);
        ask(1, 1);
        assertThat(sent).hasSize(10);

        sent.get(0).response().completeExceptionally(new NoResponseException("late"));

        assertThat(sent.subList(10, sent.size())).extracting(Sent::bytes).containsExactly(LARGE, 1);
    }

    @Test
    void aRequestWhoseTimeIsOverIsNotSent() {
        CompletableFuture<ByteBuffer> last = ask(11, LARGE).get(10);

        nowMs = 5000;
        sent.get(0).response().complete(ByteBuffer.allocate(0));

        assertThat(last).isCompletedExceptionally();
        assertThat(sent).hasSize(10);
    }

    @Test
    void onlySoManyRequestsWaitAndAllFailWhenTheLinkEnds() {
        ask(RequestWindow.COUNT_MAX, 1);
        List<CompletableFuture<ByteBuffer>> waiting = ask(RequestWindow.WAITING_MAX, 1);
        assertThat(ask(1, 1).get(0)).isCompletedExceptionally();
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        isCut = true;
        sent.get(0).response().completeExceptionally(new NoResponseException("cut"));

        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
        isCut = false;
        ask(2, 1);
        assertThat(sent).as("one place is free").hasSize(RequestWindow.COUNT_MAX + 1);
    }
}
