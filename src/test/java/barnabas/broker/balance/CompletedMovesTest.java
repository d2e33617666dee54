package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Rule M4: the leader's broker notices when a reassignment is complete. */
class CompletedMovesTest {
    private static final Uuid ORDERS = new Uuid(7, 7);
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);

    private final MetadataImage image = Clusters.EMPTY
            .replay(new MetadataRecord.TopicCreated(
                    ORDERS,
                    "orders",
                    List.of(new PartitionImage(0, List.of(ONE)), new PartitionImage(1, List.of(ONE))),
                    Map.of()))
            .replay(new MetadataRecord.PartitionReassigned(ORDERS, 1, List.of(TWO, ONE), List.of(TWO), List.of(ONE)));

    @Test
    void aMoveIsCompleteWhenTheVotersAreTheTargetReplicas() {
        CompletedMoves.MovingPartition move =
                CompletedMoves.underWay(image, partition -> true, null).get(0);
        assertThat(move.isComplete(Set.of(ONE))).isFalse();
        assertThat(move.isComplete(Set.of(ONE, TWO))).isFalse();
        assertThat(move.isComplete(Set.of())).isFalse();
        assertThat(move.isComplete(Set.of(TWO))).isTrue();
        assertThat(move.toReport(Set.of(TWO))).isEqualTo(new ReplicasMoved(ORDERS, 1, 1, List.of(TWO)));
    }

    @Test
    void onlyMovingPartitionsOfLocalLeadersAreChecked() {
        assertThat(CompletedMoves.underWay(image, partition -> true, null))
                .extracting(move -> move.partition().partition())
                .containsExactly(1);
        assertThat(CompletedMoves.underWay(image, partition -> false, null)).isEmpty();
    }

    @Test
    void aMoveThatDoesNotEndDoesNotDelayOthers() {
        int count = CompletedMoves.PARTITIONS_MAX + 1;
        MetadataImage all = Clusters.EMPTY.replay(new MetadataRecord.TopicCreated(
                ORDERS,
                "orders",
                IntStream.range(0, count)
                        .mapToObj(partition -> new PartitionImage(partition, List.of(ONE)))
                        .toList(),
                Map.of()));
        for (int partition = 0; partition < count; partition++) {
            all = all.replay(new MetadataRecord.PartitionReassigned(
                    ORDERS, partition, List.of(TWO, ONE), List.of(TWO), List.of(ONE)));
        }

        List<CompletedMoves.MovingPartition> first = CompletedMoves.underWay(all, partition -> true, null);
        assertThat(first).hasSize(CompletedMoves.PARTITIONS_MAX);
        TopicPartition last = first.getLast().name();
        assertThat(CompletedMoves.underWay(all, partition -> true, last))
                .hasSize(CompletedMoves.PARTITIONS_MAX)
                .extracting(move -> move.partition().partition())
                .startsWith(CompletedMoves.PARTITIONS_MAX, 0, 1);
    }
}
