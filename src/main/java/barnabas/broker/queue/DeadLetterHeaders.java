package barnabas.broker.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.model.PartitionId;
import barnabas.queue.DeadRecord;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** The headers of a dead letter (rule Q29). All values are text, and those of {@code __dlq} are Apache Kafka's. */
public final class DeadLetterHeaders {
    /**
     * The record for which a dead letter stands.
     *
     * @param partition its topic id is zero if the dead letter has none
     */
    public record Source(String group, PartitionId partition, long offset) {}

    private static final String TOPIC = "__dlq.errors.topic";
    private static final String PARTITION = "__dlq.errors.partition";
    private static final String OFFSET = "__dlq.errors.offset";
    private static final String GROUP = "__dlq.errors.group";
    private static final String DELIVERY_COUNT = "__dlq.errors.delivery.count";
    private static final String MESSAGE = "__dlq.errors.message";
    private static final String TOPIC_ID = "barnabas.topic.id";
    private static final String COPY_OMITTED = "barnabas.copy.omitted";

    private DeadLetterHeaders() {}

    /**
     * The headers for a dead record.
     *
     * @param own those of the record. They come first, because readers take the last header of a name
     * @param omitted why the copy is left out; null if it is there, or if the group wants none
     */
    static Header[] of(String group, PartitionId source, DeadRecord dead, List<Header> own, @Nullable String omitted) {
        List<Header> headers = new ArrayList<>(own);
        headers.add(header(TOPIC, source.topic()));
        headers.add(header(PARTITION, source.partition()));
        headers.add(header(OFFSET, dead.offset()));
        headers.add(header(GROUP, group));
        headers.add(header(DELIVERY_COUNT, dead.deliveryCount()));
        headers.add(header(
                MESSAGE,
                switch (dead.cause()) {
                    case REJECTED -> "Offset rejected by client.";
                    case OUT_OF_ATTEMPTS -> "Offset delivery count exceeded the threshold.";
                }));
        headers.add(header(TOPIC_ID, source.topicId()));
        if (omitted != null) {
            headers.add(header(COPY_OMITTED, omitted));
        }
        return headers.toArray(Header[]::new);
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(UTF_8));
    }

    /** Null if these are not the headers of a dead letter. Clients can write any record into a dead-letter topic. */
    public static @Nullable Source source(Headers headers) {
        String topicId = text(headers, TOPIC_ID);
        try {
            PartitionId partition = new PartitionId(
                    text(headers, TOPIC),
                    Integer.parseInt(text(headers, PARTITION)),
                    topicId.isEmpty() ? Uuid.ZERO_UUID : Uuid.fromString(topicId));
            long offset = Long.parseLong(text(headers, OFFSET));
            return partition.partition() < 0 || offset < 0 ? null : new Source(text(headers, GROUP), partition, offset);
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }

    private static String text(Headers headers, String name) {
        Header header = headers.lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }
}
