package barnabas.it.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that each anomaly is detected, and that correct histories have none. */
class HistoryTest {
    private static final int EPOCH = 1;

    private final History history = new History("t");

    private static Value value(int sequence) {
        return new Value(1, sequence);
    }

    private void acked(int sequence, long offset) {
        history.sent(0, value(sequence));
        history.acked(0, value(sequence), offset);
    }

    private void read(String reader, int sequence, long offset) {
        read(reader, sequence, offset, EPOCH);
    }

    private void read(String reader, int sequence, long offset, int epoch) {
        history.read(reader, 0, offset, epoch, value(sequence).bytes());
    }

    private void threeAreAckedAndRead() {
        for (int i = 0; i < 3; i++) {
            acked(i, i);
            read("live", i, i);
        }
    }

    private void assertFound(Anomaly... anomalies) {
        assertThat(history.verdict().anomalies()).containsOnlyKeys(anomalies);
        assertThat(history.verdict().clean()).isFalse();
    }

    private void assertClean() {
        assertThat(history.verdict().clean()).as(history.verdict().toString()).isTrue();
    }

    @Test
    void readingEachValueOnceAndInOrderIsNoAnomaly() {
        threeAreAckedAndRead();
        history.end();
        for (int i = 0; i < 3; i++) {
            read("end", i, i);
        }
        assertClean();
        assertThat(history.verdict().counts()).hasToString("operations=3 acked=3 failed=0 unknown=0 read=3");
    }

    @Test
    void aMissingValueBeforeLaterOnesIsLost() {
        threeAreAckedAndRead();
        acked(3, 3);
        history.end();
        read("end", 0, 0);
        read("end", 2, 2, EPOCH + 1);
        assertFound(Anomaly.LOST_WRITE, Anomaly.UNSEEN, Anomaly.POLL_SKIP, Anomaly.EPOCH_BACKWARDS);
        assertThat(history.verdict().lost()).isEqualTo(2);
    }

    @Test
    void aMissingValueAtTheEndIsUnseen() {
        threeAreAckedAndRead();
        acked(3, 3);
        history.end();
        for (int i = 0; i < 3; i++) {
            read("end", i, i);
        }
        assertFound(Anomaly.UNSEEN);
        assertThat(history.verdict().lost()).isEqualTo(1);
    }

    @Test
    void aValueThatWasReadOnceMustNotDisappear() {
        threeAreAckedAndRead();
        history.sent(0, value(3));
        history.unknown(0, value(3));
        read("live", 3, 3);
        history.end();
        for (int i = 0; i < 3; i++) {
            read("end", i, i);
        }
        assertFound(Anomaly.UNSEEN);
    }

    @Test
    void aWriteWithAnUnknownOutcomeMayBeReadOrNot() {
        acked(0, 0);
        for (int i = 1; i < 3; i++) {
            history.sent(0, value(i));
            history.unknown(0, value(i));
        }
        history.end();
        read("end", 0, 0);
        read("end", 2, 1);
        assertClean();
        assertThat(history.verdict().counts().unknown()).isEqualTo(2);
    }

    @Test
    void aWriteWithoutAResponseMayBeReadOrNot() {
        history.sent(0, value(0));
        history.sent(0, value(1));
        history.end();
        read("end", 1, 0);
        assertClean();
    }

    @Test
    void aRefusedWriteMustNotBeRead() {
        history.sent(0, value(0));
        history.refused(0, value(0));
        assertClean();
        read("live", 0, 0);
        assertFound(Anomaly.ABORTED_READ);
    }

    @Test
    void aValueAtTwoOffsetsIsADuplicate() {
        acked(0, 0);
        read("live", 0, 0);
        read("live", 0, 1);
        assertFound(Anomaly.DUPLICATE);
        assertThat(history.verdict().duplicated()).isEqualTo(1);
    }

    @Test
    void aValueAtAnotherOffsetThanAcknowledgedIsADuplicate() {
        acked(0, 5);
        history.positioned("live", 0, 4);
        read("live", 0, 4);
        assertFound(Anomaly.DUPLICATE);
    }

    @Test
    void twoValuesAtOneOffsetAreInconsistent() {
        history.sent(0, value(0));
        history.sent(0, value(1));
        read("one", 0, 0);
        read("two", 1, 0);
        assertFound(Anomaly.INCONSISTENT_OFFSET);
    }

    @Test
    void anOffsetAcknowledgedTwiceIsInconsistent() {
        acked(0, 0);
        acked(1, 0);
        assertFound(Anomaly.INCONSISTENT_OFFSET);
    }

    @Test
    void valuesOfOneWriterMustStayInOrder() {
        acked(0, 1);
        acked(1, 0);
        assertFound(Anomaly.NONMONOTONIC_SEND);
    }

    @Test
    void aWriteWithAnUnknownOutcomeMayBeOutOfOrder() {
        history.sent(0, value(0));
        history.unknown(0, value(0));
        acked(1, 0);
        read("live", 1, 0);
        read("live", 0, 1);
        assertClean();
    }

    @Test
    void valuesOfDifferentWritersHaveNoOrder() {
        Value other = new Value(2, 0);
        history.sent(0, other);
        acked(0, 0);
        history.acked(0, other, 1);
        acked(1, 2);
        assertClean();
    }

    @Test
    void partitionsAreIndependent() {
        threeAreAckedAndRead();
        history.sent(1, value(0));
        history.acked(1, value(0), 7);
        assertClean();
    }

    @Test
    void aValueThatWasNeverSentIsAPhantom() {
        acked(0, 0);
        read("live", 1, 0);
        assertFound(Anomaly.PHANTOM);
    }

    @Test
    void aValueWithAChangedByteIsAPhantom() {
        acked(0, 0);
        byte[] bytes = value(0).bytes();
        bytes[bytes.length - 1] ^= 1;
        history.read("live", 0, 0, EPOCH, bytes);
        assertFound(Anomaly.PHANTOM);
    }

    @Test
    void aReaderMustNotSkipAValue() {
        acked(0, 0);
        acked(1, 1);
        read("live", 0, 0, 1);
        acked(2, 2);
        read("live", 2, 2, 2);
        assertFound(Anomaly.POLL_SKIP);
    }

    @Test
    void aSkippedValueCountsEvenIfItIsAcknowledgedLater() {
        read("one", 0, 0);
        acked(0, 0);
        acked(2, 2);
        read("one", 2, 2, 2);
        acked(1, 1);
        assertThat(history.verdict().anomalies()).containsKey(Anomaly.POLL_SKIP);
    }

    @Test
    void aReaderMustNotGetAnOffsetTwice() {
        threeAreAckedAndRead();
        read("live", 2, 2);
        assertFound(Anomaly.NONMONOTONIC_POLL);
    }

    @Test
    void aReaderMaySeekBack() {
        threeAreAckedAndRead();
        history.positioned("live", 0, 1);
        read("live", 1, 1);
        assertClean();
    }

    @Test
    void anEndOffsetBelowAnEarlierAckIsStale() {
        threeAreAckedAndRead();
        long known = history.known(0);
        assertThat(known).isEqualTo(3);
        acked(3, 3);
        history.told(0, known, 3);
        assertClean();
        history.told(0, known, 2);
        assertFound(Anomaly.STALE_END);
    }

    @Test
    void theNextOffsetOfAReaderMustNotBeOutOfRange() {
        threeAreAckedAndRead();
        history.outOfRange("live", 0, 3);
        assertFound(Anomaly.OUT_OF_RANGE);
    }

    @Test
    void aReaderWhosePositionIsBeyondAValueThatItDidNotGetHasSkippedIt() {
        threeAreAckedAndRead();
        history.reached("live", 0, 3);
        assertClean();
        acked(3, 3);
        history.reached("live", 0, 4);
        assertFound(Anomaly.POLL_SKIP);
    }

    @Test
    void deletedValuesAreNotLost() {
        threeAreAckedAndRead();
        history.deleting(0, 2);
        history.end();
        read("end", 2, 2);
        assertClean();
    }

    @Test
    void aValueAboveTheDeletedOnesIsStillLost() {
        threeAreAckedAndRead();
        history.deleting(0, 1);
        history.end();
        read("end", 2, 2);
        assertFound(Anomaly.LOST_WRITE, Anomaly.POLL_SKIP);
    }

    @Test
    void aValueWhoseDeletionWasAcknowledgedMustNotComeBack() {
        threeAreAckedAndRead();
        history.deleting(0, 2);
        history.deleted(0, 2);
        history.end();
        read("end", 1, 1);
        read("end", 2, 2);
        assertFound(Anomaly.UNDELETED);
    }

    @Test
    void aReaderWhoseValuesWereDeletedContinuesAtTheStartOfTheLog() {
        threeAreAckedAndRead();
        read("slow", 0, 0);
        history.deleting(0, 2);
        history.outOfRange("slow", 0, 1);
        read("slow", 2, 2);
        assertClean();
    }

    @Test
    void aLastStableOffsetBelowAValueThatWasReadShowsAReopenedTransaction() {
        threeAreAckedAndRead();
        history.toldStableOffset(0, history.readEnd(0), 3);
        assertClean();
        history.toldStableOffset(0, history.readEnd(0), 2);
        assertFound(Anomaly.REOPENED_TRANSACTION);
    }

    @Test
    void anElectionMayUseOneOffset() {
        acked(0, 0);
        read("live", 0, 0, 1);
        acked(1, 2);
        read("live", 1, 2, 2);
        acked(2, 5);
        read("live", 2, 5, 4);
        assertClean();
        acked(3, 8);
        read("live", 3, 8, 5);
        assertFound(Anomaly.WIDE_GAP);
    }

    @Test
    void aGapWithinAnEpochIsTooWide() {
        acked(0, 0);
        read("live", 0, 0);
        acked(1, 2);
        read("live", 1, 2);
        assertFound(Anomaly.WIDE_GAP);
    }

    @Test
    void membershipChangesMayUseMoreOffsets() {
        history.controlsBesides(0, 2);
        acked(0, 0);
        read("live", 0, 0);
        acked(1, 3);
        read("live", 1, 3);
        assertClean();
    }

    @Test
    void epochsMustNotDecrease() {
        acked(0, 0);
        acked(1, 1);
        read("live", 0, 0, 2);
        read("live", 1, 1, 1);
        assertThat(history.verdict().anomalies()).containsOnlyKeys(Anomaly.EPOCH_BACKWARDS, Anomaly.WIDE_GAP);
    }

    @Test
    void oneOffsetHasOneEpoch() {
        acked(0, 0);
        read("one", 0, 0, 1);
        read("two", 0, 0, 2);
        assertFound(Anomaly.EPOCH_BACKWARDS);
    }

    @Test
    void aReaderStallsWhilePollsReturnNothingAlthoughThereIsMore() {
        acked(0, 0);
        history.polled("live", 0, 1_000);
        history.polled("live", 0, 1_300);
        read("live", 0, 0);
        history.polled("live", 0, 1_400);
        history.polled("live", 0, 9_000);
        assertThat(history.verdict().longestStallMs()).isEqualTo(300);
        assertThat(history.lapStallMs()).isEqualTo(300);
        assertThat(history.lapStallMs()).isZero();
        assertClean();
    }

    @Test
    void theVerdictListsTheAnomalies() {
        acked(0, 0);
        acked(1, 0);
        assertThat(history.verdict())
                .asString()
                .contains("operations=2 acked=2", "INCONSISTENT_OFFSET=1", "t-0@0 value=1.0 and=1.1");
    }
}
