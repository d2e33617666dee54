package barnabas.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LeaderLossesTest {
    private static final BrokerId STOPS = new BrokerId(1);
    private static final BrokerId STAYS = new BrokerId(2);
    private static final Set<BrokerId> BOTH = Set.of(STOPS, STAYS);
    private static final MetadataImage IMAGE = MetadataImage.EMPTY.replay(new MetadataRecord.TopicCreated(
            new Uuid(4, 2),
            "orders",
            IntStream.range(0, 2000)
                    .mapToObj(number -> new PartitionImage(number, List.of(STOPS, STAYS)))
                    .toList(),
            Map.of()));

    private final LeaderLosses losses = new LeaderLosses();

    private boolean restsAt(int second, int handedOver) {
        Observation seen = new Observation(
                IMAGE,
                List.of(STAYS),
                BOTH,
                BOTH,
                id -> new Observation.Leadership(id.partition() < handedOver ? STAYS : STOPS, BOTH));
        return losses.asksForRest(seen, second * 1000L);
    }

    @Test
    void theBalancerRestsWhileABrokerGivesManyLeadershipsAway() {
        assertThat(List.of(restsAt(0, 0), restsAt(1, 5), restsAt(2, 200), restsAt(3, 400), restsAt(4, 400)))
                .containsExactly(false, false, true, true, false);
    }

    @Test
    void itsOwnMovesAreNoReasonToRest() {
        restsAt(0, 0);
        IntStream.range(0, 200).forEach(move -> losses.onMovedByBalancer());
        assertThat(restsAt(1, 200)).isFalse();
    }

    @Test
    void theRestEndsAfterTheLongestStop() {
        assertThat(IntStream.range(0, 15).filter(second -> restsAt(second, 100 * second)))
                .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }
}
