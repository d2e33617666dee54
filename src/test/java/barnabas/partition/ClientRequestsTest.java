package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClientRequestsTest {
    private static final short ALL = -1;

    private final ClientRequests requests = new ClientRequests();

    private static Produce produce(int acks) {
        ByteBuffer batch = Batches.of("value");
        return new Produce(
                batch,
                BatchHeader.read(batch, 0),
                (short) acks,
                1_000,
                Sender.WithoutTransactions.OTHER,
                new CompletableFuture<>());
    }

    private CompletableFuture<ProduceResult> await(int acks, long baseOffset) {
        Produce request = produce(acks);
        requests.await(request, baseOffset + 1, new ProduceResult(Errors.NONE, baseOffset, -1, 0, null), 0);
        return request.reply();
    }

    /** Rule A4. */
    @Test
    void eachRequestWaitsForWhatItsAcksRequire() {
        CompletableFuture<ProduceResult> none = await(0, 5);
        CompletableFuture<ProduceResult> one = await(1, 5);
        CompletableFuture<ProduceResult> all = await(ALL, 5);
        requests.answerWritten(6);
        assertThat(none).isDone();
        assertThat(one).isNotDone();
        requests.answerSafe(6);
        assertThat(one).isDone();
        assertThat(all).isNotDone();
        requests.answerCommitted(6);
        assertThat(all).isCompletedWithValueMatching(result -> result.error() == Errors.NONE);
        assertThat(requests.isEmpty()).isTrue();
    }

    @Test
    void theErrorAfterATimeoutShowsWhetherTheBatchIsCommitted() {
        CompletableFuture<ProduceResult> committed = await(ALL, 5);
        CompletableFuture<ProduceResult> uncommitted = await(ALL, 6);
        requests.expire(999, 6, true);
        assertThat(committed).isNotDone();
        requests.expire(1_000, 6, true);
        assertThat(committed.join().error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        assertThat(uncommitted.join().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    /** Rule C6. */
    @Test
    void aFormerLeaderTellsWhichBatchesItHasNotWritten() {
        CompletableFuture<ProduceResult> written = await(ALL, 5);
        Produce waiting = produce(ALL);
        requests.add(waiting, 0);

        requests.leadershipLost();
        assertThat(waiting.reply()).isNotDone();
        requests.leaderKnown();

        assertThat(waiting.reply()).isCompletedWithValue(ProduceResult.NOT_WRITTEN);
        assertThat(written.join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(written.join()).isNotEqualTo(ProduceResult.NOT_WRITTEN);
    }

    private Produce transactional(long producerId, int epoch, int sequence) {
        ByteBuffer batch = Batches.transactional(producerId, epoch, sequence, "value");
        Produce request = new Produce(
                batch,
                BatchHeader.read(batch, 0),
                ALL,
                1_000,
                new TransactionalSender("id", true, false),
                new CompletableFuture<>());
        requests.add(request, 0);
        return request;
    }

    /** Rule X20. */
    @Test
    void heldRequestsReturnInTheirOrderBeforeThoseThatCameLater() {
        List<Produce> held = List.of(transactional(1, 0, 0), transactional(1, 0, 1));
        Produce other = transactional(2, 0, 0);
        requests.holdNext();
        requests.holdNext();
        assertThat(requests.next()).isSameAs(other);
        requests.release(1);
        assertThat(requests.next()).isSameAs(held.get(0));
        requests.removeNext();
        assertThat(requests.next()).isSameAs(held.get(1));
        requests.removeNext();
        assertThat(requests.next()).isSameAs(other);
    }

    @Test
    void aRefusedTransactionDoesNotAffectOtherEpochsAndProducers() {
        Produce held = transactional(1, 0, 0);
        requests.holdNext();
        Produce waiting = transactional(1, 0, 1);
        Produce nextEpoch = transactional(1, 1, 0);
        Produce other = transactional(2, 0, 0);
        requests.refuseTransaction(1, (short) 0, Errors.TRANSACTION_ABORTABLE, "refused");
        assertThat(List.of(held, waiting))
                .allMatch(request -> request.reply().join().error() == Errors.TRANSACTION_ABORTABLE);
        assertThat(List.of(nextEpoch, other))
                .noneMatch(request -> request.reply().isDone());
    }

    @Test
    void heldRequestsAreRefusedAfterTheirTimeoutOrWithTheLeadership() {
        Produce late = transactional(1, 0, 0);
        requests.holdNext();
        requests.expire(1_000, 0, true);
        assertThat(late.reply().join().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(requests.isEmpty()).isTrue();
        Produce lost = transactional(1, 0, 0);
        requests.holdNext();
        requests.leadershipLost();
        requests.leaderKnown();
        assertThat(lost.reply().join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aDeletionWaitsUntilTheLogStartHasReachedItsOffset() {
        CompletableFuture<Replica.DeletedRecords> deletion = new CompletableFuture<>();
        requests.awaitDeletion(7, deletion);
        requests.answerDeletions(6);
        assertThat(deletion).isNotDone();
        requests.answerDeletions(9);
        assertThat(deletion.join()).isEqualTo(new Replica.DeletedRecords(Errors.NONE, 9));
    }

    /** Rule C6. */
    @Test
    void aFormerLeaderRefusesRequestsOnlyWhenClientsCanLearnWhoLeads() {
        CompletableFuture<ProduceResult> appended = await(ALL, 5);
        Produce waiting = produce(ALL);
        requests.add(waiting, 0);
        requests.leadershipLost();
        assertThat(requests.next()).isNull();
        assertThat(appended).isNotDone();
        assertThat(waiting.reply()).isNotDone();
        requests.leaderKnown();
        assertThat(appended.join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(waiting.reply().join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void requestsThatCouldNotBeProposedAreNextAgainInTheirOrder() {
        List<Produce> all = List.of(produce(1), produce(1), produce(1));
        all.forEach(request -> requests.add(request, 0));
        requests.removeNext();
        requests.removeNext();
        requests.putBack(all.subList(0, 2), 0);
        for (Produce request : all) {
            assertThat(requests.next()).isSameAs(request);
            requests.removeNext();
        }
    }

    @Test
    void aFormerLeaderRefusesAllWaitingRequests() {
        CompletableFuture<ProduceResult> all = await(ALL, 5);
        CompletableFuture<Replica.DeletedRecords> deletion = new CompletableFuture<>();
        requests.awaitDeletion(7, deletion);
        requests.refuseAll(Errors.NOT_LEADER_OR_FOLLOWER, "another leads");
        assertThat(all.join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(deletion.join().error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(requests.isEmpty()).isTrue();
    }

    /** Rule A4. */
    @Test
    void withAcksOneABatchTimesOutOnASlowDiskAndIsRefusedWithoutALease() {
        CompletableFuture<ProduceResult> unflushed = await(1, 5);
        Produce unwritten = produce(1);
        requests.add(unwritten, 0);

        requests.expire(1_000, 0, false);

        assertThat(unflushed).isCompletedWithValueMatching(result -> result.error() == Errors.REQUEST_TIMED_OUT);
        assertThat(unwritten.reply())
                .isCompletedWithValueMatching(result -> result.error() == Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
