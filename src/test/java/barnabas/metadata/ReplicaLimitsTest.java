package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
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

        assertThat(errors(create(
                        overfull,
                        new NewTopic(
                                Topic.GROUP_METADATA_TOPIC_NAME, 16, 3, Map.of(), Map.of("cleanup.policy", "compact")),
                        elsewhere)))
                .containsExactly(Errors.NONE, Errors.NONE);
    }

    /** Placing draws random numbers, and can keep the controller busy for minutes. */
    @Test
    void whatTheCountsRuleOutIsRefusedWithoutPlacingAnything() {
        Random unused = new Random() {
            @Override
            protected int next(int bits) {
                throw new AssertionError("a replica is placed");
            }
        };
        Placement small = new Placement(broker -> true, broker -> 4_000, unused);
        Placement large = new Placement(broker -> true, broker -> Integer.MAX_VALUE, unused);
        List<NewTopic> thousand = IntStream.range(0, 1000)
                .mapToObj(number -> replicated("t" + number, 10_000))
                .toList();
        TopicDefaults defaults = new TopicDefaults(1, 3, 1);

        assertThat(errors(
                        new TopicCreation(IMAGE, defaults, Uuid::randomUuid, small, Map.of()).decide(thousand, false)))
                .hasSize(1000)
                .containsOnly(Errors.POLICY_VIOLATION);
        assertThat(new PartitionAddition(
                                Clusters.withTopic(IMAGE, "one", 1, Map.of()),
                                new Placement(broker -> true, broker -> 3_000, unused))
                        .decide(List.of(new MorePartitions("one", 10_000, List.of())), false)
                        .answer())
                .extracting(Outcome::error)
                .containsExactly(Errors.POLICY_VIOLATION);
        assertThat(errors(new TopicCreation(
                                Clusters.of(IntStream.range(1, 21).toArray()),
                                defaults,
                                Uuid::randomUuid,
                                large,
                                Map.of())
                        .decide(List.of(new NewTopic("wide", 10_000, 20, Map.of(), Map.of())), false)))
                .containsExactly(Errors.POLICY_VIOLATION);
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
