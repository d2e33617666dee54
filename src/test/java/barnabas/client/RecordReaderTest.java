package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.stream.ActorAttributes;
import akka.stream.Supervision;
import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.consume.Chunk;
import barnabas.client.net.ManualLoop;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.RecordCursor;
import com.typesafe.config.ConfigFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

class RecordReaderTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Inbox<Fetched> inbox = new Inbox<>();
    private final List<Fetched> finished = new ArrayList<>();

    private RecordReader<String, String, ConsumerRecord<String, String>> reader(Supervision.Directive directive) {
        return new RecordReader<>(
                inbox,
                ConsumerSettings.create(ConfigFactory.empty(), new StringDeserializer(), new StringDeserializer())
                        .openPlugins(),
                Elements.plain(),
                new Supervised(ActorAttributes.withSupervisionStrategy(failure -> directive)),
                finished::add);
    }

    private static ByteBuffer batch(long offset) {
        return RecordBatches.build(
                BatchFields.at(offset, 5), List.of(LogRecord.of(1000, null, ByteBuffer.wrap(new byte[] {'a'}))));
    }

    private static ByteBuffer damaged(long offset) {
        ByteBuffer damaged = batch(offset);
        return damaged.put(damaged.limit() - 1, (byte) 99);
    }

    /** Puts two batches into the inbox, as a chunk that begins at offset 3. */
    private Fetched fetch(ByteBuffer first, ByteBuffer second, long endOffset) {
        ByteBuffer both = ByteBuffer.allocate(1000).put(first).put(second).flip();
        Fetched fetched = new Fetched(
                new PartitionFeed(
                        ORDERS, inbox, new SourceCommits(new ManualLoop(), "g", null), new PartitionLease(), endOffset),
                new Chunk(ORDERS, new RecordCursor(both, 3, List.of(), true), both.remaining(), 100, 1000));
        inbox.add(fetched);
        return fetched;
    }

    @Test
    void aDamagedBatchFailsTheSource() {
        fetch(damaged(3), batch(4), Long.MAX_VALUE);

        assertThatThrownBy(reader(Supervision.stop())::next)
                .hasCauseInstanceOf(CorruptRecordException.class)
                .hasMessageContaining("offset=3");
    }

    @Test
    void readingContinuesAfterADamagedBatchIfTheStrategySaysSo() {
        Fetched fetched = fetch(damaged(3), batch(4), Long.MAX_VALUE);
        var reader = reader(Supervision.resume());

        assertThat(reader.next().offset()).isEqualTo(4);
        assertThat(reader.next()).isNull();
        assertThat(finished).containsExactly(fetched);
    }

    @Test
    void nothingIsEmittedFromTheEndOffsetOn() {
        Fetched fetched = fetch(batch(3), batch(4), 4);
        var reader = reader(Supervision.stop());

        assertThat(reader.next().offset()).isEqualTo(3);
        assertThat(reader.next()).isNull();
        assertThat(finished).containsExactly(fetched);
    }

    @Test
    void aFeedThatIsClosedWithinAChunkKnowsWhatWasEmittedAndEmitsNoMore() {
        PartitionFeed feed = fetch(batch(3), batch(4), Long.MAX_VALUE).feed();
        var reader = reader(Supervision.stop());
        reader.next();

        feed.close();

        assertThat(reader.next()).isNull();
        assertThat(feed.emittedUpTo()).isEqualTo(4);
    }

    @Test
    void aDamagedBatchOfAClosedFeedIsLeftToTheNextReader() {
        PartitionFeed feed = fetch(batch(3), damaged(4), Long.MAX_VALUE).feed();
        var reader = reader(Supervision.stop());
        reader.next();

        feed.close();

        assertThat(reader.next()).isNull();
    }
}
