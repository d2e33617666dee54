package barnabas.metadata;

import static barnabas.metadata.Clusters.brokers;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FeatureLevelChangeTest {
    private static final MetadataImage THREE = Clusters.atLevel(FeatureLevel.FIRST, Clusters.of(1, 2, 3));
    private static final List<BrokerId> FOUNDERS = brokers(1);

    /** Brokers that are missing in {@code announced} are offline. */
    private static Decision<Outcome> raise(MetadataImage image, int level, Map<Integer, Integer> announced) {
        return FeatureLevelChange.raise(image, FOUNDERS, level, broker -> {
            Integer highest = announced.get(broker.value());
            return highest == null ? OptionalInt.empty() : OptionalInt.of(highest);
        });
    }

    @Test
    void theLevelIsRaisedWhenAllBrokersSupportIt() {
        assertThat(THREE.featureLevel()).isEqualTo(1);
        Decision<Outcome> raised = raise(THREE, 2, Map.of(1, 2, 2, 2, 3, 2));
        assertThat(raised.records()).containsExactly(new FeatureLevelRaised(2));
        assertThat(Clusters.after(THREE, raised).featureLevel()).isEqualTo(2);
    }

    /** Rule R2. An older version lets clients create a topic with this name. */
    @Test
    void aClientsTopicWithTheNameOfTheSchemasHasToBeDeletedFirst() {
        MetadataImage image = Clusters.withTopic(THREE, InternalTopicNames.SCHEMAS, 1, Map.of());
        Map<Integer, Integer> upgraded = Map.of(1, 5, 2, 5, 3, 5);
        assertThat(raise(image, 5, upgraded).answer().message()).contains("delete the topic");

        MetadataImage without = Clusters.after(
                image, ClusterChanges.deleteTopics(image, List.of(Clusters.idOf(InternalTopicNames.SCHEMAS))));

        assertThat(raise(without, 5, upgraded).answer()).isEqualTo(Outcome.DONE);
    }

    @Test
    void aBrokerOfAnOlderVersionPreventsTheRaise() {
        Decision<Outcome> refused = raise(THREE, 2, Map.of(1, 2, 2, 1, 3, 2));
        assertThat(refused.records()).isEmpty();
        assertThat(refused.answer())
                .isEqualTo(Outcome.refused(
                        Errors.INVALID_UPDATE_VERSION,
                        "Broker 2 supports feature levels up to 1: upgrade it before you raise the level to 2."));
    }

    @Test
    void anOfflineBrokerPreventsTheRaiseOnlyIfItHasData() {
        assertThat(raise(THREE, 2, Map.of(1, 2, 2, 2)).answer().succeeded()).isTrue();
        MetadataImage replicaOnOne = Clusters.withTopic(THREE, "orders", 1, Map.of());
        assertThat(FeatureLevelChange.raise(
                                replicaOnOne,
                                brokers(2),
                                2,
                                broker -> broker.value() == 1 ? OptionalInt.empty() : OptionalInt.of(2))
                        .answer()
                        .message())
                .startsWith("Broker 1 is offline");
        assertThat(raise(THREE, 2, Map.of(2, 2, 3, 2)).answer().message())
                .as("broker 1 is a voter of the metadata log")
                .startsWith("Broker 1 is offline");
    }

    @Test
    void theLevelCannotBeLoweredOrRaisedAboveTheNewestOne() {
        MetadataImage raised = THREE.replay(new FeatureLevelRaised(2));
        Map<Integer, Integer> all = Map.of(1, 9, 2, 9, 3, 9);
        assertThat(raise(raised, 1, all).answer().message()).contains("cannot be lowered from 2 to 1");
        assertThat(raise(raised, 9, all).answer().message()).contains("Feature level 9 is not known");
        assertThat(raise(raised, 2, all)).isEqualTo(Decision.withoutRecords(Outcome.DONE));
    }

    @Test
    void aBrokerRegistersOnlyIfItSupportsTheLevelInForce() {
        BrokerId four = new BrokerId(4);
        assertThat(FeatureLevelChange.validateBroker(THREE, four, 0)).isEqualTo(Outcome.DONE);
        MetadataImage raised = THREE.replay(new FeatureLevelRaised(2));
        assertThat(FeatureLevelChange.validateBroker(raised, four, 2)).isEqualTo(Outcome.DONE);
        assertThat(FeatureLevelChange.validateBroker(raised, four, 1).error()).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(FeatureLevelChange.validateBroker(raised, four, 0).error())
                .as("the first release stops only on this error")
                .isEqualTo(Errors.INCONSISTENT_CLUSTER_ID);
    }

    private static String offsetsSegmentBytesAfterRaise(int from, int to, String before) {
        return segmentBytesAfterRaise("__consumer_offsets", from, to, before);
    }

    private static String segmentBytesAfterRaise(String topic, int from, int to, String before) {
        MetadataImage image = Clusters.withTopic(
                THREE.replay(new FeatureLevelRaised(from)), topic, 1, Map.of("segment.bytes", before));
        return Clusters.after(image, raise(image, to, Map.of(1, 5, 2, 5, 3, 5)))
                .topic(topic)
                .configs()
                .get("segment.bytes");
    }

    /** Rule Q10. */
    @Test
    void levelThreeShortensTheSegmentsOfTheOffsetsUnlessAnOperatorHasSetThem() {
        assertThat(offsetsSegmentBytesAfterRaise(2, 3, "104857600")).isEqualTo("8388608");
        assertThat(offsetsSegmentBytesAfterRaise(1, 3, "104857600")).isEqualTo("8388608");
        assertThat(offsetsSegmentBytesAfterRaise(1, 2, "104857600")).isEqualTo("104857600");
        assertThat(offsetsSegmentBytesAfterRaise(2, 3, "50000000")).isEqualTo("50000000");
    }

    @Test
    void levelFiveShortensTheSegmentsOfTheTransactionsUnlessAnOperatorHasSetThem() {
        String topic = "__transaction_state";
        assertThat(segmentBytesAfterRaise(topic, 4, 5, "104857600")).isEqualTo("2097152");
        assertThat(segmentBytesAfterRaise(topic, 3, 4, "104857600")).isEqualTo("104857600");
        assertThat(segmentBytesAfterRaise(topic, 4, 5, "50000000")).isEqualTo("50000000");
    }

    @Test
    void aNewClusterAtLevelThreeBeginsWithShortSegments() {
        InternalTopics topics = new InternalTopics(1, 1);
        TopicDefaults defaults = new TopicDefaults(1, 1, 1);

        assertThat(topics.missing(THREE, defaults).orElseThrow().configs()).containsEntry("segment.bytes", "104857600");
        assertThat(topics.missing(THREE.replay(new FeatureLevelRaised(3)), defaults)
                        .orElseThrow()
                        .configs())
                .containsEntry("segment.bytes", "8388608");
    }
}
