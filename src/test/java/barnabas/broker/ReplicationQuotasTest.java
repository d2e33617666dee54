package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.metrics.ByteMeter;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedThrottle;
import barnabas.partition.MemoryReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Broker 1 leads. Each broker may send 7 bytes per second for throttled replicas. */
class ReplicationQuotasTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid TOPIC = new Uuid(9, 9);

    private static long rate(String throttled, int partition) {
        MetadataCache cache = Clusters.newCache();
        cache.publish(Clusters.EMPTY
                .replay(new BrokerConfigChanged(null, Map.of("leader.replication.throttled.rate", "7")))
                .replay(new TopicCreated(
                        TOPIC,
                        "orders",
                        List.of(new PartitionImage(0, List.of(ONE))),
                        Map.of("leader.replication.throttled.replicas", throttled))));
        return new ReplicationQuotas(ONE, cache, new ReplicaDirectory())
                .leader(new PartitionId("orders", partition, TOPIC));
    }

    @Test
    void aRateAppliesToTheReplicasThatTheTopicLists() {
        assertThat(rate("0:1", 0)).isEqualTo(7);
        assertThat(rate("3:2, 0:1,4:1", 0)).isEqualTo(7);
        assertThat(rate("*", 0)).isEqualTo(7);
        assertThat(rate("", 0)).isEqualTo(FeedThrottle.UNLIMITED);
    }

    @Test
    void aReplicaIsNotMatchedByPartOfANumber() {
        assertThat(rate("10:1,0:12,1:10", 0)).isEqualTo(FeedThrottle.UNLIMITED);
        assertThat(rate("10:1,0:12,0:1", 0)).isEqualTo(7);
    }

    /** Rule W14. Producers write 100, 200, 400 and 800 bytes a second to the four partitions. */
    @Nested
    class TheBalancersLimit {
        private final MetadataCache cache = Clusters.newCache();
        private final ReplicaDirectory replicas = new ReplicaDirectory();
        private final ReplicationQuotas quotas = new ReplicationQuotas(ONE, cache, replicas);

        @BeforeEach
        void createTopic() {
            List<PartitionImage> partitions = new ArrayList<>();
            for (int partition = 0; partition < 4; partition++) {
                partitions.add(new PartitionImage(partition, List.of(ONE)));
                ByteMeter written = new ByteMeter(() -> 0);
                written.add(1000L << partition);
                replicas.opened(new MemoryReplica(orders(partition).topicPartition(), TOPIC) {
                    @Override
                    public ByteMeter bytesIn() {
                        return written;
                    }
                });
            }
            apply(new TopicCreated(TOPIC, "orders", partitions, Map.of()));
        }

        private static PartitionId orders(int partition) {
            return new PartitionId("orders", partition, TOPIC);
        }

        private void apply(MetadataRecord record) {
            cache.publish(cache.image().replay(record));
        }

        private void move(int partition, @Nullable MoveReason reason) {
            apply(new MetadataRecord.PartitionReassigned(
                    TOPIC,
                    partition,
                    List.of(TWO, ONE),
                    List.of(TWO),
                    List.of(ONE),
                    reason,
                    reason == null,
                    List.of()));
        }

        private void limit(long bytesPerSecond) {
            apply(new BrokerConfigChanged(
                    null, Map.of("barnabas.balance.bytes-per-second", Long.toString(bytesPerSecond))));
        }

        @Test
        void growsByWhatProducersWriteToItsOwnMovesAndAppliesToNoOthers() {
            move(0, MoveReason.DRAINING);
            move(1, MoveReason.REPLICA_COUNT);
            move(2, null);

            assertThat(quotas.balancer(orders(0))).isEqualTo((50 << 20) + 300);
            assertThat(quotas.balancer(orders(1))).isEqualTo((50 << 20) + 300);
            assertThat(quotas.balancer(orders(2))).isEqualTo(FeedThrottle.UNLIMITED);
            assertThat(quotas.balancer(orders(3))).isEqualTo(FeedThrottle.UNLIMITED);
        }

        @Test
        void followsTheSettingAndEndsWhenAnOperatorTakesOver() {
            move(0, MoveReason.RACK);
            limit(7);
            assertThat(quotas.balancer(orders(0))).isEqualTo(107);
            limit(Long.MAX_VALUE);
            assertThat(quotas.balancer(orders(0))).isEqualTo(FeedThrottle.UNLIMITED);
            limit(9);
            assertThat(quotas.balancer(orders(0))).isEqualTo(109);
            move(0, null);
            assertThat(quotas.balancer(orders(0))).isEqualTo(FeedThrottle.UNLIMITED);
        }
    }
}
