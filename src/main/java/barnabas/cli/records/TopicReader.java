package barnabas.cli.records;

import akka.Done;
import akka.stream.javadsl.Sink;
import barnabas.cli.common.ClientConfigs;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Streams;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.ManualSubscription;
import barnabas.client.Subscriptions;
import barnabas.input.ShellWords;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads partitions of one topic without a group, either to their ends or until the sink has enough. */
final class TopicReader {
    /** How long {@link #readTo} waits without progress. */
    private static final Duration STALL_TIMEOUT = Duration.ofMillis(ClientConfigs.TIMEOUT_MS);

    private static final long POLL_MS = 500;

    private final Streams streams;
    private final ConsumerSettings<byte[], byte[]> settings;
    private final String topic;
    private final Map<TopicPartition, Long> starts;

    /** @param starts the first offset to read in each partition */
    TopicReader(
            Streams streams,
            ConsumerSettings<byte[], byte[]> settings,
            String topic,
            Map<TopicPartition, Long> starts) {
        this.streams = streams;
        this.settings = settings;
        this.topic = topic;
        this.starts = starts;
    }

    /** Reads until the sink has enough records. */
    void readOn(RecordSink sink) throws InterruptedException {
        Streams.await(run(Subscriptions.assignmentWithOffset(starts), sink));
    }

    /**
     * Reads up to the given ends, or until the sink has enough records.
     *
     * @throws CommandFailure if nothing arrives for {@link #STALL_TIMEOUT} although there are more records
     */
    void readTo(Map<TopicPartition, Long> ends, RecordSink sink) throws InterruptedException {
        var watched = new Watched(sink);
        var done = run(Subscriptions.assignmentWithOffset(starts).until(ends), watched)
                .toCompletableFuture();
        while (!done.isDone()) {
            try {
                done.get(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                if (watched.isStalled(System.nanoTime())) {
                    throw CommandFailure.failed(
                            "Nothing arrived from topic '" + topic + "' for " + STALL_TIMEOUT.toSeconds()
                                    + " s although it has more records: check with `barnabas topic describe "
                                    + ShellWords.last(topic)
                                    + "` whether each partition has a leader.");
                }
            } catch (ExecutionException failed) {
                // Thrown below.
            }
        }
        Streams.await(done);
    }

    private CompletionStage<Done> run(ManualSubscription subscription, RecordSink sink) {
        return Consumer.plainSource(settings, subscription)
                .via(sink.flow(record -> record))
                .runWith(Sink.ignore(), streams.system());
    }

    /** Finds out whether the sink causes a delay, such as a terminal on which the user has paused the output. */
    private static final class Watched implements RecordSink {
        private final RecordSink sink;
        private volatile boolean busy;
        private volatile long lastStep = System.nanoTime();

        Watched(RecordSink sink) {
            this.sink = sink;
        }

        boolean isStalled(long now) {
            return !busy && now - lastStep > STALL_TIMEOUT.toNanos();
        }

        @Override
        public boolean wants(ConsumerRecord<byte[], byte[]> record) {
            return sink.wants(record);
        }

        @Override
        public long max() {
            return sink.max();
        }

        @Override
        public void take(ConsumerRecord<byte[], byte[]> record) throws IOException {
            busy = true;
            sink.take(record);
        }

        @Override
        public void flush() throws IOException {
            sink.flush();
            lastStep = System.nanoTime();
            busy = false;
        }
    }
}
