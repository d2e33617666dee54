package barnabas.transaction;

import static barnabas.transaction.TransactionsFixture.P0;
import static barnabas.transaction.TransactionsFixture.P1;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionsFixture.Asked;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that arrive during a transition (rules X4 to X6), and late copies (rule X16). */
class WaitingRequestsTest {
    private final TransactionsFixture f = new TransactionsFixture();
    private Identity producer;

    @BeforeEach
    void initialize() {
        producer = f.init().identity();
    }

    @Test
    void theNextTransactionBeginsWhenTheMarkersOfThePreviousOneAreCommitted() {
        f.add(producer, P0);
        f.holdMarkers();
        f.commit(3, producer);
        Asked next = f.add(producer, P1);
        assertThat(next.isAnswered()).isFalse();
        f.writeMarkers();
        assertThat(next.error()).isEqualTo(Errors.NONE);
        assertThat(f.status()).isEqualTo(Status.ONGOING);
        assertThat(f.transactions().views().get(0).partitions()).containsExactly(P1);
    }

    @Test
    void addsThatWaitTogetherGetOneRecord() {
        f.join(producer, P0);
        f.holdWrites();
        f.join(producer, P1);
        List<Asked> waiting = new ArrayList<>();
        for (int partition = 2; partition < 100; partition++) {
            waiting.add(f.join(producer, new TopicPartition("orders", partition)));
        }
        int before = f.log.size();
        f.commitHeld();
        assertThat(f.log).hasSize(before + 2);
        assertThat(waiting).allMatch(asked -> asked.joined().error() == Errors.NONE);
        assertThat(f.transactions().views().get(0).partitions()).hasSize(100);
    }

    @Test
    void aCommitWaitsForThePartitionsThatAreBeingAdded() {
        f.holdWrites();
        f.join(producer, P0);
        f.join(producer, P1);
        Asked commit = f.commit(5, producer);
        f.commitHeld();
        assertThat(commit.error()).isEqualTo(Errors.NONE);
        assertThat(f.ends).extracting(End::partition).containsExactlyInAnyOrder(P0, P1);
    }

    @Test
    void aPartitionThatBelongsToTheTransactionNeedsNoRecord() {
        JoinResult first = f.join(producer, P0).joined();
        int before = f.log.size();
        JoinResult second = f.join(producer, P0).joined();
        assertThat(f.log).hasSize(before);
        assertThat(second.transaction()).isEqualTo(first.transaction());
        f.holdWrites();
        f.join(producer, P1);
        assertThat(f.join(producer, P0).isAnswered()).isTrue();
        assertThat(f.log).hasSize(before);
    }

    @Test
    void aBatchOfAnEndedTransactionIsRefusedAtOnce() {
        f.add(producer, P0);
        assertThat(f.verify(producer, P0).error()).isEqualTo(Errors.NONE);
        assertThat(f.verify(producer, P1).error()).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        f.holdMarkers();
        f.commit(3, producer);
        f.add(producer, P0);
        assertThat(f.verify(producer, P0).error()).isEqualTo(Errors.TRANSACTION_ABORTABLE);
    }

    @Test
    void aVerificationWaitsForTheRecordThatAddsThePartition() {
        f.holdWrites();
        f.add(producer, P0);
        Asked verify = f.verify(producer, P0);
        assertThat(verify.isAnswered()).isFalse();
        f.commitHeld();
        assertThat(verify.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aRequestThatHasWaitedTooLongIsRefused() {
        f.add(producer, P0);
        f.holdMarkers();
        f.commit(3, producer);
        Asked next = f.add(producer, P1);
        Asked fresh = f.init();
        f.pass(4999);
        assertThat(next.isAnswered()).isFalse();
        f.pass(1);
        assertThat(next.error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(fresh.error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        f.writeMarkers();
        assertThat(f.add(producer, P1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void theEndOfATransactionIsWrittenWithTheNextRecordOrAfterASecond() {
        f.add(producer, P0);
        f.commit(3, producer);
        assertThat(f.lastRecord().status()).isEqualTo(Status.PREPARE_COMMIT);
        f.add(producer, P0);
        assertThat(f.writes.getLast()).isEqualTo(2);
        assertThat(f.log.get(f.log.size() - 2).state().status()).isEqualTo(Status.COMPLETE_COMMIT);
        f.commit(3, producer);
        f.pass(999);
        assertThat(f.lastRecord().status()).isEqualTo(Status.PREPARE_COMMIT);
        f.pass(1);
        assertThat(f.lastRecord().status()).isEqualTo(Status.COMPLETE_COMMIT);
    }

    @Test
    void aLateV1RequestOverAnOldConnectionDoesNotEndTheNextTransaction() {
        f.add(producer, P0);
        f.connection = 2;
        f.commit(3, producer);
        f.add(producer, P0);
        f.connection = 1;
        assertThat(f.commit(3, producer).isClosed()).isTrue();
        assertThat(f.abort(3, producer).isClosed()).isTrue();
        assertThat(f.add(producer, P1).isClosed()).isTrue();
        assertThat(f.status()).isEqualTo(Status.ONGOING);
        f.connection = 3;
        assertThat(f.commit(3, producer).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aNewCoordinatorTrustsV1EndsOnlyOverNewOrKnownConnections() {
        f.add(producer, P0);
        f.failOver();
        assertThat(f.commit(3, producer).isClosed()).isTrue();
        f.connection = 2;
        assertThat(f.commit(3, producer).error()).isEqualTo(Errors.NONE);
        f.connection = 4;
        f.failOver();
        f.connection = 2;
        f.add(producer, P0);
        f.connection = 3;
        assertThat(f.commit(3, producer).isClosed()).isTrue();
        f.connection = 2;
        assertThat(f.commit(3, producer).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aFencedProducerDoesNotMakeTheConnectionOfItsSuccessorObsolete() {
        Identity successor = f.init().identity();
        f.connection = 9;
        assertThat(f.add(producer, P0).error()).isEqualTo(Errors.PRODUCER_FENCED);
        f.connection = 1;
        assertThat(f.add(successor, P0).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void eachTransactionHasAHigherNumberEvenIfTheClockGoesBack() {
        long first = f.join(producer, P0).joined().transaction();
        Identity next = f.commit(5, producer).identity();
        f.nowMs -= 500_000;
        f.failOver();
        long second = f.join(next, P0).joined().transaction();
        assertThat(second).isGreaterThan(first);
        next = f.commit(5, next).identity();
        assertThat(f.join(next, P0).joined().transaction()).isGreaterThan(second);
    }
}
