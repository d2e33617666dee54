package barnabas.partition;

import static barnabas.partition.MarkerDecision.HAS_ENDED;
import static barnabas.partition.MarkerDecision.HAS_GROWN;
import static barnabas.partition.MarkerDecision.IS_LATE;
import static barnabas.partition.MarkerDecision.NOT_LEADER;
import static barnabas.partition.MarkerDecision.OLD_COORDINATOR;
import static barnabas.partition.MarkerDecision.OLD_EPOCH;
import static barnabas.partition.MarkerDecision.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.producer.ProducerStates.Active;
import barnabas.partition.MarkerDecision.Leader;
import barnabas.transaction.EndRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rule X14. The producer has epoch 5, and its last marker came from coordinator epoch 3. */
class MarkerDecisionTest {
    private static final Leader LEADER = new Leader(8, true, 0);
    private static final Leader QUIET_LEADER = new Leader(8, false, 0);
    private static final Active OPEN = producer(100);
    private static final Active ENDED = producer(-1);
    private static final long NUMBER = 70;

    private static Active producer(long transactionStart) {
        return new Active(1, (short) 5, 9, 0, transactionStart, 3, 120);
    }

    private static EndRequest end(int producerEpoch, int coordinatorEpoch, boolean raisesEpoch) {
        return new EndRequest(1, (short) producerEpoch, true, coordinatorEpoch, raisesEpoch, NUMBER, 8);
    }

    private static MarkerDecision decide(EndRequest request, @Nullable Active known) {
        return MarkerDecision.of(request, LEADER, known, NUMBER);
    }

    @Test
    void theMarkerOfAnOpenTransactionIsWritten() {
        assertThat(decide(end(5, 3, false), OPEN)).isEqualTo(WRITE);
        assertThat(decide(end(6, 4, true), OPEN)).isEqualTo(WRITE);
    }

    @Test
    void aRequestForAnotherLeaderEpochIsRefusedBeforeAnythingElse() {
        assertThat(decide(end(5, 3, false).withLeaderEpoch(7), OPEN)).isEqualTo(NOT_LEADER);
        assertThat(decide(end(5, 2, false).withLeaderEpoch(9), ENDED)).isEqualTo(NOT_LEADER);
        assertThat(decide(end(5, 3, false).withLeaderEpoch(EndRequest.UNKNOWN), OPEN))
                .as("from Kafka's tools")
                .isEqualTo(WRITE);
    }

    @Test
    void aFormerCoordinatorIsFenced() {
        assertThat(decide(end(5, 2, false), OPEN)).isEqualTo(OLD_COORDINATOR);
        assertThat(decide(end(5, 2, false), ENDED)).isEqualTo(OLD_COORDINATOR);
    }

    @Test
    void aRepeatedRequestWritesNothing() {
        assertThat(decide(end(5, 3, false), ENDED)).isEqualTo(HAS_ENDED);
        assertThat(decide(end(4, 3, false), ENDED)).isEqualTo(HAS_ENDED);
        assertThat(decide(end(5, 3, false), null)).isEqualTo(HAS_ENDED);
    }

    /** Otherwise an unacknowledged batch of the transaction could reappear after the next election. */
    @Test
    void aLeaderThatHasWrittenNothingYetWritesTheMarkerAgain() {
        assertThat(MarkerDecision.of(end(5, 3, false), QUIET_LEADER, ENDED, -1)).isEqualTo(WRITE);
        assertThat(MarkerDecision.of(end(5, 3, false), QUIET_LEADER, null, -1)).isEqualTo(WRITE);
        assertThat(MarkerDecision.of(end(4, 3, false), QUIET_LEADER, ENDED, -1))
                .as("the marker must not lower the producer's epoch")
                .isEqualTo(HAS_ENDED);
    }

    /** Only the number distinguishes two transactions with the same producer epoch. */
    @Test
    void aLateRequestDoesNotEndTheNextTransaction() {
        assertThat(MarkerDecision.of(end(5, 3, false), LEADER, OPEN, NUMBER + 1))
                .isEqualTo(IS_LATE);
        assertThat(MarkerDecision.of(end(5, 3, false), LEADER, OPEN, EndRequest.UNKNOWN))
                .as("a new leader does not know the number")
                .isEqualTo(WRITE);
        EndRequest fromTool = new EndRequest(1, (short) 5, false, 3, false, EndRequest.UNKNOWN, EndRequest.UNKNOWN);
        assertThat(MarkerDecision.of(fromTool, LEADER, OPEN, NUMBER)).isEqualTo(WRITE);
    }

    /** KIP-1228. */
    @Test
    void aMarkerCannotHaveAnEpochBelowThatOfTheRecords() {
        assertThat(decide(end(4, 3, false), OPEN)).isEqualTo(OLD_EPOCH);
        assertThat(decide(end(5, 3, true), OPEN)).isEqualTo(OLD_EPOCH);
    }

    /** Rule X43. A producer with the older protocol may have begun its next transaction with the same epoch. */
    @Test
    void aLeaderEndsAHangingTransactionOnlyIfItHasNotChanged() {
        assertThat(decide(asLongAs(120), OPEN)).isEqualTo(WRITE);
        assertThat(decide(asLongAs(119), OPEN)).isEqualTo(HAS_GROWN);
        assertThat(decide(asLongAs(119), ENDED)).isEqualTo(HAS_ENDED);
    }

    private static EndRequest asLongAs(long lastOffset) {
        return new EndRequest(1, (short) 5, false, 3, false, EndRequest.UNKNOWN, 8, lastOffset);
    }
}
