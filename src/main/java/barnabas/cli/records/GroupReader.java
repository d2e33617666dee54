package barnabas.cli.records;

import akka.Done;
import akka.stream.javadsl.Sink;
import barnabas.cli.common.Streams;
import barnabas.client.AutoSubscription;
import barnabas.client.Consumer;
import barnabas.client.ConsumerMessage;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads a topic as a member of a group. An offset is committed only when everything before it has been written. So no
 * record is lost, but one may appear twice.
 */
final class GroupReader {
    private static final Duration LEAVE_MAX = Duration.ofSeconds(3);

    private GroupReader() {}

    /**
     * Reads until the sink has enough records, or to the end of the subscription. On Ctrl-C it leaves the group, so
     * that the other members need not wait for a session timeout.
     *
     * @param settings with the group
     */
    static void read(
            Streams streams, ConsumerSettings<byte[], byte[]> settings, AutoSubscription subscription, RecordSink sink)
            throws InterruptedException {
        awaitEnd(
                streams,
                Consumer.committableSource(settings, subscription)
                        .via(sink.flow(CommittableMessage::record))
                        .mapAsync(1, GroupReader::commit)
                        .toMat(Sink.<Done>ignore(), Consumer::createDrainingControl)
                        .run(streams.system()));
    }

    /** Waits until the stream has completed and its source has left the group. Ctrl-C drains the stream. */
    static void awaitEnd(Streams streams, Consumer.DrainingControl<Done> control) throws InterruptedException {
        Runnable leave = () -> awaitLeft(
                control.drainAndShutdown(streams.system().dispatcher()).thenCompose(done -> control.isShutdown()));
        var leaving = new Thread(leave);
        Runtime.getRuntime().addShutdownHook(leaving);
        try {
            Streams.await(control.streamCompletion());
            // After --max, the source would still wait for the commits of records that it has read ahead.
            leave.run();
        } finally {
            removeHook(leaving);
        }
    }

    private static CompletionStage<Done> commit(List<CommittableMessage<byte[], byte[]>> written) {
        List<ConsumerMessage.Committable> offsets = new ArrayList<>(written.size());
        written.forEach(message -> offsets.add(message.committableOffset()));
        return ConsumerMessage.createCommittableOffsetBatch(offsets).commitJavadsl();
    }

    private static void awaitLeft(CompletionStage<Done> left) {
        try {
            left.toCompletableFuture().get(LEAVE_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException late) {
            System.err.println("barnabas: the consumer did not leave the group in time.");
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException goingDown) {
            // The JVM is already shutting down and runs the hook.
        }
    }
}
