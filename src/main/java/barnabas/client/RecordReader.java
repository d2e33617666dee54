package barnabas.client;

import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.consume.Chunk;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** Turns the chunks in a stage's inbox into the elements that the stage emits, one by one. Runs in the stage. */
final class RecordReader<K, V, M> {
    private final Inbox<Fetched> inbox;
    private final ConsumerPlugins<K, V> plugins;
    private final Elements<K, V, M> elements;
    private final Supervised supervised;
    private final Consumer<Fetched> finished;
    private @Nullable Fetched current;
    /** What the interceptors have made of the record at {@link #offset}. */
    private Iterator<ConsumerRecord<K, V>> intercepted = Collections.emptyIterator();

    private long offset;

    /** @param finished gets each chunk that needs no memory any more */
    RecordReader(
            Inbox<Fetched> inbox,
            ConsumerPlugins<K, V> plugins,
            Elements<K, V, M> elements,
            Supervised supervised,
            Consumer<Fetched> finished) {
        this.inbox = inbox;
        this.plugins = plugins;
        this.elements = elements;
        this.supervised = supervised;
        this.finished = finished;
    }

    /**
     * The next element, which counts as emitted, or null if there is none now.
     *
     * @throws ClientException if a record cannot be read, and the supervision strategy says stop
     */
    @Nullable M next() {
        for (Fetched fetched = current(); fetched != null; fetched = current()) {
            ConsumerRecord<K, V> record = nextRecord(fetched);
            if (record != null) {
                M element = elements.of(record, fetched.feed());
                if (fetched.feed().claim(offset)) {
                    return element;
                }
            }
            current = null;
            intercepted = Collections.emptyIterator();
            finished.accept(fetched);
        }
        return null;
    }

    private @Nullable Fetched current() {
        if (current == null) {
            current = inbox.poll();
        }
        return current;
    }

    /** Null if nothing more of this chunk is emitted. */
    private @Nullable ConsumerRecord<K, V> nextRecord(Fetched fetched) {
        while (!intercepted.hasNext()) {
            try {
                LogRecord stored = read(fetched.chunk());
                if (stored == null || stored.offset() >= fetched.feed().endOffset()) {
                    return null;
                }
                offset = stored.offset();
                ConsumerRecord<K, V> record = deserialize(stored, fetched.chunk());
                if (plugins.interceptors().isEmpty()) {
                    return record;
                }
                intercepted = Interceptors.onConsume(plugins.interceptors(), record);
            } catch (ClientException bad) {
                if (fetched.feed().isClosed()) {
                    return null; // the record is left to the partition's next reader
                }
                if (supervised.stopsAt(bad)) {
                    throw bad;
                }
            }
        }
        return intercepted.next();
    }

    private static @Nullable LogRecord read(Chunk chunk) {
        try {
            return chunk.records().next();
        } catch (CorruptBatchException corrupt) {
            long at = chunk.records().nextOffset();
            String message =
                    "partition=" + chunk.partition() + " offset=" + at + " is damaged: " + corrupt.getMessage();
            throw ClientException.giveUp(message, chunk.partition(), at, new CorruptRecordException(message, corrupt));
        }
    }

    private ConsumerRecord<K, V> deserialize(LogRecord record, Chunk from) {
        TopicPartition partition = from.partition();
        RecordHeaders headers = new RecordHeaders(record.headers());
        try {
            ByteBuffer key = record.key();
            ByteBuffer value = record.value();
            return new ConsumerRecord<>(
                    partition.topic(),
                    partition.partition(),
                    record.offset(),
                    record.timestamp(),
                    from.records().isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                    key == null ? ConsumerRecord.NULL_SIZE : key.remaining(),
                    value == null ? ConsumerRecord.NULL_SIZE : value.remaining(),
                    deserializeField(plugins.keyDeserializer(), partition.topic(), headers, key),
                    deserializeField(plugins.valueDeserializer(), partition.topic(), headers, value),
                    headers,
                    Optional.of(from.records().leaderEpoch()));
        } catch (Exception bad) { // Scala and Kotlin throw checked exceptions without declaring them
            String message =
                    "record partition=" + partition + " offset=" + record.offset() + " cannot be deserialized: " + bad;
            throw ClientException.giveUp(message, partition, record.offset(), new SerializationException(message, bad));
        }
    }

    /** A deserializer may have state, and the streams of several partitions share it. */
    @NullUnmarked
    private static <T> T deserializeField(
            Deserializer<T> deserializer, String topic, RecordHeaders headers, ByteBuffer bytes) {
        if (bytes == null) {
            return null;
        }
        synchronized (deserializer) {
            return deserializer.deserialize(topic, headers, bytes);
        }
    }
}
