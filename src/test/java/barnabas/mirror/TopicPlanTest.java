package barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.metadata.NewTopic;
import barnabas.metadata.TopicProblem;
import barnabas.model.BrokerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TopicPlanTest {
    private static final MirrorImage MIRROR = new MirrorImage("old", "kafka", ".*", "", MirrorImage.NO_THROTTLE, false);
    private static final Uuid AT_SOURCE = new Uuid(6, 1);
    private static final Uuid HERE = new Uuid(8, 1);
    private static final MetadataImage EMPTY = Clusters.of(1).replay(new MetadataRecord.MirrorSet(MIRROR));
    private static final MetadataImage COPYING =
            Clusters.withMirroredTopic(EMPTY, HERE, "orders", new MirroredTopic("old", AT_SOURCE));

    private static TopicPlan plan(MetadataImage image, SourceTopics source, Set<Uuid> goneBefore) {
        return new TopicPlan(image, MIRROR, image.configLayers(new BrokerId(1), Map.of()), source, goneBefore);
    }

    private static SourceTopics orders(Uuid id, int partitions, Map<String, String> settings) {
        return orders(new SourceTopics.Topic(id, partitions, 1, new SourceSettings(settings, Set.of(), Set.of())));
    }

    private static SourceTopics orders(SourceTopics.Topic topic) {
        return new SourceTopics("kafka", Map.of("orders", topic), Map.of());
    }

    private static TopicPlan planWithExplicit(MetadataImage image, int replicas, Map<String, String> settings) {
        return plan(
                image,
                orders(new SourceTopics.Topic(
                        AT_SOURCE, 1, replicas, new SourceSettings(settings, settings.keySet(), settings.keySet()))),
                Set.of());
    }

    @Test
    void anExplicitSettingStaysExplicitAndEachOtherDifferenceIsNamed() {
        TopicPlan plan = planWithExplicit(
                COPYING,
                5,
                Map.of(
                        "compression.type",
                        "producer",
                        "confluent.value.schema.validation",
                        "true",
                        "min.insync.replicas",
                        "4"));

        assertThat(plan.settingChanges().values())
                .containsExactly(new MirrorChange.CopySettings(HERE, Map.of("compression.type", "producer")));
        assertThat(TopicProblem.sentences(plan.problems()))
                .containsExactly(
                        "orders: confluent.value.schema.validation=true is not copied, because this cluster has no such setting",
                        "orders: min.insync.replicas=4 is not copied, and is 1 here",
                        "orders: it has 5 replicas at the source, and 1 here");
    }

    @Test
    void theLimitForTimestampsOfApacheKafka3IsTranslated() {
        String unlimited = String.valueOf(Long.MAX_VALUE);
        Map<String, String> of35 = Map.of("message.timestamp.difference.max.ms", unlimited);
        Map<String, String> of37 = Map.of(
                "message.timestamp.difference.max.ms",
                "5000",
                "message.timestamp.before.max.ms",
                unlimited,
                "message.timestamp.after.max.ms",
                "7");

        assertThat(plan(COPYING, orders(AT_SOURCE, 1, of35), Set.of())
                        .settingChanges()
                        .values())
                .containsExactly(
                        new MirrorChange.CopySettings(HERE, Map.of("message.timestamp.after.max.ms", unlimited)));
        TopicPlan plan = planWithExplicit(COPYING, 1, of37);
        assertThat(plan.settingChanges().values())
                .containsExactly(new MirrorChange.CopySettings(
                        HERE,
                        Map.of("message.timestamp.before.max.ms", "5000", "message.timestamp.after.max.ms", "7")));
        assertThat(plan.problems()).isEmpty();
    }

    @Test
    void aShorterRetentionIsNamedAndNotCopiedDuringAPause() {
        MetadataImage paused =
                COPYING.replay(new MetadataRecord.MirrorSet(new MirrorImage("old", "kafka", ".*", "", 0, false)));

        TopicPlan plan = planWithExplicit(paused, 1, Map.of("retention.ms", "1000"));

        assertThat(plan.settingChanges()).isEmpty();
        assertThat(plan.problems())
                .extracting(TopicProblem::reason)
                .containsExactly(
                        "retention.ms=1000 is not copied, because it would delete records of a stopped or paused copy");
    }

    @Test
    void aNewTopicGetsTheValidSettingsThatDifferHereOrDecideOnDeletion() {
        Map<String, String> settings = Map.of(
                "retention.ms",
                "-1",
                "cleanup.policy",
                "delete",
                "compression.type",
                "producer",
                "segment.bytes",
                "no number",
                "min.insync.replicas",
                "2",
                "flush.ms",
                "5",
                "remote.storage.enable",
                "true",
                "confluent.tier.enable",
                "true");

        TopicPlan plan = plan(EMPTY, orders(AT_SOURCE, 3, settings), Set.of());

        assertThat(plan.additions().values())
                .containsExactly(new MirrorChange.AddTopic(
                        "old",
                        "kafka",
                        AT_SOURCE,
                        new NewTopic(
                                "orders", 3, -1, Map.of(), Map.of("retention.ms", "-1", "cleanup.policy", "delete"))));
        assertThat(plan.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.reason()).contains("segment.bytes"));
    }

    @Test
    void theLimitForDecompressedRecordsIsCopiedOrNamedAsMissing() {
        Map<String, String> limit = Map.of("max.decompressed.message.bytes", "1048576");
        SourceTopics source = orders(AT_SOURCE, 1, limit);

        TopicPlan beforeFinalizing = plan(Clusters.atLevel(5, COPYING), source, Set.of());

        assertThat(plan(COPYING, source, Set.of()).settingChanges().values())
                .containsExactly(new MirrorChange.CopySettings(HERE, limit));
        assertThat(beforeFinalizing.settingChanges()).isEmpty();
        assertThat(beforeFinalizing.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.reason()).contains("needs feature level 6"));
    }

    @Test
    void aCopyFollowsTheSourcesSettingsAndKeepsItsOwn() {
        MetadataImage image = COPYING.replay(new MetadataRecord.TopicConfigChanged(
                HERE, Map.of("compression.type", "lz4", "segment.ms", "5", "min.insync.replicas", "2")));
        Map<String, String> settings = Map.of(
                "compression.type", "producer", "segment.ms", "5", "retention.ms", "9", "min.insync.replicas", "1");
        Map<String, String> changes = new HashMap<>(Map.of("retention.ms", "9"));
        changes.put("compression.type", null);

        assertThat(plan(image, orders(AT_SOURCE, 1, settings), Set.of())
                        .settingChanges()
                        .values())
                .containsExactly(new MirrorChange.CopySettings(HERE, changes));
    }

    @Test
    void aCopyGetsTheSourcesNewPartitionsAndAWarningIfOnlyTheSourceIsTiered() {
        TopicPlan plan = plan(COPYING, orders(AT_SOURCE, 4, Map.of("remote.storage.enable", "true")), Set.of());

        assertThat(plan.additions().values()).containsExactly(new MirrorChange.AddPartitions(HERE, 4));
        assertThat(plan.problems()).extracting(TopicProblem::kind).containsExactly(TopicProblem.Kind.WARNING);
    }

    @Test
    void aTopicOfTheSameNameIsLeftAlone() {
        TopicPlan plan =
                plan(Clusters.withTopic(EMPTY, "orders", 1, Map.of()), orders(AT_SOURCE, 3, Map.of()), Set.of());

        assertThat(plan.additions()).isEmpty();
        assertThat(plan.problems()).extracting(TopicProblem::kind).containsExactly(TopicProblem.Kind.CONFLICT);
    }

    static Stream<SourceTopics> sourcesWithoutTheTopic() {
        return Stream.of(
                new SourceTopics("kafka", Map.of(), Map.of()),
                orders(new Uuid(6, 2), 1, Map.of()),
                new SourceTopics("another", orders(AT_SOURCE, 1, Map.of()).topics(), Map.of()));
    }

    @ParameterizedTest
    @MethodSource("sourcesWithoutTheTopic")
    void aTopicThatIsGoneStopsAtTheSecondAnswer(SourceTopics source) {
        TopicPlan first = plan(COPYING, source, Set.of());

        assertThat(first.stops()).isEmpty();
        assertThat(first.additions()).isEmpty();
        assertThat(plan(COPYING, source, first.gone().keySet()).stops()).hasSize(1);
    }

    @Test
    void aTopicThatTheSourceRefusesIsNotGone() {
        TopicPlan plan = plan(COPYING, new SourceTopics("kafka", Map.of(), Map.of("orders", "no READ")), Set.of(HERE));

        assertThat(plan.stops()).isEmpty();
        assertThat(plan.gone()).isEmpty();
        assertThat(plan.problems()).containsExactly(new TopicProblem("orders", TopicProblem.Kind.REFUSED, "no READ"));
    }

    @Test
    void aSelectionMatchesWholeNamesAndNoInternalOnes() {
        assertThat(new TopicSelection(".*ders.*|pay", ".*-test"))
                .accepts("orders", "pay")
                .rejects("payments", "orders-test", "__orders");
    }
}
