package barnabas.cli.records;

import akka.Done;
import akka.stream.javadsl.Sink;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.Streams;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.ShareMessage;
import barnabas.client.Subscriptions;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads a topic as a member of a share group. A record is accepted only when it has been written (rule Q37). */
final class QueueReader {
    /** Collections of written records whose confirmation is awaited. */
    private static final int UNCONFIRMED_MAX = 100;

    private QueueReader() {}

    /**
     * Reads until the sink has enough records, or until Ctrl-C.
     *
     * @param streams with the group in their settings
     */
    static void read(Streams streams, String topic, RecordSink sink, PrintStream err) throws InterruptedException {
        ConsumerSettings<byte[], byte[]> settings = streams.consumerSettings(Map.of());
        if (sink.max() != Long.MAX_VALUE) {
            settings = settings.withShareExpectedRecords(sink.max());
        }
        GroupReader.awaitEnd(
                streams,
                Consumer.shareSource(settings, Subscriptions.topics(topic))
                        .take(sink.max()) // BEFORE the sink's filter, which asks for one record more
                        .via(sink.flow(ShareMessage::record))
                        .mapAsync(UNCONFIRMED_MAX, written -> accept(written, err))
                        .toMat(Sink.<Done>ignore(), Consumer::createDrainingControl)
                        .run(streams.system()));
    }

    /** A change of the leader ends all locks. That must not end the command. */
    private static CompletionStage<Done> accept(List<ShareMessage<byte[], byte[]>> written, PrintStream err) {
        return CompletableFuture.allOf(written.stream()
                        .map(message -> message.accept().toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .handle((all, failure) -> {
                    if (failure != null) {
                        err.println("barnabas: records that were written may be delivered again: "
                                + ErrorMessages.unwrapped(failure).getMessage());
                    }
                    return Done.getInstance();
                });
    }
}
