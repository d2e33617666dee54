package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.controller.MetadataCodec;
import barnabas.model.Eras;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MirrorUpdatesTest {
    private static final MirrorImage OLD = new MirrorImage("old", "kafka", ".*", "", MirrorImage.NO_THROTTLE, false);

    private MetadataImage image = Clusters.of(1, 2, 3, 4);

    /** The records pass through their codec, as on a broker. */
    private Errors change(MirrorChange change) {
        Function<MetadataImage, TopicCreation> creations = before -> new TopicCreation(
                before, new TopicDefaults(4, 3, 1), Uuid::randomUuid, Clusters.placement(1), Map.of());
        Decision<List<Outcome>> decision =
                new MirrorUpdates(image, creations, Clusters.placement(1), Map.of()).decide(List.of(change));
        for (MetadataRecord record : decision.records()) {
            MetadataRecord stored = MetadataCodec.decode(ByteBuffer.wrap(MetadataCodec.encode(record)));
            assertThat(stored).isEqualTo(record);
            image = image.replay(stored);
        }
        return decision.answer().get(0).error();
    }

    private static MirrorChange addTopic(String name) {
        return new MirrorChange.AddTopic("old", "kafka", new Uuid(6, 1), new NewTopic(name, 2, -1, Map.of(), Map.of()));
    }

    private void createWith(String... topics) {
        assertThat(change(new MirrorChange.Create(OLD))).isEqualTo(Errors.NONE);
        Stream.of(topics).forEach(topic -> assertThat(change(addTopic(topic))).isEqualTo(Errors.NONE));
    }

    private List<Integer> eras(String topic) {
        return image.topic(topic).partitions().stream()
                .map(PartitionImage::firstEpochOfEra)
                .toList();
    }

    @Test
    void belowItsFeatureLevelNothingIsStored() {
        image = Clusters.of(1).replay(new MetadataRecord.FeatureLevelRaised(FeatureLevel.MIRRORS - 1));

        assertThat(change(new MirrorChange.Create(OLD))).isNotEqualTo(Errors.NONE);
        assertThat(image.mirrors()).isEmpty();
    }

    @Test
    void partitionsAreMirroredUntilThePromotionAndLaterOnesAreOrdinary() {
        createWith("orders", "payments");
        Uuid orders = image.topic("orders").id();
        change(new MirrorChange.AddPartitions(orders, 3));
        assertThat(eras("orders")).hasSize(3).containsOnly(Eras.FIRST_MIRRORED);

        change(new MirrorChange.Promote("old", List.of("orders")));
        change(new MirrorChange.AddPartitions(orders, 5));
        change(new MirrorChange.Stop(orders, 0, "late"));
        image = Clusters.after(
                image,
                new PartitionAddition(image, Clusters.placement(1))
                        .decide(List.of(new MorePartitions("orders", 4, List.of())), false));

        assertThat(eras("orders")).containsExactly(Eras.FIRST_PROMOTED, Eras.FIRST_PROMOTED, Eras.FIRST_PROMOTED, 0);
        assertThat(image.topic("orders").stopOf(0)).isNull();
        assertThat(image.topic("payments").isMirrored()).isTrue();
    }

    @Test
    void aPromotionWithAnUnknownTopicPromotesNothing() {
        createWith("orders");

        assertThat(change(new MirrorChange.Promote("old", List.of("orders", "odres"))))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(image.topic("orders").isMirrored()).isTrue();
    }

    @Test
    void aMirrorIsDeletedOnlyAfterItsPromotionWhichEndsTheSearchForTopics() {
        createWith("orders");
        assertThat(change(new MirrorChange.Delete("old"))).isEqualTo(Errors.INVALID_REQUEST);

        change(new MirrorChange.Promote("old", List.of()));
        assertThat(change(addTopic("late"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(change(new MirrorChange.Delete("old"))).isEqualTo(Errors.NONE);

        assertThat(image.topic("orders").origin()).isNull();
        assertThat(eras("orders")).containsOnly(Eras.FIRST_PROMOTED);
    }

    @Test
    void aSettingThatIsRefusedHereDoesNotHoldBackTheOthers() {
        createWith("orders");

        Errors error = change(new MirrorChange.CopySettings(
                image.topic("orders").id(), Map.of("retention.ms", "-1", "segment.bytes", "1")));

        assertThat(error).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(image.topic("orders").configs()).isEqualTo(Map.of("retention.ms", "-1"));
    }

    @Test
    void anUpdateKeepsWhatItDoesNotName() {
        createWith();

        change(new MirrorChange.Update("old", null, "x", 0L));

        assertThat(image.mirrors()).containsValue(new MirrorImage("old", "kafka", ".*", "x", 0, false));
    }

    @Test
    void theFirstReasonOfAStopStays() {
        createWith("orders");

        change(new MirrorChange.Stop(image.topic("orders").id(), 1, "first"));
        change(new MirrorChange.Stop(image.topic("orders").id(), 1, "second"));

        assertThat(image.topic("orders").origin().stops()).isEqualTo(Map.of(1, "first"));
    }
}
