package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.SendWindow;
import barnabas.client.SendProducer;
import barnabas.client.SendProducer.Outcome;
import barnabas.input.ShellWords;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Sends lines to one topic and counts the results. One thread sends, and waits while the {@link SendWindow} is full.
 * Acknowledgements arrive on another thread. The first line that cannot be written stops the sending, as soon as the lines that
 * were sent with it have their outcomes.
 */
final class LineSender {
    private static final int COLLECTED_MAX = 500;

    private record FailedLine(long line, Throwable cause) {}

    private final Function<List<ProducerRecord<byte[], byte[]>>, CompletionStage<List<Outcome>>> producer;
    private final String topic;
    private final Executor acknowledgements;
    private final ObjLongConsumer<RecordMetadata> acknowledged;
    private final SendWindow window = new SendWindow(System.nanoTime());
    /** Only the sending thread uses it. */
    private List<ProducerRecord<byte[], byte[]>> collected = new ArrayList<>();

    private long sent;
    private long written;
    private long maybeWritten;
    private @Nullable FailedLine firstFailed;

    /**
     * @param producer such as {@link SendProducer#sendEach}
     * @param acknowledgements runs the handling of acknowledgements
     * @param acknowledged gets the metadata and the number, from 0, of each written line
     */
    LineSender(
            Function<List<ProducerRecord<byte[], byte[]>>, CompletionStage<List<Outcome>>> producer,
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
        collect(line, partition, List.of());
        flush();
    }

    /** Like {@link #send}, but the line may wait for {@link #flush}, because lines cost less together. */
    void collect(KeyedLine line, @Nullable Integer partition, List<Header> headers) throws InterruptedException {
        var record = new ProducerRecord<>(topic, partition, line.key(), line.value(), headers);
        if (!acquireWindow(bytesOf(record))) {
            finish();
        }
        collected.add(record);
        if (collected.size() == COLLECTED_MAX) {
            flush();
        }
    }

    private static int bytesOf(ProducerRecord<byte[], byte[]> record) {
        return record.value().length + (record.key() == null ? 0 : record.key().length);
    }

    /** Hands the collected lines to the producer, unless an earlier line has failed. It never waits for the broker. */
    synchronized void flush() {
        List<ProducerRecord<byte[], byte[]>> records = collected;
        if (records.isEmpty()) {
            return;
        }
        collected = new ArrayList<>();
        long first = sent - records.size();
        if (firstFailed == null) {
            producer.apply(records)
                    .whenCompleteAsync(
                            (outcomes, failure) -> onAnswered(first, records, outcomes, failure), acknowledgements);
        } else {
            sent = first;
            release(records);
        }
    }

    /**
     * Waits until every line is acknowledged.
     *
     * @throws CommandFailure if a line could not be written
     */
    synchronized void finish() throws InterruptedException {
        flush();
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

    /** Waits until the next line may be sent. Returns false if an earlier line has failed. */
    private synchronized boolean acquireWindow(int bytes) throws InterruptedException {
        while (firstFailed == null && !window.hasRoomFor(bytes)) {
            if (collected.isEmpty()) {
                wait();
            } else {
                flush();
            }
        }
        if (firstFailed != null) {
            return false;
        }
        window.onSent(bytes);
        sent++;
        return true;
    }

    private void onAnswered(
            long first,
            List<ProducerRecord<byte[], byte[]>> records,
            @Nullable List<Outcome> outcomes,
            @Nullable Throwable failureOfAll) {
        List<FailedLine> failed = new ArrayList<>();
        for (int index = 0; index < records.size(); index++) {
            Throwable cause = outcomes == null ? failureOfAll : report(outcomes.get(index), first + index);
            if (cause != null) {
                failed.add(new FailedLine(first + index, cause));
            }
        }
        recordResults(records, failed);
    }

    /** Returns why the line does not count as written, or null. */
    private @Nullable Throwable report(Outcome outcome, long line) {
        try {
            return switch (outcome) {
                case Outcome.Failed(var failure) -> failure;
                case Outcome.Written(var metadata) -> {
                    acknowledged.accept(metadata, line);
                    yield null;
                }
            };
        } catch (RuntimeException unheard) {
            return unheard;
        }
    }

    private synchronized void recordResults(List<ProducerRecord<byte[], byte[]>> records, List<FailedLine> failed) {
        release(records);
        written += records.size() - failed.size();
        for (FailedLine line : failed) {
            maybeWritten += ErrorMessages.isOutcomeUnknown(line.cause()) ? 1 : 0;
            if (firstFailed == null || line.line() < firstFailed.line()) {
                firstFailed = line;
            }
        }
        notifyAll();
    }

    private void release(List<ProducerRecord<byte[], byte[]>> records) {
        long nowNanos = System.nanoTime();
        records.forEach(record -> window.onAnswered(bytesOf(record), nowNanos));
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
