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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    private Errors promote(boolean forced, String... topics) {
        return change(new MirrorChange.Promote("old", List.of(topics), new Promotion(forced, 1000)));
    }

    private Errors setByHand(ConfigChanges.Target target, String name, String key, String value) {
        ConfigChanges changes = new ConfigChanges(
                target, name, List.of(new ConfigChanges.Change(key, ConfigChanges.Op.SET, value)), false);
        Decision<List<Outcome>> decision = new ConfigUpdates(image, Map.of(), null).decide(List.of(changes), false);
        image = Clusters.after(image, decision);
        return decision.answer().getFirst().error();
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

        promote(true, "orders");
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

        assertThat(promote(true, "orders", "odres")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(image.topic("orders").isMirrored()).isTrue();
    }

    @Test
    void aMirrorIsDeletedOnlyAfterItsPromotionWhichEndsTheSearchForTopics() {
        createWith("orders");
        assertThat(change(new MirrorChange.Delete("old"))).isEqualTo(Errors.INVALID_REQUEST);

        promote(true);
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPausedOrStoppedCopyTakesARetentionFromUsersAndOnlyALongerOneFromItsSource(boolean isPaused) {
        createWith("orders");
        Uuid orders = image.topic("orders").id();
        assertThat(setByHand(ConfigChanges.Target.TOPIC, "orders", "retention.ms", "5000"))
                .isEqualTo(Errors.POLICY_VIOLATION);

        change(isPaused ? new MirrorChange.Update("old", null, null, 0L) : new MirrorChange.Stop(orders, 1, "gone"));

        assertThat(setByHand(ConfigChanges.Target.TOPIC, "orders", "retention.ms", "5000"))
                .isEqualTo(Errors.NONE);
        assertThat(setByHand(ConfigChanges.Target.TOPIC, "orders", "segment.ms", "5000"))
                .isEqualTo(Errors.POLICY_VIOLATION);
        change(new MirrorChange.CopySettings(
                orders,
                Map.of(
                        "retention.ms",
                        "1000",
                        "retention.bytes",
                        "1",
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "9")));
        assertThat(image.topic("orders").configs()).isEqualTo(Map.of("retention.ms", "5000", "segment.ms", "9"));
        change(new MirrorChange.CopySettings(orders, Map.of("retention.ms", "6000")));
        assertThat(image.topic("orders").configs()).containsEntry("retention.ms", "6000");
    }

    @Test
    void aPausedCopyKeepsItsTombstonesAsLongAsBefore() {
        createWith("orders");
        Uuid orders = image.topic("orders").id();
        change(new MirrorChange.CopySettings(orders, Map.of("cleanup.policy", "compact")));
        change(new MirrorChange.Update("old", null, null, 0L));

        change(new MirrorChange.CopySettings(orders, Map.of("delete.retention.ms", "1")));

        assertThat(image.topic("orders").configs()).containsOnlyKeys("cleanup.policy");
    }

    @Test
    void aDeletedTopicIsCopiedAnewAfterADrillButNotAfterAPlannedPromotion() {
        createWith("drilled", "moved");
        promote(true, "drilled");
        promote(false, "moved");

        for (String topic : List.of("drilled", "moved")) {
            image = image.replay(
                    new MetadataRecord.TopicDeleted(image.topic(topic).id()));
            change(addTopic(topic));
        }

        assertThat(image.topics()).containsOnlyKeys("drilled");
    }

    @Test
    void neitherALateRoundNorOneAfterThePromotionSetsTheAccountBack() {
        createWith("orders");
        Uuid orders = image.topic("orders").id();
        CopyPosition newer = new CopyPosition(1, 544, 0, 3000, 900, 500, List.of(7));
        change(new MirrorChange.NotePositions("old", orders, List.of(newer), false));
        change(new MirrorChange.NotePositions(
                "old", orders, List.of(new CopyPosition(1, 100, 0, 100, 400, 400, List.of())), false));
        promote(true, "orders");
        change(new MirrorChange.NotePositions(
                "old", orders, List.of(new CopyPosition(1, 3000, 0, 3000, 2000, 2000, List.of())), false));

        assertThat(image.account("old").positions(image.topic("orders")))
                .containsExactly(CopyPosition.unknown(0), new CopyPosition(1, 544, 0, 3000, 900, 500, 400, List.of(7)));
    }

    @Test
    void belowTheLevelOfAccountsNoRecordOfThemIsWritten() {
        image = Clusters.atLevel(FeatureLevel.MIRRORS, image);
        createWith("orders");

        assertThat(change(new MirrorChange.NoteContact("old", new SourceContact(null, 1, 1, 1))))
                .isNotEqualTo(Errors.NONE);
        assertThat(promote(false)).isEqualTo(Errors.NONE);
        image = image.replay(
                new MetadataRecord.TopicDeleted(image.topic("orders").id()));

        assertThat(image.account("old").records("old")).isEmpty();
    }

    @Test
    void aGroupFollowsItsSourceExceptInWhatIsRefusedOrSetHere() {
        createWith();
        setByHand(ConfigChanges.Target.GROUP, "jobs", "share.delivery.count.limit", "3");

        Errors error = change(new MirrorChange.CopyGroupSettings(
                "old",
                "jobs",
                Map.of(
                        "share.delivery.count.limit",
                        "4",
                        "share.isolation.level",
                        "read_committed",
                        "barnabas.share.order",
                        "key",
                        "errors.deadletterqueue.topic.name",
                        "no-prefix")));
        assertThat(error).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(image.groupConfigs("jobs"))
                .isEqualTo(Map.of(
                        "share.delivery.count.limit",
                        "3",
                        "share.isolation.level",
                        "read_committed",
                        "barnabas.share.order",
                        "key"));

        change(new MirrorChange.CopyGroupSettings("old", "jobs", Map.of("barnabas.share.order", "none")));
        assertThat(image.groupConfigs("jobs"))
                .isEqualTo(Map.of("share.delivery.count.limit", "3", "barnabas.share.order", "none"));
    }
}
