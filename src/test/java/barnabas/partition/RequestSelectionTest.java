package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import barnabas.consensus.Membership;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.Producers;
import barnabas.model.BrokerId;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule A5: the leader refuses librdkafka's first batch again, after it has refused the second one for its sequence. */
class RequestSelectionTest {
    private static final int TIMEOUT_MS = 1_000;

    private final ProducerStates producers =
            Producers.limits(100, Duration.ofHours(1)).createStates(ReplicaHost.ORDERS);
    private final Proposal proposal = new Proposal(
            new LeaderBatches(new BrokerId(1), InstantSource.system(), () -> Membership.NONE), producers, -1);
    private final ClientRequests requests = new ClientRequests();
    private final RequestSelection selection = new RequestSelection(
            requests, new TransactionJoins(ReplicaHost.ORDERS, requests, (_, _) -> fail("no transaction is open")));

    @BeforeEach
    void refuseTheSecondBatch() {
        add(1);
        choose("");
    }

    @Test
    void theSecondBatchStillWaitsAfterTooFewReplicasWereInSync() {
        add(0);
        choose("too few replicas are in sync");

        assertThatTheSecondBatchWaitsForTheFirst();
    }

    @Test
    void theSecondBatchStillWaitsAfterTheFirstHasTimedOut() {
        add(0);
        requests.expire(TIMEOUT_MS, 0, false);

        assertThatTheSecondBatchWaitsForTheFirst();
    }

    private void assertThatTheSecondBatchWaitsForTheFirst() {
        CompletableFuture<ProduceResult> early = add(1);
        CompletableFuture<ProduceResult> first = add(0);
        CompletableFuture<ProduceResult> second = add(1);
        choose("");

        assertThat(early).isCompletedWithValueMatching(result -> result.error() == Errors.NOT_ENOUGH_REPLICAS);
        assertThat(requests.next())
                .as("a request that is neither refused nor proposed")
                .isNull();
        assertThat(first).isNotDone();
        assertThat(second).isNotDone();
    }

    private CompletableFuture<ProduceResult> add(int sequence) {
        ByteBuffer batch = Batches.idempotent(7, 0, sequence, "value");
        Produce request = new Produce(
                batch,
                BatchHeader.read(batch, 0),
                (short) -1,
                TIMEOUT_MS,
                Sender.WithoutTransactions.LIBRDKAFKA,
                new CompletableFuture<>());
        requests.add(request, 0);
        return request.reply();
    }

    private void choose(String tooFew) {
        selection.chooseBatches(proposal, producers, tooFew, 0, (_, _) -> fail("no batch was written before"));
    }
}
