package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.SendWindow;
import barnabas.client.SendProducer;
import barnabas.input.ShellWords;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends lines to one topic and counts the results. One thread sends, and waits while the {@link SendWindow} is full.
 * Acknowledgements arrive on another thread. The first line that cannot be written stops the sending, so that no later
 * line is written out of order.
 */
final class LineSender {
    private record FailedLine(long line, Throwable cause) {}

    private final Function<ProducerRecord<byte[], byte[]>, CompletionStage<RecordMetadata>> producer;
    private final String topic;
    private final Executor acknowledgements;
    private final ObjLongConsumer<RecordMetadata> acknowledged;
    private final SendWindow window = new SendWindow(System.nanoTime());
    private long sent;
    private long written;
    private long maybeWritten;
    private @Nullable FailedLine firstFailed;

    /**
     * @param producer such as {@link SendProducer#send}
     * @param acknowledgements runs the handling of acknowledgements
     * @param acknowledged gets the metadata and the number, from 0, of each written line
     */
    LineSender(
            Function<ProducerRecord<byte[], byte[]>, CompletionStage<RecordMetadata>> producer,
            String topic,
            Executor acknowledgements,
            ObjLongConsumer<RecordMetadata> acknowledged) {
        this.producer = producer;
        this.topic = topic;
        this.acknowledgements = acknowledgements;
        this.acknowledged = acknowledged;
    }

    /**
     * Hands a line to the producer, and waits first if too much is unacknowledged.
     *
     * @param partition null if the key or the producer chooses it
     * @throws CommandFailure if this line or an earlier one could not be written
     */
    void send(KeyedLine line, @Nullable Integer partition) throws InterruptedException {
        byte[] key = line.key();
        int bytes = line.value().length + (key == null ? 0 : key.length);
        long number = acquireWindow(bytes);
        if (number < 0) {
            finish();
        }
        producer.apply(new ProducerRecord<>(topic, partition, key, line.value()))
                .whenCompleteAsync(
                        (metadata, failure) -> onAcknowledged(number, bytes, metadata, failure), acknowledgements);
    }

    /**
     * Waits until every line is acknowledged.
     *
     * @throws CommandFailure if a line could not be written
     */
    synchronized void finish() throws InterruptedException {
        while (!window.isEmpty()) {
            wait();
        }
        FailedLine first = firstFailed;
        if (first != null && first.cause() instanceof UncheckedIOException unheard) {
            throw unheard; // the line is written, but reporting it failed
        }
        if (first != null) {
            throw CommandFailure.failed(sentence(first), first.cause());
        }
    }

    /** Number of lines handed to the producer. */
    synchronized long sent() {
        return sent;
    }

    /** Number of lines that the broker has acknowledged. */
    synchronized long written() {
        return written;
    }

    /** Waits until the next line may be sent, and returns its number. Returns -1 if an earlier line has failed. */
    private synchronized long acquireWindow(int bytes) throws InterruptedException {
        while (firstFailed == null && !window.hasRoomFor(bytes)) {
            wait();
        }
        if (firstFailed != null) {
            return -1;
        }
        window.onSent(bytes);
        return sent++;
    }

    private void onAcknowledged(long line, int bytes, @Nullable RecordMetadata metadata, @Nullable Throwable failure) {
        Throwable cause = failure;
        if (metadata != null) {
            try {
                acknowledged.accept(metadata, line);
            } catch (RuntimeException unheard) {
                cause = unheard;
            }
        }
        recordResult(line, bytes, cause);
    }

    private synchronized void recordResult(long line, int bytes, @Nullable Throwable cause) {
        window.onAnswered(bytes, System.nanoTime());
        if (cause == null) {
            written++;
        } else {
            maybeWritten += ErrorMessages.isOutcomeUnknown(cause) ? 1 : 0;
            if (firstFailed == null || line < firstFailed.line()) {
                firstFailed = new FailedLine(line, cause);
            }
        }
        notifyAll();
    }

    private String sentence(FailedLine first) {
        String more = maybeWritten == 0 ? "" : String.format(Locale.ROOT, ", and %,d more may have been", maybeWritten);
        String counts = String.format(Locale.ROOT, " (%,d of %,d lines were written%s)", written, sent, more);
        Throwable cause = ErrorMessages.unwrapped(first.cause());
        boolean unheard = cause instanceof TimeoutException || cause instanceof UnknownTopicOrPartitionException;
        String reason = unheard && written == 0 ? describeMissingTopic(topic) : ErrorMessages.of(cause);
        return "Line " + (first.line() + 1) + " " + ErrorMessages.notDone("written", first.cause()) + ": " + reason
                + counts + ".";
    }

    /** Explains why nothing can be written to a topic. */
    static String describeMissingTopic(String topic) {
        return "there was no response about topic '" + topic + "' in time; check with `barnabas topic describe "
                + ShellWords.last(topic) + "` whether it exists and has a leader";
    }
}
