package barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;

class GroupPlanTest {
    private static final MetadataImage EMPTY = Clusters.of(1);
    private static final SourceSettings COMMITTED = new SourceSettings(
            Map.of(
                    "share.isolation.level",
                    "read_committed",
                    "share.delivery.count.limit",
                    "7",
                    "share.auto.offset.reset",
                    "latest",
                    "consumer.session.timeout.ms",
                    "50000",
                    "share.new.guard",
                    "true"),
            Set.of("share.isolation.level", "share.new.guard"),
            Set.of());

    private static GroupPlan plan(
            MetadataImage image, GroupType type, Map<String, SourceSettings> settings, String... denied) {
        SourceGroup group = new SourceGroup("jobs", type == GroupType.SHARE, false, false, Map.of());
        return new GroupPlan(
                image,
                "old",
                Map.of(),
                new SourceGroups(List.of(group), List.of(), false, Map.of("jobs", type)),
                new SourceGroupSettings(settings, Set.of(denied), List.of()));
    }

    private static MetadataImage withOwn(String key, String value) {
        return EMPTY.replay(new MetadataRecord.GroupConfigChanged("jobs", Map.of(key, value)));
    }

    @Test
    void aQueueGetsWhatIsExplicitAndTheDefaultsOfQueuesThatDifferHere() {
        GroupPlan plan = plan(EMPTY, GroupType.SHARE, Map.of("jobs", COMMITTED));

        assertThat(plan.changes().values())
                .containsExactly(new MirrorChange.CopyGroupSettings(
                        "old",
                        "jobs",
                        Map.of("share.isolation.level", "read_committed", "share.delivery.count.limit", "7")));
        assertThat(plan.differences())
                .containsExactly(
                        "share.new.guard=true of the group jobs is not copied, because this cluster has no such setting");
    }

    @Test
    void whatIsSetHereOrNeedsTheNextLevelIsNamed() {
        GroupPlan plan = plan(
                Clusters.atLevel(5, withOwn("share.delivery.count.limit", "3")),
                GroupType.SHARE,
                Map.of("jobs", COMMITTED));

        assertThat(plan.changes()).isEmpty();
        assertThat(plan.differences())
                .contains(
                        "share.delivery.count.limit=7 of the group jobs is not copied, because it is set to 3 here",
                        "share.isolation.level=read_committed of the group jobs is not copied, because that needs `barnabas cluster finalize`");
    }

    @Test
    void aPromotionWaitsForTheHiddenSettingsOfAQueueUntilSomebodyHasSetThemHere() {
        assertThat(plan(EMPTY, GroupType.SHARE, Map.of(), "jobs").waitsFor())
                .singleElement()
                .asString()
                .contains("DESCRIBE_CONFIGS");

        for (GroupPlan plan : List.of(
                plan(withOwn("share.isolation.level", "read_committed"), GroupType.SHARE, Map.of(), "jobs"),
                plan(EMPTY, GroupType.CONSUMER, Map.of(), "jobs"))) {
            assertThat(plan.waitsFor()).isEmpty();
            assertThat(plan.differences()).singleElement().asString().contains("DESCRIBE_CONFIGS");
        }
    }

    @Test
    void aStreamsGroupAndAGroupThatHasNeverRunAreNamed() {
        assertThat(plan(EMPTY, GroupType.STREAMS, Map.of("later", COMMITTED)).differences())
                .satisfiesExactly(
                        streams -> assertThat(streams).contains("jobs uses group.protocol=streams"),
                        unused -> assertThat(unused).contains("settings of the group later are not copied"));
    }
}
