package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class InitialVotersTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid TOPIC = new Uuid(9, 9);
    private static final PartitionId PARTITION = new PartitionId("orders", 0, TOPIC);
    private static final ReplicaId OF_ONE = new ReplicaId(ONE, new UUID(0, 1));
    private static final ReplicaId OF_TWO = new ReplicaId(TWO, new UUID(0, 2));

    private final MetadataImage brokers = registered(registered(Clusters.EMPTY, ONE, 1), TWO, 2);

    @Test
    void theReplicasOfANewTopicFoundTheGroupInTheirOrder() {
        MetadataImage image =
                created(new PartitionImage(0, List.of(TWO, ONE), List.of(new Uuid(0, 2), new Uuid(0, 1))));

        assertThat(InitialVoters.of(image, PARTITION, OF_ONE)).isEqualTo(new Membership(List.of(OF_TWO, OF_ONE)));
    }

    @Test
    void aBrokerWithAWipedDiskIsNoFounderAlthoughItIsRegistered() {
        MetadataImage image = registered(
                created(new PartitionImage(0, List.of(ONE, TWO), List.of(new Uuid(0, 1), new Uuid(0, 2)))), TWO, 22);

        assertThat(InitialVoters.of(image, PARTITION, new ReplicaId(TWO, new UUID(0, 22))))
                .isEqualTo(Membership.NONE);
        assertThat(InitialVoters.of(image, PARTITION, OF_ONE)).isEqualTo(new Membership(List.of(OF_ONE, OF_TWO)));
    }

    @Test
    void aBrokerWithoutAReplicaIsNoFounder() {
        MetadataImage image = created(new PartitionImage(0, List.of(ONE), List.of(new Uuid(0, 1))));

        assertThat(InitialVoters.of(image, PARTITION, OF_TWO)).isEqualTo(Membership.NONE);
        assertThat(InitialVoters.of(image, new PartitionId("orders", 1, TOPIC), OF_ONE))
                .isEqualTo(Membership.NONE);
        assertThat(InitialVoters.of(image, new PartitionId("orders", 0, new Uuid(9, 8)), OF_ONE))
                .isEqualTo(Membership.NONE);
    }

    /**
     * Rule M4: a replica that was offline during moves starts with the first members of its group, not with the current
     * target.
     */
    @Test
    void theFoundersDoNotChangeWhenReplicasMove() {
        MetadataImage image = created(new PartitionImage(0, List.of(ONE, TWO), List.of(new Uuid(0, 1), new Uuid(0, 2))))
                .replay(new MetadataRecord.PartitionReassigned(TOPIC, 0, List.of(TWO), List.of(), List.of()));

        assertThat(InitialVoters.of(image, PARTITION, OF_TWO)).isEqualTo(new Membership(List.of(OF_ONE, OF_TWO)));
    }

    @Test
    void anOldRecordWithoutADirectoryMeansTheBrokersCurrentOne() {
        MetadataImage image = created(new PartitionImage(0, List.of(ONE)));

        assertThat(InitialVoters.of(image, PARTITION, OF_ONE)).isEqualTo(new Membership(List.of(OF_ONE)));
    }

    private MetadataImage created(PartitionImage partition) {
        return brokers.replay(new MetadataRecord.TopicCreated(TOPIC, "orders", List.of(partition), Map.of()));
    }

    private static MetadataImage registered(MetadataImage image, BrokerId broker, long directory) {
        return image.replay(new MetadataRecord.BrokerRegistered(broker, 1, new Uuid(0, directory), "host", 9092, null));
    }
}
