package barnabas.broker;

import barnabas.model.BrokerId;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to brokers over the replication links, and calls this broker directly. Thread-safe. */
public final class LinkCalls {
    /** The way to other brokers, such as {@link barnabas.replication.ReplicationLinks#ask}. */
    public interface Sender {
        CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration timeout);
    }

    private static final Logger LOG = LoggerFactory.getLogger(LinkCalls.class);

    private final BrokerId self;
    private final Sender sender;
    private final Duration timeout;
    private final Deadlines direct;

    public LinkCalls(BrokerId self, Sender sender, Duration timeout) {
        this.self = self;
        this.sender = sender;
        this.timeout = timeout;
        this.direct = new Deadlines(timeout);
    }

    /**
     * Asks a broker. Does not block, and the stage never fails.
     *
     * @param here answers if the broker is this one
     * @param unreachable the result if the broker does not answer in time
     */
    public <R> CompletionStage<R> send(
            BrokerId to,
            Supplier<CompletionStage<R>> here,
            RequestKind kind,
            Supplier<ByteBuffer> body,
            Function<ByteBuffer, R> decode,
            R unreachable) {
        CompletionStage<R> result;
        try {
            result = to.equals(self)
                    ? direct.limit(here.get())
                    : sender.ask(to, kind.number(), body.get(), timeout).thenApply(decode);
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return result.exceptionally(failure -> {
            LOG.debug("request kind={} to broker-id={} failed", kind, to, failure);
            return unreachable;
        });
    }
}
