package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Membership;
import barnabas.log.producer.ProducerStates.Accepted;
import barnabas.log.producer.Producers;
import barnabas.model.BrokerId;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProposalTest {
    private final Proposal proposal = new Proposal(
            new LeaderBatches(new BrokerId(1), InstantSource.system(), () -> Membership.NONE),
            Producers.limits(100, Duration.ofHours(1)).createStates(ReplicaHost.ORDERS),
            -1);

    private static Produce request(long producerId, int sequence, String... values) {
        ByteBuffer batch = Batches.idempotent(producerId, 0, sequence, values);
        return new Produce(
                batch,
                BatchHeader.read(batch, 0),
                (short) 1,
                1_000,
                Sender.WithoutTransactions.OTHER,
                new CompletableFuture<>());
    }

    /** Rule A5. */
    @Test
    void consecutiveBatchesOfAProducerShareAProposal() {
        proposal.add(request(7, 0, "a", "b"));
        assertThat(proposal.check(request(7, 2, "c"))).isEqualTo(Accepted.ACCEPTED);
        assertThat(proposal.check(request(8, 0, "d"))).isEqualTo(Accepted.ACCEPTED);
    }

    /** Only the state after the first batch tells whether the second one is a repetition or out of order. */
    @Test
    void anyOtherBatchOfTheSameProducerWaitsForTheNextProposal() {
        proposal.add(request(7, 0, "a", "b"));
        assertThat(proposal.check(request(7, 0, "a", "b"))).isNull();
        assertThat(proposal.check(request(7, 5, "c"))).isNull();
    }

    @Test
    void eachBatchGetsItsOffset() {
        proposal.add(request(7, 0, "a", "b"));
        proposal.add(request(8, 0, "c"));
        assertThat(proposal.recordCounts()).containsExactly(2, 1);
        assertThat(proposal.isPlaced()).isFalse();
        assertThat(proposal.of(new Batch(3, 40, 42, Control.DATA)).header().baseOffset())
                .isEqualTo(40);
        assertThat(proposal.of(new Batch(3, 42, 43, Control.DATA)).header().leaderEpoch())
                .isEqualTo(3);
        assertThat(proposal.baseOffset(1)).isEqualTo(42);
    }
}
