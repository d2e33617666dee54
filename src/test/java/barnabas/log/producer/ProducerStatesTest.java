package barnabas.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.producer.ProducerStates.Accepted;
import barnabas.log.producer.ProducerStates.Check;
import barnabas.log.producer.ProducerStates.Duplicate;
import barnabas.log.producer.ProducerStates.Rejected;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ProducerStatesTest {
    private static final long PRODUCER = 7;
    private static final EndMarker COMMITTED = new EndMarker(true, 3);
    private static final EndMarker ABORTED = new EndMarker(false, 3);

    private final ProducerStates states = Producers.remembered(100, Duration.ofSeconds(1));
    private long endOffset;
    private int leaderEpoch;

    @Test
    void batchesWithoutAGapAreAccepted() {
        append(0, 0, 3);
        append(0, 3, 2);
        assertThat(check(0, 5, 1)).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void aGapInTheSequenceIsOutOfOrder() {
        append(0, 0, 3);
        assertRejected(check(0, 4, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aResentBatchIsADuplicateWithTheOffsetsOfTheFirst() {
        endOffset = 40;
        append(0, 0, 3);
        append(0, 3, 2);
        assertThat(check(0, 0, 3)).isEqualTo(new Duplicate(40, 42, 1000));
        assertThat(check(0, 3, 2)).isEqualTo(new Duplicate(43, 44, 1003));
    }

    @Test
    void aBatchThatOverlapsAnEarlierOneIsOutOfOrder() {
        append(0, 0, 3);
        assertRejected(check(0, 0, 2), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertRejected(check(0, 1, 2), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void onlyTheLastFiveBatchesAreRemembered() {
        for (int sequence = 0; sequence < 6; sequence++) {
            append(0, sequence, 1);
        }
        assertRejected(check(0, 0, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(check(0, 1, 1)).isEqualTo(new Duplicate(1, 1, 1001));
    }

    /** Rule A5. */
    @Test
    void theLastFiveBatchesOfThreeFormerLeadersAreRemembered() {
        appendTenBatchesWithEachLeader(5);

        assertThat(IntStream.range(0, 40).filter(sequence -> check(0, sequence, 1) instanceof Duplicate))
                .containsExactly(15, 16, 17, 18, 19, 25, 26, 27, 28, 29, 35, 36, 37, 38, 39);
        assertThat(check(0, 15, 1)).isEqualTo(new Duplicate(15, 15, 1015));
    }

    @Test
    void aBatchOfANewProducerEpochDoesNotRepeatThatOfAFormerLeader() {
        appendTenBatchesWithEachLeader(2);
        assertRejected(check(1, 9, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);

        append(1, 0, 1);
        assertRejected(check(1, 9, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aBatchAfterTheMaximumSequenceDoesNotRepeatThatOfAFormerLeader() {
        appendTenBatchesWithEachLeader(2);
        append(0, 20, 1 << 30);
        append(0, 20 + (1 << 30), (1 << 30) - 12);

        assertThat(check(0, 8, 1)).isEqualTo(Accepted.ACCEPTED);
        assertRejected(check(0, 9, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    private void appendTenBatchesWithEachLeader(int leaders) {
        for (int sequence = 0; sequence < 10 * leaders; sequence++) {
            leaderEpoch = sequence / 10;
            append(0, sequence, 1);
        }
    }

    @Test
    void anOlderProducerEpochIsRefused() {
        append(2, 0, 1);
        assertRejected(check(1, 1, 1), Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aNewEpochBeginsAtSequenceZeroAndForgetsTheOldBatches() {
        append(0, 0, 3);
        assertRejected(check(1, 3, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(check(1, 0, 3)).isEqualTo(Accepted.ACCEPTED);
        append(1, 0, 3);
        assertThat(check(1, 0, 3)).isEqualTo(new Duplicate(3, 5, 1000));
        assertRejected(check(0, 3, 1), Errors.INVALID_PRODUCER_EPOCH);
    }

    /** KIP-360: the producer's state may have been deleted together with its records. */
    @Test
    void anUnknownProducerMayBeginWithAnySequence() {
        assertThat(check(3, 1234, 1)).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void sequencesContinueAtZeroAfterTheMaximum() {
        append(0, Integer.MAX_VALUE - 1, 2);
        assertThat(check(0, 0, 1)).isEqualTo(Accepted.ACCEPTED);
        append(0, 0, 1);
        assertThat(check(0, Integer.MAX_VALUE - 1, 2)).isInstanceOf(Duplicate.class);
    }

    @Property(tries = 200)
    void aBatchMayCrossTheMaximumSequence(
            @ForAll @IntRange(min = 0, max = 20) int beforeWrap, @ForAll @IntRange(min = 1, max = 40) int count) {
        ProducerStates fresh = Producers.remembered(10, Duration.ofDays(1));
        int base = Integer.MAX_VALUE - beforeWrap;
        BatchHeader batch = Headers.of(PRODUCER, 0, base, count, 10, 0);
        fresh.replay(batch);
        assertThat(fresh.check(batch)).isEqualTo(new Duplicate(10, 9 + count, 0));
        int next = BatchHeader.incrementSequence(base, count);
        assertThat(fresh.check(Headers.of(PRODUCER, 0, next, 1, 0, 0))).isEqualTo(Accepted.ACCEPTED);
        assertRejected(
                fresh.check(Headers.of(PRODUCER, 0, BatchHeader.incrementSequence(next, 1), 1, 0, 0)),
                Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void batchesWithoutAProducerIdAreNotChecked() {
        BatchHeader plain = Headers.of(BatchHeader.NO_PRODUCER_ID, -1, -1, 3, 0, 0);
        assertThat(states.check(plain)).isEqualTo(Accepted.ACCEPTED);
        states.replay(plain);
        assertThat(states.size()).isZero();
    }

    @Test
    void aProducerIdWithoutASequenceIsInvalid() {
        assertRejected(check(0, -1, 1), Errors.INVALID_RECORD);
    }

    @Test
    void replayAcceptsAnySequence() {
        append(0, 0, 1);
        append(0, 9, 1);
        append(0, 5, 1);
        assertThat(check(0, 6, 1)).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void aTransactionMarkerCanRaiseTheEpochAndKeepsTheSequence() {
        append(0, 0, 3);
        states.replay(Headers.marker(PRODUCER, 0, endOffset++), COMMITTED);
        assertThat(check(0, 3, 1)).isEqualTo(Accepted.ACCEPTED);
        states.replay(Headers.marker(PRODUCER, 1, endOffset++), COMMITTED);
        assertRejected(check(0, 3, 1), Errors.INVALID_PRODUCER_EPOCH);
        assertThat(check(1, 0, 1)).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void theLastStableOffsetIsWhereTheFirstUndecidedTransactionBegins() {
        states.replay(Headers.transactional(1, 0, 0, 10, 40));
        states.replay(Headers.transactional(2, 0, 0, 10, 50));
        states.replay(Headers.transactional(1, 0, 10, 10, 60));
        assertThat(states.lastStableOffset(45)).isEqualTo(40);

        states.replay(Headers.marker(1, 0, 70), COMMITTED);
        assertThat(states.lastStableOffset(70))
                .as("the marker is not committed yet")
                .isEqualTo(40);
        assertThat(states.lastStableOffset(71)).isEqualTo(50);
        states.replay(Headers.marker(2, 0, 71), ABORTED);
        assertThat(states.lastStableOffset(72)).isEqualTo(72);
    }

    @Test
    void aRestoredSnapshotHasTheOpenTransactions() {
        states.replay(Headers.transactional(1, 0, 0, 10, 40));
        ProducerStates.Snapshot before = states.snapshot();
        states.replay(Headers.marker(1, 0, 50), COMMITTED);
        assertThat(states.lastStableOffset(51)).isEqualTo(51);
        ProducerStates again = Producers.remembered(100, Duration.ofSeconds(1));
        again.restore(before);
        assertThat(again.lastStableOffset(50)).isEqualTo(40);
    }

    @Test
    void aMarkerWithoutATransactionFencesOlderEpochs() {
        states.replay(Headers.marker(1, 4, 0), ABORTED);
        assertRejected(states.check(Headers.of(1, 3, 0, 1, -1, 0)), Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aBatchOutsideOfTheOpenTransactionIsRejected() {
        states.replay(Headers.transactional(PRODUCER, 0, 0, 10, 40));
        assertRejected(check(0, 10, 1), Errors.INVALID_TXN_STATE);
    }

    @Test
    void producersWithAnOpenTransactionAreNeverForgotten() {
        ProducerStates two = Producers.remembered(2, Duration.ofSeconds(1));
        two.replay(Headers.transactional(1, 0, 0, 1, 0));
        for (long producer = 2; producer < 6; producer++) {
            two.replay(Headers.of(producer, 0, 0, 1, producer, 0));
        }
        two.expire(1_000_000);
        assertThat(two.active()).extracting(ProducerStates.Active::producerId).containsExactly(1L);
        assertThat(two.lastStableOffset(100)).isZero();
    }

    @Test
    void restoringASnapshotRemovesLaterBatches() {
        append(0, 0, 3);
        ProducerStates.Snapshot before = states.snapshot();
        append(0, 3, 3);
        append(1, 0, 1);
        states.restore(before);
        assertThat(states.snapshot()).isEqualTo(before);
        assertThat(check(0, 3, 3)).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void laterBatchesDoNotChangeASnapshot() {
        append(0, 0, 3);
        ProducerStates.Snapshot before = states.snapshot();
        append(0, 3, 3);
        assertThat(states.snapshot()).isNotEqualTo(before);
    }

    @Test
    void activeProducersAreListedWithTheirLastBatch() {
        append(0, 0, 3);
        append(1, 0, 2);
        assertThat(states.active()).containsExactly(new ProducerStates.Active(PRODUCER, (short) 1, 1, 1000, -1, -1, 4));
    }

    @Test
    void inactiveProducersExpire() {
        states.replay(Headers.of(1, 0, 0, 1, 0, 500));
        states.replay(Headers.of(2, 0, 0, 1, 1, 1500));
        states.expire(1499);
        assertThat(states.size()).isEqualTo(2);
        states.expire(1500);
        assertThat(states.size()).isEqualTo(1);
        assertThat(states.check(Headers.of(1, 0, 9, 1, 0, 0))).isEqualTo(Accepted.ACCEPTED);
    }

    @Test
    void theProducerThatIsInactiveLongestIsForgottenFirst() {
        ProducerStates two = Producers.remembered(2, Duration.ofDays(1));
        for (long producer : List.of(1L, 2L, 1L, 3L)) {
            two.replay(Headers.of(producer, 1, 0, 1, 0, 0));
        }
        assertThat(two.size()).isEqualTo(2);
        assertRejected(two.check(Headers.of(1, 0, 1, 1, 0, 0)), Errors.INVALID_PRODUCER_EPOCH);
        assertThat(two.check(Headers.of(2, 0, 1, 1, 0, 0))).isEqualTo(Accepted.ACCEPTED);
    }

    /** If the log forgot a producer, it would append the producer's retries twice. */
    @Test
    void tensOfThousandsOfProducersAreRemembered() {
        ProducerStates many = new ProducerLimits(Integer.MAX_VALUE, Duration.ofDays(1), new ProducerMemory(16 << 20))
                .createStates("orders-0");
        for (int producer = 0; producer < 50_000; producer++) {
            many.replay(Headers.of(producer, 0, 0, 1, producer, 0));
        }

        assertThat(many.check(Headers.of(0, 0, 0, 1, -1, 0))).isEqualTo(new Duplicate(0, 0, 0));
    }

    @Test
    void whenTheMemoryIsUsedUpTheProducersThatAreSilentLongestAreForgotten() {
        ProducerMemory memory = new ProducerMemory(100_000);
        ProducerStates many =
                new ProducerLimits(Integer.MAX_VALUE, Duration.ofDays(1), memory).createStates("orders-0");
        for (int producer = 0; producer < 10_000; producer++) {
            many.replay(Headers.of(producer, 0, 0, 1, producer, 0));
        }

        assertThat(memory.bytes()).isBetween(90_000L, 100_000L);
        assertThat(many.size()).isBetween(500, 1_000);
        assertThat(many.active().get(many.size() - 1).producerId()).isEqualTo(9_999);
    }

    private void append(int epoch, int baseSequence, int count) {
        states.replay(Headers.inLeaderEpoch(
                leaderEpoch, PRODUCER, epoch, baseSequence, count, endOffset, 1000 + baseSequence));
        endOffset += count;
    }

    private Check check(int epoch, int baseSequence, int count) {
        return states.check(Headers.of(PRODUCER, epoch, baseSequence, count, -1, 0));
    }

    private static void assertRejected(Check check, Errors error) {
        assertThat(check)
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.error()).isEqualTo(error));
    }
}
