package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.ConfigChanges.Op;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** No request lets the topics of groups and transactions lose their state. */
@ParameterizedClass
@ValueSource(strings = {"__consumer_offsets", "__transaction_state"})
class InternalStateTest {
    private static final String POLICY = "cleanup.policy";
    private static final Placement ANYWHERE = new Placement(broker -> true, broker -> Integer.MAX_VALUE, new Random(1));

    private final String topic;
    private final MetadataImage image;

    InternalStateTest(String topic) {
        this.topic = topic;
        this.image = Clusters.withTopic(Clusters.of(1), topic, 1, Map.of(POLICY, "compact"));
    }

    private Outcome change(boolean replaceAll, Change change) {
        return new ConfigUpdates(image, Map.of(), broker -> OptionalInt.of(FeatureLevel.NEWEST))
                .decide(List.of(new ConfigChanges(Target.TOPIC, topic, List.of(change), replaceAll)), false)
                .answer()
                .getFirst();
    }

    @Test
    void itStaysCompacted() {
        Change other = new Change("segment.ms", Op.SET, "60000");

        assertThat(List.of(
                        change(false, new Change(POLICY, Op.SET, "delete")),
                        change(false, new Change(POLICY, Op.APPEND, "delete")),
                        change(false, new Change(POLICY, Op.DELETE, null)),
                        change(true, other)))
                .extracting(Outcome::error)
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(change(false, other)).isEqualTo(Outcome.DONE);
    }

    @Test
    void itIsNeitherDeletedNorGetsPartitions() {
        assertThat(List.of(
                        ClusterChanges.deleteTopics(
                                image, List.of(image.topic(topic).id())),
                        new PartitionAddition(image, ANYWHERE)
                                .decide(List.of(new MorePartitions(topic, 2, List.of())), false)))
                .allSatisfy(decision -> {
                    assertThat(decision.records()).isEmpty();
                    assertThat(decision.answer()).extracting(Outcome::error).containsExactly(Errors.INVALID_REQUEST);
                });
    }

    @Test
    void aClientCannotCreateItWithoutCompaction() {
        var creation =
                new TopicCreation(Clusters.of(1), new TopicDefaults(1, 1, 1), Uuid::randomUuid, ANYWHERE, Map.of());

        assertThat(creation.decide(List.of(new NewTopic(topic, 1, 1, Map.of(), Map.of())), false)
                        .records())
                .isEmpty();
    }

    @Test
    void finalizingRestoresThePolicy() {
        MetadataImage changed =
                Clusters.atLevel(5, Clusters.withTopic(Clusters.of(1), topic, 1, Map.of(POLICY, "delete")));

        assertThat(InternalTopics.changesAt(6, changed))
                .containsExactly(new MetadataRecord.TopicConfigChanged(
                        changed.topic(topic).id(), Map.of(POLICY, "compact")));
    }
}
