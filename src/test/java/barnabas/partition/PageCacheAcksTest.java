package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.events.EventKind;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.ReplicaRecord.AckedFrom;
import java.time.Duration;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/**
 * Rule M5: each replica records whether it acknowledged from the page cache. It cannot rely on the topic's settings
 * that it knows, because these may be outdated.
 */
class PageCacheAcksTest extends ThreeReplicas {
    private static TopicSettings flushing(Flush flush) {
        return ReplicaHost.settings(flush, Cleanup.DELETE, 2, 1 << 20);
    }

    private static ReplicaRecord state(ReplicaHost host) {
        return host.shared.stateLog().state(ReplicaHost.ORDERS.topicIdPartition());
    }

    @Test
    void afterAPowerFailureReplicasThatAcknowledgedFromThePageCacheAreNotSound() {
        commit(leader(), "first");
        awaitHighWatermark(1);
        for (ReplicaHost host : hosts) {
            host.stop(actors.get(host));
            host.shared
                    .stateLog()
                    .update(
                            ReplicaHost.ORDERS.topicIdPartition(),
                            state -> state.opened(Uuid.randomUuid(), AckedFrom.PAGE_CACHE))
                    .toCompletableFuture()
                    .join();
        }
        start(hosts.get(0)); // with flush = acked, as an outdated metadata image may say
        start(hosts.get(1));
        await("two replicas that may have lost records are not a majority")
                .during(Duration.ofMillis(1500))
                .atMost(Duration.ofSeconds(10))
                .until(() -> hosts.subList(0, 2).stream()
                        .noneMatch(host -> replicas.get(host).snapshot().leading()));
        start(hosts.get(2));
        leader();
        assertThat(hosts.stream().flatMap(host -> host.happened.stream()))
                .anyMatch(event -> event.kind() == EventKind.DATA_AT_RISK);
    }

    @Test
    void aChangeOfTheFlushSettingIsRecorded() {
        ReplicaHost leader = leader();
        assertThat(state(leader).ackedFrom()).isEqualTo(AckedFrom.DISK);
        actors.get(leader).tell(new ReplicaCommand.Reconfigure(flushing(Flush.OS)));
        await("recorded").until(() -> state(leader).ackedFrom() == AckedFrom.PAGE_CACHE);
        actors.get(leader).tell(new ReplicaCommand.Reconfigure(flushing(Flush.ACKED)));
        await("all is flushed").until(() -> state(leader).ackedFrom() == AckedFrom.DISK);
    }
}
