package barnabas.transaction;

import static barnabas.transaction.TransactionsFixture.P0;
import static barnabas.transaction.TransactionsFixture.P1;
import static barnabas.transaction.TransactionsFixture.TIMEOUT_MS;
import static barnabas.transaction.TransactionsFixture.initRequest;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionsFixture.Asked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two-phase commit with an external coordinator (rule X46). */
class TwoPhaseCommitTest {
    private static final short EXHAUSTED = Short.MAX_VALUE - 1;
    private static final Identity NONE = new Identity(-1, (short) -1);

    private final TransactionsFixture f = new TransactionsFixture();

    private Asked init(InitProducerIdRequestData request) {
        return f.ask(6, new TransactionRequest.Init(request));
    }

    /** Initializes a producer whose transactions have no timeout. */
    private Identity begin() {
        return init(initRequest(null).setEnable2Pc(true)).identity();
    }

    /** A successor of the client asks for the open transaction. */
    private Asked keep() {
        return keep(null);
    }

    private Asked keep(@Nullable Identity by) {
        return init(initRequest(by).setEnable2Pc(true).setKeepPreparedTxn(true));
    }

    /** The identity of the open transaction, in the response to a successor. */
    private static Identity ongoing(Asked asked) {
        InitProducerIdResponseData response = asked.answer(InitProducerIdResponseData.class);
        return new Identity(response.ongoingTxnProducerId(), response.ongoingTxnProducerEpoch());
    }

    private static Identity later(Identity identity, int epochs) {
        return new Identity(identity.producerId(), (short) (identity.epoch() + epochs));
    }

    /** The identity of the markers that were written last. */
    private Identity ofMarkers() {
        EndRequest marker = f.lastEnd().request();
        return new Identity(marker.producerId(), marker.producerEpoch());
    }

    /** A producer with this epoch has an open transaction without a timeout. */
    private Identity prepared(short epoch) {
        Identity first = begin();
        f.stored(state(first.producerId(), epoch, Status.ONGOING, Set.of(P0), f.nowMs));
        return new Identity(first.producerId(), epoch);
    }

    private static TransactionState state(
            long producerId, short epoch, Status status, Set<TopicPartition> partitions, long nowMs) {
        return new TransactionState(
                producerId,
                TransactionState.NONE,
                TransactionState.NONE,
                epoch,
                (short) TransactionState.NONE,
                TransactionState.NO_TIMEOUT,
                status,
                partitions,
                nowMs,
                nowMs,
                TransactionState.V2);
    }

    // No timeout

    @Test
    void aTransactionOfATwoPhaseCommitNeverTimesOut() {
        f.join(begin(), P0);
        f.pass(Duration.ofDays(30).toMillis());
        assertThat(f.status()).isEqualTo(Status.ONGOING);
        f.failOver();
        f.pass(Duration.ofDays(30).toMillis());
        assertThat(f.status()).isEqualTo(Status.ONGOING);
    }

    @Test
    void onlyATwoPhaseCommitHasNoTimeout() {
        TransactionsFixture lenient = new TransactionsFixture(new TransactionSettings(
                Duration.ofMillis(Integer.MAX_VALUE), Duration.ofDays(7), Duration.ofSeconds(5), 100));
        Identity producer = lenient.ask(
                        6, new TransactionRequest.Init(initRequest(null).setTransactionTimeoutMs(Integer.MAX_VALUE)))
                .identity();
        lenient.join(producer, P0);
        lenient.pass(Integer.MAX_VALUE);
        assertThat(lenient.status()).isEqualTo(Status.COMPLETE_ABORT);
    }

    @Test
    void theTimeoutInTheRequestDoesNotMatterForATwoPhaseCommit() {
        InitProducerIdRequestData request = initRequest(null).setTransactionTimeoutMs(Integer.MAX_VALUE);
        assertThat(init(request).error()).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        assertThat(init(request.duplicate().setEnable2Pc(true)).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aKeptTransactionHasTheLongerTimeoutOfBothClients() {
        Identity first = f.init().identity();
        f.join(first, P0);
        init(initRequest(null).setTransactionTimeoutMs(2 * TIMEOUT_MS).setKeepPreparedTxn(true));
        f.pass(2 * TIMEOUT_MS - 1);
        assertThat(f.status()).isEqualTo(Status.ONGOING);
        f.pass(1);
        assertThat(f.status()).isEqualTo(Status.COMPLETE_ABORT);

        f.join(begin(), P0);
        init(initRequest(null).setKeepPreparedTxn(true));
        f.pass(10 * TIMEOUT_MS);
        assertThat(f.status()).isEqualTo(Status.ONGOING);
    }

    // Keeping

    @Test
    void aSuccessorEndsTheOpenTransactionWithItsOwnIdentity() {
        Identity producer = begin();
        f.join(producer, P0);
        f.join(producer, P1);
        Asked successor = keep();
        assertThat(ongoing(successor)).isEqualTo(producer);
        assertThat(successor.identity()).isEqualTo(later(producer, 1));
        assertThat(f.ends).isEmpty();
        f.failOver();
        assertThat(f.commit(5, successor.identity()).identity()).isEqualTo(later(producer, 2));
        assertThat(f.ends).extracting(End::partition).containsExactlyInAnyOrder(P0, P1);
        assertThat(f.lastEnd().request().commit()).isTrue();
        assertThat(ofMarkers()).isEqualTo(later(producer, 1));
    }

    @Test
    void aSuccessorMayAbortTheKeptTransaction() {
        Identity producer = begin();
        f.join(producer, P0);
        Identity successor = keep().identity();
        assertThat(f.abort(5, successor).identity()).isEqualTo(later(producer, 2));
        assertThat(f.lastEnd().request().commit()).isFalse();
        assertThat(f.commit(5, successor).error()).isEqualTo(Errors.TRANSACTION_ABORTABLE);
    }

    @Test
    void anEndOfAKeptTransactionMayBeRepeatedAtEachStep() {
        f.join(begin(), P0);
        Identity successor = keep().identity();
        f.holdMarkers();
        Identity next = f.commit(5, successor).identity();
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        f.failOver();
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        assertThat(f.abort(5, successor).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        f.writeMarkers();
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        f.pass(1000);
        f.failOver();
        assertThat(f.lastRecord().status()).isEqualTo(Status.COMPLETE_COMMIT);
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        assertThat(f.join(next, P0).error()).isEqualTo(Errors.NONE);
        assertThat(f.commit(5, successor).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void keepingSucceedsWithoutAnOpenTransaction() {
        Asked fresh = keep();
        assertThat(ongoing(fresh)).isEqualTo(NONE);
        f.join(fresh.identity(), P0);
        Identity afterCommit = f.commit(5, fresh.identity()).identity();
        Asked successor = keep();
        assertThat(ongoing(successor)).isEqualTo(NONE);
        assertThat(successor.identity()).isEqualTo(later(afterCommit, 1));
        assertThat(f.commit(5, successor.identity()).error())
                .as("the external coordinator repeats its decision")
                .isEqualTo(Errors.NONE);
        assertThat(f.ends).hasSize(1);
    }

    @Test
    void aSuccessorWaitsForTheEndOfATransactionThatIsDecided() {
        Identity producer = begin();
        f.join(producer, P0);
        f.holdMarkers();
        f.commit(5, producer);
        Asked successor = keep();
        assertThat(successor.isAnswered()).isFalse();
        f.writeMarkers();
        assertThat(successor.error()).isEqualTo(Errors.NONE);
        assertThat(ongoing(successor)).isEqualTo(NONE);
    }

    // Fencing

    @Test
    void eachSuccessorFencesTheClientsBeforeIt() {
        Identity producer = begin();
        f.join(producer, P0);
        Identity second = keep().identity();
        Asked third = keep();
        assertThat(ongoing(third)).isEqualTo(producer);
        assertThat(third.identity()).isEqualTo(later(producer, 2));
        f.failOver();
        for (Identity fenced : new Identity[] {producer, second}) {
            assertThat(f.commit(5, fenced).error()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(keep(fenced).error()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(f.join(fenced, P1).error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
            assertThat(f.verify(fenced, P0).error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        }
        assertThat(f.commit(5, third.identity()).identity()).isEqualTo(later(producer, 3));
        assertThat(ofMarkers()).isEqualTo(later(producer, 1));
    }

    @Test
    void theFormerProducerIsFencedWhileItsTransactionIsBeingKept() {
        Identity producer = begin();
        f.join(producer, P0);
        f.holdWrites();
        keep();
        Asked late = f.join(producer, P0);
        assertThat(late.isAnswered()).isFalse();
        f.commitHeld();
        assertThat(late.error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aClientThatRepeatsItsRequestGetsTheSameIdentity() {
        Identity producer = begin();
        f.join(producer, P0);
        Identity next = keep(producer).identity();
        assertThat(next).isEqualTo(later(producer, 1));
        f.failOver();
        Asked repeated = keep(producer);
        assertThat(repeated.identity()).isEqualTo(next);
        assertThat(ongoing(repeated)).isEqualTo(producer);
        assertThat(f.commit(5, producer).error()).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(f.status()).isEqualTo(Status.ONGOING);
    }

    @Test
    void nothingCanBeAddedToAKeptTransaction() {
        f.join(begin(), P0);
        Identity successor = keep().identity();
        assertThat(f.join(successor, P0).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.join(successor, P1).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.verify(successor, P0).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.addOffsets(4, successor).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.add(successor, P1).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.commit(5, successor).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aProducerThatDoesNotKeepTheTransactionAbortsIt() {
        Identity producer = begin();
        f.join(producer, P0);
        Identity successor = keep().identity();
        Identity fresh = f.init().identity();
        assertThat(fresh).isEqualTo(later(successor, 1));
        assertThat(f.lastEnd().request().commit()).isFalse();
        assertThat(ofMarkers()).isEqualTo(later(producer, 1));
        assertThat(f.commit(5, successor).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void anOperatorAbortsAKeptTransaction() {
        f.join(begin(), P0);
        Identity successor = keep().identity();
        assertThat(f.ask(0, new TransactionRequest.Abort(TransactionsFixture.ID))
                        .error())
                .isEqualTo(Errors.NONE);
        assertThat(f.status()).isEqualTo(Status.COMPLETE_ABORT);
        assertThat(f.commit(5, successor).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    /** Rule X43. */
    @Test
    void aKeptTransactionIsNotHangingWhateverTheIdentityOfItsClient() {
        Identity data = prepared(EXHAUSTED);
        assertThat(keep().identity().producerId()).isNotEqualTo(data.producerId());
        OpenTransactionsRequest request = new OpenTransactionsRequest(P0, Set.of(data.producerId()));
        assertThat(f.transactions().find(request)).containsExactly(data.producerId());
        f.failOver();
        assertThat(f.transactions().find(request)).containsExactly(data.producerId());
    }

    // Exhausted epochs

    @Test
    void aSuccessorGetsANewProducerIdAfterTheLastEpoch() {
        Identity data = prepared(EXHAUSTED);
        Asked successor = keep();
        assertThat(ongoing(successor)).isEqualTo(data);
        Identity rotated = successor.identity();
        assertThat(rotated.producerId()).isNotEqualTo(data.producerId());
        assertThat(rotated.epoch()).isZero();
        f.failOver();
        f.holdMarkers();
        Identity next = f.commit(5, rotated).identity();
        assertThat(next).isEqualTo(later(rotated, 1));
        assertThat(ofMarkers()).isEqualTo(later(data, 1));
        f.failOver();
        assertThat(ofMarkers()).isEqualTo(later(data, 1));
        assertThat(f.commit(5, rotated).identity()).isEqualTo(next);
        f.writeMarkers();
        f.pass(1000);
        f.failOver();
        assertThat(f.commit(5, rotated).identity()).isEqualTo(next);
        assertThat(f.join(next, P0).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void theEndOfAKeptTransactionCanUseUpTheLastEpoch() {
        Identity data = prepared((short) (EXHAUSTED - 1));
        Identity successor = keep().identity();
        assertThat(successor).isEqualTo(new Identity(data.producerId(), EXHAUSTED));
        f.holdMarkers();
        Identity next = f.commit(5, successor).identity();
        assertThat(next.producerId()).isNotEqualTo(data.producerId());
        assertThat(next.epoch()).isZero();
        assertThat(ofMarkers()).isEqualTo(successor);
        f.failOver();
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        f.writeMarkers();
        assertThat(f.commit(5, successor).identity()).isEqualTo(next);
        assertThat(f.join(next, P0).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aSuccessorTriesAgainWhileThereAreNoProducerIds() {
        Identity data = prepared(EXHAUSTED);
        f.hasProducerIds = false;
        assertThat(keep().error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(f.status()).isEqualTo(Status.ONGOING);
        f.hasProducerIds = true;
        assertThat(ongoing(keep())).isEqualTo(data);
    }

    // Reloading

    /** The last marker. A new coordinator may have sent it again. */
    private static String marker(TransactionsFixture at) {
        if (at.ends.isEmpty()) {
            return "no marker";
        }
        EndRequest last = at.lastEnd().request();
        return (last.commit() ? "commit " : "abort ") + new Identity(last.producerId(), last.producerEpoch());
    }

    /** Sends a request that {@code random} chooses. Returns what has come of it, without times. */
    private static String next(TransactionsFixture at, Random random, List<Identity> given) {
        boolean named = random.nextInt(3) == 0;
        Identity by = given.get(Math.max(0, given.size() - 1 - random.nextInt(3)));
        boolean commit = random.nextBoolean();
        boolean keeps = random.nextBoolean();
        Asked asked = switch (random.nextInt(5)) {
            case 0, 1 ->
                at.ask(
                        6,
                        new TransactionRequest.Init(initRequest(named ? by : null)
                                .setEnable2Pc(true)
                                .setKeepPreparedTxn(keeps)));
            case 2, 3 -> at.join(by, commit ? P0 : P1);
            default -> at.end(5, by, commit);
        };
        if (asked.error() != Errors.NONE || asked.answer(Object.class) instanceof JoinResult) {
            return asked.error() + " " + marker(at);
        }
        given.add(asked.identity());
        Identity ongoing = asked.answer(Object.class) instanceof InitProducerIdResponseData ? ongoing(asked) : NONE;
        return asked.identity() + " " + ongoing + " " + marker(at);
    }

    @Property(tries = 300)
    void aReloadedCoordinatorBehavesAsBefore(@ForAll long seed) {
        List<List<String>> answers = new ArrayList<>();
        for (boolean reloads : new boolean[] {false, true}) {
            TransactionsFixture one = new TransactionsFixture();
            Identity first = one.init().identity();
            // The epochs end during the test.
            one.stored(state(first.producerId(), (short) (EXHAUSTED - 5), Status.EMPTY, Set.of(), one.nowMs));
            List<Identity> given = new ArrayList<>(List.of(new Identity(first.producerId(), (short) (EXHAUSTED - 5))));
            Random random = new Random(seed);
            List<String> log = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                log.add(next(one, random, given));
                if (reloads) {
                    one.failOver();
                }
            }
            answers.add(log);
        }
        assertThat(answers.get(1)).isEqualTo(answers.get(0));
    }

    // The older protocol

    @Test
    void aV1ClientKeepsItsIdentityAfterTheEndOfAKeptTransaction() {
        Identity producer = begin();
        f.add(producer, P0);
        Identity successor = keep().identity();
        assertThat(f.commit(3, producer).error()).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(f.commit(3, successor).error()).isEqualTo(Errors.NONE);
        assertThat(ofMarkers()).isEqualTo(successor);
        assertThat(f.commit(3, successor).error()).isEqualTo(Errors.NONE);
        assertThat(f.abort(3, successor).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(f.add(successor, P0).error()).isEqualTo(Errors.NONE);
        assertThat(f.commit(3, successor).error()).isEqualTo(Errors.NONE);
    }
}
