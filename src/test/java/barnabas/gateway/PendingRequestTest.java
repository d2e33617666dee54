package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.queue.SessionEnd;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** Responses that are built and encoded on another thread. */
class PendingRequestTest implements PendingRequest.Owner {
    private static final short VERSION = 12;

    private final RequestParser.Call call =
            new RequestParser.Call(ApiKeys.METADATA, null, VERSION, VERSION, 1, "test", new MetadataRequestData(), 0);
    private final PendingRequest pending = new PendingRequest(call, this, 0, 0);
    private final Queue<Runnable> otherThread = new ArrayDeque<>();

    @Test
    void aGuardAmendsALargeResponseBeforeItIsEncoded() {
        pending.amend(response -> ((MetadataResponseData) response).setClusterId(null));

        pending.sendLarge(otherThread::add, () -> new MetadataResponseData().setClusterId("hidden from this client"));
        assertThat(pending.answer()).isNull();
        otherThread.remove().run();

        assertThat(((PendingRequest.Answer.Encoded) pending.answer()).frame())
                .isEqualTo(ResponseEncoder.frame(call, new MetadataResponseData().setClusterId(null)));
    }

    @Test
    void nothingIsBuiltForAClientThatHasDisconnected() {
        pending.sendLarge(otherThread::add, () -> {
            throw new AssertionError("the response was built");
        });

        pending.cancel();
        otherThread.remove().run();

        assertThat(pending.answer()).isNull();
    }

    @Override
    public void onAnswered(PendingRequest answered, PendingRequest.Answer answer) {}

    @Override
    public void execute(Runnable step) {}

    @Override
    public void notifyOnNextRequest(PendingRequest waiting) {}

    @Override
    public void holdShareSession(Consumer<SessionEnd> end) {}

    @Override
    public int recordBytesAvailable() {
        return 0;
    }

    @Override
    public void refer(Referral referral) {
        throw new UnsupportedOperationException();
    }
}
