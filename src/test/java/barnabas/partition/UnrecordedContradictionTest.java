package barnabas.partition;

import static barnabas.partition.ReplicaHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.events.EventKind;
import barnabas.log.directory.ReplicaRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule A1: a replica keeps running while the others lose committed records, and dies before it has recorded that. */
class UnrecordedContradictionTest extends ThreeReplicas {
    @Test
    void aReplicaFindsTheContradictionAgainAfterACrash() {
        ReplicaHost first = leader();
        commit(first, "a", "b", "c");
        awaitHighWatermark(3);
        ReplicaHost left = followers(first).get(0);
        byte[] committed = segments(left);

        links.cutOff(left.shared.brokerId());
        await("it has recorded what is committed").until(() -> state(left).highWatermark() >= 3);
        List<ReplicaHost> others = followers(left);
        others.forEach(host -> host.stop(actors.get(host)));
        for (ReplicaHost host : others) {
            host.storage.remove().toCompletableFuture().join();
            host.shared
                    .stateLog()
                    .update(ORDERS.topicIdPartition(), state -> state.withTerm(10))
                    .toCompletableFuture()
                    .join();
            start(host);
        }
        commit(leader(), "another");

        left.onEvent = event -> {
            if (event.kind() == EventKind.LOG_CONTRADICTED) {
                left.stateLog.fill();
            }
        };
        links.heal();
        await("the mark cannot be written").until(() -> left.stateLog.refusedWrites() >= 3);
        left.kit.stop(actors.get(left));
        left.onEvent = event -> {};
        left.stateLog.heal();
        assertThat(state(left).contradicted()).isFalse();

        left.start(settings());
        await("it is contradicted again").until(() -> state(left).contradicted());
        assertThat(segments(left)).isEqualTo(committed);
    }

    private static ReplicaRecord state(ReplicaHost host) {
        return host.shared.stateLog().state(ORDERS.topicIdPartition());
    }
}
