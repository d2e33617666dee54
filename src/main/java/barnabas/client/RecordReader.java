package barnabas.client;

import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.consume.Chunk;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import barnabas.records.RecordCursor;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
                RecordCursor from = fetched.chunk().records();
                ConsumerRecord<K, V> record = plugins.deserialize(
                        fetched.chunk().partition(),
                        stored,
                        from.isLogAppendTime(),
                        from.leaderEpoch(),
                        Optional.empty());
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
            throw ClientException.damaged(chunk.partition(), chunk.records().nextOffset(), corrupt);
        }
    }
}
