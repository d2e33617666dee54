package barnabas.client.produce;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.net.Failure;
import barnabas.records.BatchHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Test;

class PartitionQueueTest {
    private static final ProducerIdentity IDENTITY = new ProducerIdentity(77, (short) 3);

    private final List<Long> delivered = new ArrayList<>();
    private final PartitionQueue queue = queue(0);

    private static PartitionQueue queue(long lingerMs) {
        PartitionQueue queue = new PartitionQueue(
                new TopicPartition("orders", 0),
                new ProduceOptions(
                        "none", 200, lingerMs, 1 << 20, 120_000, false, 30_000, 60_000, (short) -1, true, 5, true));
        queue.setIdentity(IDENTITY);
        return queue;
    }

    private OutgoingRecord record(String value) {
        return new OutgoingRecord(
                "orders", 0, 1000L, null, value.getBytes(StandardCharsets.UTF_8), new Header[0], new Delivery() {
                    @Override
                    public void delivered(TopicPartition partition, long offset, long timestamp) {
                        delivered.add(offset);
                    }

                    @Override
                    public void failed(Failure failure) {
                        throw new AssertionError(failure);
                    }
                });
    }

    /** Four batches of two records each. A record has 80 bytes, and a batch is full at 200. */
    private void appendFourBatches(long nowMs) {
        for (int i = 0; i < 8; i++) {
            queue.append(record("x".repeat(60)), nowMs);
        }
    }

    /** Afterwards the leader knows the producer, and the sequence numbers begin at 0. */
    private void writeInAnEarlierEpoch() {
        queue.setIdentity(new ProducerIdentity(IDENTITY.id(), (short) 2));
        queue.append(record("earlier"), 0);
        queue.onAcknowledged(queue.take());
        queue.setIdentity(IDENTITY);
    }

    private List<ProducerBatch> fourInFlight() {
        writeInAnEarlierEpoch();
        appendFourBatches(0);
        List<ProducerBatch> taken = new ArrayList<>();
        while (queue.sendableAtMs(true) == Long.MIN_VALUE) {
            taken.add(queue.take());
        }
        assertThat(taken).extracting(ProducerBatch::recordCount).containsExactly(2, 2, 2, 2);
        return taken;
    }

    private static List<Integer> stamps(ProducerBatch batch) {
        BatchHeader header = BatchHeader.read(batch.bytes(), 0);
        return List.of((int) header.producerEpoch(), header.baseSequence());
    }

    private List<List<Integer>> sendAll() {
        List<List<Integer>> stamps = new ArrayList<>();
        while (queue.sendableAtMs(true) == Long.MIN_VALUE) {
            stamps.add(stamps(queue.take()));
        }
        return stamps;
    }

    @Test
    void batchesAreNumberedInTheOrderOfTheirRecords() {
        assertThat(fourInFlight().stream().map(PartitionQueueTest::stamps))
                .containsExactly(List.of(3, 0), List.of(3, 2), List.of(3, 4), List.of(3, 6));
    }

    @Test
    void batchesAreSentOneByOneUntilOneIsAcknowledged() {
        appendFourBatches(0);
        ProducerBatch first = queue.take();
        assertThat(sendAll()).isEmpty();
        queue.onRefused(first);
        ProducerBatch second = queue.take();
        assertThat(sendAll()).isEmpty();
        queue.onAcknowledged(second);
        assertThat(sendAll()).containsExactly(List.of(3, 4), List.of(3, 6));
    }

    @Test
    void theFirstBatchWithAnotherProducerIdIsSentAlone() {
        writeInAnEarlierEpoch();
        queue.setIdentity(new ProducerIdentity(78, (short) 0));
        appendFourBatches(0);
        assertThat(sendAll()).containsExactly(List.of(0, 0));
    }

    @Test
    void theFirstBatchAfterAMinuteOfSilenceIsSentAlone() {
        writeInAnEarlierEpoch();
        appendFourBatches(60_000);
        assertThat(sendAll()).containsExactly(List.of(3, 0));
    }

    @Test
    void aBatchIsSentAgainOnlyWhenAllLaterOnesHaveReturned() {
        List<ProducerBatch> batches = fourInFlight();
        queue.append(record("later"), 0);
        queue.requeue(batches.get(1));
        assertThat(queue.sendableAtMs(true)).isEqualTo(Long.MAX_VALUE);
        queue.onAcknowledged(batches.get(0));
        queue.requeue(batches.get(3));
        assertThat(queue.sendableAtMs(true)).isEqualTo(Long.MAX_VALUE);
        queue.requeue(batches.get(2));
        assertThat(sendAll()).containsExactly(List.of(3, 2), List.of(3, 4), List.of(3, 6), List.of(3, 8));
    }

    @Test
    void aSequenceGapBehindAnUnwrittenBatchIsExpected() {
        List<ProducerBatch> batches = fourInFlight();
        queue.requeue(batches.get(0));
        assertThat(queue.onOutOfSequence(batches.get(1))).isFalse();
        assertThat(queue.onOutOfSequence(batches.get(2))).isFalse();
        assertThat(queue.onOutOfSequence(batches.get(3))).isFalse();
        assertThat(sendAll()).containsExactly(List.of(3, 0), List.of(3, 2), List.of(3, 4), List.of(3, 6));
    }

    @Test
    void aSequenceGapBeforeTheOldestBatchStartsANewEpoch() {
        List<ProducerBatch> batches = fourInFlight();
        queue.onRefused(batches.get(0)); // its sequence numbers are never used
        assertThat(queue.onOutOfSequence(batches.get(1))).isTrue();
        assertThat(queue.onOutOfSequence(batches.get(2))).isFalse();
        assertThat(queue.onOutOfSequence(batches.get(3))).isFalse();
        queue.append(record("later"), 0);
        assertThat(sendAll()).containsExactly(List.of(4, 0), List.of(4, 2), List.of(4, 4), List.of(4, 6));
    }

    @Test
    void abandonedBatchesAreSentAgainAndTheirLateResponsesIgnored() {
        List<ProducerBatch> batches = fourInFlight();
        int attempt = batches.get(0).attempts();
        queue.requeueInFlight();
        assertThat(batches).allMatch(ProducerBatch::isMaybeWritten);
        assertThat(sendAll()).hasSize(4);
        assertThat(queue.isInFlight(batches.get(0), attempt)).isFalse();
        assertThat(queue.isInFlight(batches.get(0), batches.get(0).attempts())).isTrue();
    }

    @Test
    void aSplitBatchKeepsItsSequenceNumbers() {
        List<ProducerBatch> batches = fourInFlight();
        queue.split(batches.get(0));
        batches.subList(1, 4).forEach(queue::requeue);
        assertThat(sendAll())
                .containsExactly(List.of(3, 0), List.of(3, 1), List.of(3, 2), List.of(3, 4), List.of(3, 6));
    }

    @Test
    void sequenceNumbersContinueAtZeroAfterTheLargest() {
        ProducerBatch batch = fourInFlight().get(0);
        batch.stamp(IDENTITY, Integer.MAX_VALUE);
        List<ProducerBatch> halves = batch.split("none");
        assertThat(halves)
                .extracting(PartitionQueueTest::stamps)
                .containsExactly(List.of(3, Integer.MAX_VALUE), List.of(3, 0));
    }

    @Test
    void aBatchLingersUntilItIsFullOrDueOrFlushed() {
        PartitionQueue lingering = queue(50);
        assertThat(lingering.append(record("x"), 1000)).isFalse();
        assertThat(lingering.sendableAtMs(false)).isEqualTo(1050);
        assertThat(lingering.sendableAtMs(true)).isEqualTo(Long.MIN_VALUE);
        lingering.append(record("x".repeat(100)), 1001);
        assertThat(lingering.append(record("x".repeat(100)), 1002)).isTrue();
        assertThat(lingering.sendableAtMs(false)).isEqualTo(Long.MIN_VALUE);
    }

    @Test
    void expiredBatchesAreRemovedWhetherTheyWereSentOrNot() {
        List<ProducerBatch> batches = fourInFlight();
        queue.append(record("new"), 500);
        List<ProducerBatch> expired = queue.expire(100);
        assertThat(expired).isEqualTo(batches).allMatch(ProducerBatch::isMaybeWritten);
        assertThat(queue.isEmpty()).isFalse();
        assertThat(sendAll()).containsExactly(List.of(3, 8));
    }

    @Test
    void everyRecordIsDeliveredWithItsOwnOffset() {
        fourInFlight().get(1).delivered(100, -1);
        assertThat(delivered).containsExactly(100L, 101L);
    }
}
