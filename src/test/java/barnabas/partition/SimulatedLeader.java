package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Membership;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.producer.ProducerStates;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.records.BatchHeader;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rules that a partition's leader applies to batches and markers, without actors and files. Simulations provide
 * the log, the time and the coordinators.
 */
public final class SimulatedLeader {
    /** The leader's log, and how it reaches others. */
    public interface Host {
        long nowMs();

        long endOffset();

        long highWatermark();

        /** Whether the log contains a batch of this leader's epoch. */
        boolean hasWritten();

        ProducerStates producers();

        void append(BatchHeader header, ByteBuffer batch);

        /** Runs {@code then} when everything is written. */
        void whenWritten(Runnable then);

        void ask(JoinRequest join, Consumer<JoinResult> then);
    }

    private static final LeaderBatches NO_BATCHES =
            new LeaderBatches(new BrokerId(1), InstantSource.system(), () -> Membership.NONE);

    private final int epoch;
    private final Host host;
    private final ClientRequests requests = new ClientRequests();
    private final TransactionJoins joins;
    private final RequestSelection selection;
    private boolean isWriting;
    private boolean isOver;

    public SimulatedLeader(PartitionId partition, int epoch, Host host) {
        this.epoch = epoch;
        this.host = host;
        this.joins = new TransactionJoins(
                partition, requests, (join, ticket) -> host.ask(join, answer -> joined(join, ticket, answer)));
        this.selection = new RequestSelection(requests, joins);
    }

    private void joined(JoinRequest join, long ticket, JoinResult answer) {
        if (!isOver) {
            joins.joined(new RaftCommand.Joined(join, ticket, answer));
            propose();
        }
    }

    /** Whether batches of this producer wait for the coordinator of its transaction. */
    public boolean isAsking(long producerId) {
        return joins.permissions().isAsking(producerId);
    }

    /**
     * Handles a batch.
     *
     * @param by null if a coordinator has built the batch
     */
    public CompletableFuture<ProduceResult> produce(ByteBuffer batch, @Nullable TransactionalSender by, int timeoutMs) {
        CompletableFuture<ProduceResult> reply = new CompletableFuture<>();
        Sender sender = by == null ? Sender.WithoutTransactions.OTHER : by;
        requests.add(
                new Produce(batch, BatchHeader.read(batch, batch.position()), (short) -1, timeoutMs, sender, reply),
                host.nowMs());
        propose();
        return reply;
    }

    public CompletableFuture<Errors> end(EndRequest request) {
        CompletableFuture<Errors> reply = new CompletableFuture<>();
        requests.markers().add(request, reply);
        propose();
        return reply;
    }

    /** As {@link Proposer} does it. */
    private void propose() {
        if (isOver) {
            requests.refuseAll(Errors.NOT_LEADER_OR_FOLLOWER, "another replica leads");
            return;
        }
        while (!isWriting && (requests.next() != null || requests.markers().areWaiting())) {
            Proposal proposal = new Proposal(NO_BATCHES, host.producers(), -1);
            if (requests.markers().areWaiting()) {
                MarkerDecision.Leader leader = new MarkerDecision.Leader(epoch, host.hasWritten(), 0);
                selection.chooseMarkers(proposal, leader, host.producers(), host.endOffset(), host.nowMs());
            }
            selection.chooseBatches(
                    proposal,
                    host.producers(),
                    "",
                    host.nowMs(),
                    (request, original) -> await(request, original.baseOffset(), original.lastOffset() + 1));
            write(proposal);
        }
        committed();
    }

    private void write(Proposal proposal) {
        for (Proposed request : proposal.requests()) {
            long base = host.endOffset();
            long end = base + request.header().lastOffsetDelta() + 1;
            BatchAppended placed = proposal.of(new Batch(epoch, base, end, Control.DATA));
            host.append(placed.header(), placed.batch());
            if (request instanceof Produce produce) {
                await(produce, base, end);
            } else if (request instanceof Marker marker) {
                requests.markers().await(end, marker.reply());
            }
        }
        if (!proposal.requests().isEmpty()) {
            isWriting = true;
            host.whenWritten(() -> {
                isWriting = false;
                propose();
            });
        }
    }

    private void await(Produce request, long baseOffset, long endOffset) {
        requests.await(request, endOffset, new ProduceResult(Errors.NONE, baseOffset, -1, 0, null), host.nowMs());
    }

    /** Answers what no longer has to wait. */
    public void committed() {
        if (!isOver) {
            requests.answerCommitted(host.highWatermark());
            requests.markers().answerCommitted(host.highWatermark());
        }
    }

    /** Whether no request waits for an answer. */
    public boolean isIdle() {
        return requests.isEmpty();
    }

    /** Refuses requests that have waited too long. */
    public void expire() {
        requests.expire(host.nowMs(), host.highWatermark(), true);
    }

    /** Another replica leads from now on. */
    public void resign() {
        isOver = true;
        selection.leadershipLost();
        propose();
    }
}
