package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ReplicaLimitsTest {
    private static final BrokerId ONE = new BrokerId(1);

    /** Broker 1 has six of its ten replicas. The other brokers have no limit. */
    private static final MetadataImage IMAGE = Clusters.withTopic(Clusters.of(1, 2, 3), "orders", 6, Map.of());

    private final Placement placement =
            new Placement(broker -> true, broker -> broker.equals(ONE) ? 10 : Integer.MAX_VALUE, new Random(1));

    @Test
    void aTopicThatDoesNotFitIsRefusedWithTheBrokerAndItsLimit() {
        Decision<List<CreatedTopic>> decision = create(IMAGE, replicated("large", 5));

        assertThat(decision.records()).isEmpty();
        assertThat(decision.answer().get(0).outcome())
                .isEqualTo(Outcome.refused(
                        Errors.POLICY_VIOLATION,
                        "Broker 1 has 6 replicas and would get 5 more, but its limit is 10. Add brokers, give them a"
                                + " larger heap, or raise barnabas.limits.replicas."));
    }

    @Test
    void theTopicsOfOneRequestShareTheRoomAndARefusedOneTakesNone() {
        assertThat(errors(
                        create(IMAGE, replicated("a", 3), replicated("b", 2), replicated("c", 1), replicated("d", 1))))
                .containsExactly(Errors.NONE, Errors.POLICY_VIOLATION, Errors.NONE, Errors.POLICY_VIOLATION);
    }

    @Test
    void aBrokerGetsWhatItHasRoomForAndTheOthersGetTheRest() {
        Decision<List<CreatedTopic>> decision = create(IMAGE, new NewTopic("large", 30, 2, Map.of(), Map.of()));

        assertThat(errors(decision)).containsExactly(Errors.NONE);
        assertThat(Clusters.after(IMAGE, decision).index().replicas())
                .containsOnly(entry(ONE, 10), entry(new BrokerId(2), 28), entry(new BrokerId(3), 28));
    }

    @Test
    void furtherPartitionsHaveTheSameLimit() {
        List<BrokerId> onOne = List.of(ONE);
        assertThat(add(new MorePartitions("orders", 10, List.of(onOne, onOne, onOne, onOne)))
                        .records())
                .hasSize(1);

        Decision<List<Outcome>> beyond =
                add(new MorePartitions("orders", 11, List.of(onOne, onOne, onOne, onOne, onOne)));
        assertThat(beyond.records()).isEmpty();
        assertThat(beyond.answer()).extracting(Outcome::error).containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void aBrokerBeyondItsLimitStopsNeitherInternalTopicsNorThoseOfOtherBrokers() {
        MetadataImage overfull = Clusters.withTopic(IMAGE, "old", 20, Map.of());
        NewTopic elsewhere = new NewTopic("elsewhere", -1, -1, Map.of(0, Clusters.brokers(2, 3)), Map.of());

        assertThat(errors(create(overfull, replicated(Topic.GROUP_METADATA_TOPIC_NAME, 16), elsewhere)))
                .containsExactly(Errors.NONE, Errors.NONE);
    }

    private static NewTopic replicated(String name, int partitions) {
        return new NewTopic(name, partitions, 3, Map.of(), Map.of());
    }

    private Decision<List<CreatedTopic>> create(MetadataImage image, NewTopic... topics) {
        return new TopicCreation(image, new TopicDefaults(1, 3, 1), Uuid::randomUuid, placement, Map.of())
                .decide(List.of(topics), false);
    }

    private Decision<List<Outcome>> add(MorePartitions more) {
        return new PartitionAddition(IMAGE, placement).decide(List.of(more), false);
    }

    private static List<Errors> errors(Decision<List<CreatedTopic>> decision) {
        return decision.answer().stream().map(topic -> topic.outcome().error()).toList();
    }
}
