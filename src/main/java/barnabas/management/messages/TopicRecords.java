package barnabas.management.messages;

import barnabas.broker.ClusterView;
import barnabas.management.messages.MessagesResponder.Part;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.Errors;

/** Lets other parts of the broker read and write the records of a partition, whichever broker leads it. Thread-safe. */
public final class TopicRecords {
    /**
     * About a megabyte of batches.
     *
     * @param records decompresses the batches, and throws a {@link barnabas.management.http.Refusal} if one is damaged
     * @param nextOffset where to read on
     */
    public record Chunk(Iterator<ConsumerRecord<byte[], byte[]>> records, long nextOffset) {}

    private final ClusterMessages messages;

    public TopicRecords(ClusterView cluster) {
        this.messages = new ClusterMessages(cluster);
    }

    /** Appends a batch with {@code acks=all}. Never fails. */
    public CompletionStage<Outcome> append(TopicImage topic, int partition, ByteBuffer batch) {
        return messages.write(topic, partition, batch)
                .handle((written, late) -> written == null
                        ? new Outcome(Errors.REQUEST_TIMED_OUT, "the leader does not respond")
                        : new Outcome(written.error(), written.message()));
    }

    /**
     * Reads from an offset on, or skips to the start of the log. Never fails. The chunk ends at {@code from} if there
     * is nothing to read, or if the leader does not respond.
     */
    public CompletionStage<Chunk> read(TopicImage topic, int partition, long from) {
        return messages.read(topic, Map.of(partition, from))
                .thenApply(parts -> parts.isEmpty()
                        ? new Chunk(Collections.emptyIterator(), from)
                        : chunk(topic, parts.get(0), from));
    }

    private static Chunk chunk(TopicImage topic, Part part, long from) {
        Iterable<ReadRecord> records = () -> new PartRecords(topic.name(), part, from);
        return new Chunk(
                StreamSupport.stream(records.spliterator(), false)
                        .map(ReadRecord::record)
                        .iterator(),
                PartRecords.next(part, from));
    }
}
