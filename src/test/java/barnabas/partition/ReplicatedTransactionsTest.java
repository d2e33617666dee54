package barnabas.partition;

import static barnabas.partition.ReplicaHost.result;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions in a partition with three replicas. The coordinator agrees to every batch. */
class ReplicatedTransactionsTest extends ThreeReplicas {
    private static final long PRODUCER = 7;
    private static final long TRANSACTION = 70;
    private static final TransactionalSender SENDER = new TransactionalSender("copy-1", true, false);

    private final AtomicInteger questions = new AtomicInteger();

    @BeforeEach
    void agree() {
        hosts.forEach(host -> host.coordination = request -> {
            questions.incrementAndGet();
            return CompletableFuture.completedFuture(new JoinResult(Errors.NONE, TRANSACTION));
        });
        commit(leader(), "before");
    }

    private ProduceResult send(ReplicaHost to, int sequence, String value) {
        return result(replicas.get(to)
                .produce(Batches.transactional(PRODUCER, 0, sequence, value), (short) -1, 60_000, SENDER)
                .toCompletableFuture());
    }

    private Errors end(ReplicaHost to, int leaderEpoch) {
        EndRequest request = new EndRequest(PRODUCER, (short) 1, true, 1, true, TRANSACTION, leaderEpoch);
        return result(replicas.get(to).endTransaction(request).toCompletableFuture());
    }

    private int epoch(ReplicaHost of) {
        return replicas.get(of).snapshot().leaderEpoch();
    }

    private ReplicaHost handOver(ReplicaHost from) {
        assertThat(result(replicas.get(from).handOver().toCompletableFuture())).isEqualTo(Errors.NONE);
        return leader();
    }

    private void awaitLastStableOffset(long offset) {
        await("all replicas know that it is decided")
                .until(() -> replicas.values().stream()
                        .allMatch(replica -> replica.snapshot().lastStableOffset() == offset));
    }

    /** Rule X25: consumers may read from any replica, and any replica may lead next. */
    @Test
    void aTransactionStaysOpenOnAllReplicasAndUnderTheNextLeader() {
        ReplicaHost first = leader();
        assertThat(send(first, 0, "a").baseOffset()).isEqualTo(1);
        awaitHighWatermark(2);
        awaitLastStableOffset(1);
        for (ReplicaHost follower : followers(first)) {
            assertThat(replicas.get(follower)
                            .fetchToSend(1, -1, 1 << 20, true, READ_COMMITTED)
                            .error())
                    .as("rule T2: a consumer must not wait here")
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }

        ReplicaHost second = handOver(first);
        assertThat(send(second, 1, "b").error()).isEqualTo(Errors.NONE);
        assertThat(questions).as("the log shows that the transaction is open").hasValue(1);
        assertThat(end(second, epoch(second))).isEqualTo(Errors.NONE);
        awaitLastStableOffset(replicas.get(second).snapshot().highWatermark());
    }

    /** Rule X14, step 1: a late copy must not reach a later leader. */
    @Test
    void onlyTheLeaderToWhichARequestIsSentEndsATransaction() {
        ReplicaHost first = leader();
        int firstEpoch = epoch(first);
        send(first, 0, "a");
        assertThat(end(followers(first).get(0), firstEpoch)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        ReplicaHost second = handOver(first);
        assertThat(end(second, firstEpoch)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(replicas.get(second).snapshot().lastStableOffset()).isEqualTo(1);
    }

    /** Rule X14, step 3: another replica may still have an unacknowledged batch of the transaction. */
    @Test
    void aNewLeaderRepeatsAMarkerUnlessItHasWrittenSomething() {
        ReplicaHost first = leader();
        send(first, 0, "a");
        assertThat(end(first, epoch(first))).isEqualTo(Errors.NONE);
        awaitHighWatermark(3);
        ReplicaHost second = handOver(first);
        long before = replicas.get(second).snapshot().logEndOffset();
        assertThat(end(second, epoch(second))).isEqualTo(Errors.NONE);
        assertThat(replicas.get(second).snapshot().logEndOffset()).isEqualTo(before + 1);
        assertThat(end(second, epoch(second))).isEqualTo(Errors.NONE);
        assertThat(replicas.get(second).snapshot().logEndOffset()).isEqualTo(before + 1);
    }

    /** Rule X15. Produce requests wait for the lease instead. */
    @Test
    void aLeaderWithoutALeaseRefusesToEndTransactionsAtOnce() {
        ReplicaHost leader = leader();
        send(leader, 0, "a");
        links.echo(false);
        assertThat(end(leader, epoch(leader))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        links.echo(true);
        await("a leader has a lease again").until(() -> {
            ReplicaHost now = leader(); // after a long pause, it is another one
            return end(now, epoch(now)) == Errors.NONE;
        });
        awaitLastStableOffset(replicas.get(leader()).snapshot().highWatermark());
    }
}
