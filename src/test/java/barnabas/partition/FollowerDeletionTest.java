package barnabas.partition;

import static barnabas.partition.ReplicaHost.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.log.producer.ProducerStates.Active;
import org.junit.jupiter.api.Test;

/** Rule L9 on a follower, which deletes segments when it learns of the leader's log start. */
class FollowerDeletionTest extends ThreeReplicas {
    @Override
    void start(ReplicaHost host) {
        actors.put(host, host.start(ReplicaHost.settings(Flush.ACKED, Cleanup.DELETE, 2, 100)));
        replicas.put(host, ReplicaHost.next(host.opened));
    }

    @Test
    void aFollowerKnowsTheProducersOfDeletedBatchesAfterACrash() {
        ReplicaHost leader = leader();
        ReplicaHost follower = followers(leader).get(0);
        commit(leader, "first");
        ProduceResult written = ReplicaHost.produce(replicas.get(leader), -1, Batches.idempotent(8, 0, 0, "second"));
        awaitHighWatermark(written.baseOffset() + 1);
        commit(leader, "third");
        long end = replicas.get(leader).snapshot().highWatermark();
        awaitHighWatermark(end);
        result(replicas.get(leader).deleteRecords(end).toCompletableFuture());
        await("the follower has deleted them")
                .until(() -> replicas.get(follower).snapshot().logStartOffset() == end);

        follower.kit.stop(actors.get(follower));
        start(follower);

        assertThat(result(replicas.get(follower).producers().toCompletableFuture())
                        .active())
                .extracting(Active::lastOffset)
                .containsExactly(written.baseOffset());
    }
}
