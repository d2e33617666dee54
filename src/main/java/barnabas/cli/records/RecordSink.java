package barnabas.cli.records;

import akka.NotUsed;
import akka.stream.javadsl.Flow;
import barnabas.cli.common.Streams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Receives the records that a command reads from a topic. Its methods are called one after the other, and may block.
 */
interface RecordSink {
    /**
     * Bytes that are collected before they are written. This is enough for efficient writes to the disk, and a terminal
     * prints it in a moment.
     */
    long GATHERED_BYTES = 1 << 20;

    /** Bytes that each record counts in addition to its key and value, so that empty ones count, too. */
    int RECORD_BYTES = 64;

    /** Collections of records that wait while one is written. */
    int AHEAD_MAX = 1;

    /** Whether the user wants this record. */
    default boolean wants(ConsumerRecord<byte[], byte[]> record) {
        return true;
    }

    /** The number of records to read. Only wanted ones count. */
    default long max() {
        return Long.MAX_VALUE;
    }

    void take(ConsumerRecord<byte[], byte[]> record) throws IOException;

    /** Makes all records so far visible to the user, because the next ones may take a while. */
    void flush() throws IOException;

    /**
     * Passes the wanted records to this sink, on threads that may block. Records that arrive fast are handled together.
     * The flow emits the handled messages.
     */
    default <M> Flow<M, List<M>, NotUsed> flow(Function<M, ConsumerRecord<byte[], byte[]>> record) {
        return Flow.<M>create()
                .filter(message -> wants(record.apply(message)))
                .take(max())
                .<List<M>>batchWeighted(
                        GATHERED_BYTES,
                        message -> (long) weight(record.apply(message)),
                        message -> new ArrayList<>(List.of(message)),
                        (gathered, message) -> {
                            gathered.add(message);
                            return gathered;
                        })
                .via(Flow.<List<M>>create()
                        .map(gathered -> {
                            for (M message : gathered) {
                                take(record.apply(message));
                            }
                            flush();
                            return gathered;
                        })
                        .async(Streams.BLOCKING_DISPATCHER, AHEAD_MAX));
    }

    private static int weight(ConsumerRecord<byte[], byte[]> record) {
        return RECORD_BYTES + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }
}
