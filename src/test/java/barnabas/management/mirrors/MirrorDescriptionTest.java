package barnabas.management.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.mirror.MirrorReports;
import barnabas.management.http.ViewReader;
import barnabas.metadata.Clusters;
import barnabas.metadata.CopyPosition;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.metadata.SourceContact;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.Findings;
import barnabas.mirror.MirrorAccount;
import barnabas.mirror.PartitionReport;
import barnabas.model.TopicPartition;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorDescriptionTest {
    private static final MirrorImage MIRROR = new MirrorImage("old", "kafka", ".*", "", MirrorImage.NO_THROTTLE, false);
    private static final MetadataImage IMAGE = Clusters.withMirroredTopic(
            Clusters.of(1, 2), new Uuid(8, 1), "orders", new MirroredTopic("old", new Uuid(6, 1)));

    private static final long NOW = 100_000;

    /** The source had 3,000 offsets 40 s ago, and the copy 544. */
    private static final MetadataImage STORED = IMAGE.replay(new MetadataRecord.CopyPositionsSeen(
                    "old", new Uuid(8, 1), List.of(new CopyPosition(0, 544, 0, 3000, 60_000, 50_000, List.of(1, 2)))))
            .replay(new MetadataRecord.SourceContacted("old", new SourceContact("away", 60_000, 49, 60_000)));

    private static MirrorViews.Mirror describe(MetadataImage image, PartitionReport... led) {
        Map<TopicPartition, PartitionReport> partitions = new HashMap<>();
        Stream.of(led).forEach(report -> partitions.put(new TopicPartition("orders", 0), report));
        return new MirrorDescription(
                        new MirrorAccount(image, MIRROR, partitions, Findings.NONE, NOW), Optional.of(Set.of(2)))
                .describe(new MirrorReports(partitions, Findings.NONE, List.of(), Set.of()));
    }

    private static PartitionReport report(long end, CopyStatus copy) {
        return new PartitionReport("orders", 0, 1, end, end, false, copy, null);
    }

    private static MirrorViews.CopyProgress progress(long end, double offsetsPerSecond) {
        return describe(IMAGE, report(end, new CopyStatus(null, 1000, 2000, 0, offsetsPerSecond, 500, 100, List.of())))
                .progress();
    }

    @Test
    void theProgressCountsFromTheSourcesStart() {
        assertThat(progress(1250, 10))
                .isEqualTo(new MirrorViews.CopyProgress(
                        250,
                        750L,
                        75L,
                        0.5,
                        new MirrorViews.LastLag(750, 0.1, 0),
                        "Offsets not copied: 750. A forced promotion would lose the records of the last 0.5 s."));
    }

    @Test
    void aLagThatGrowsHasNoTimeLeft() {
        assertThat(progress(1250, -10).secondsLeft()).isNull();
    }

    @Test
    void aPartitionWithoutALeaderWaitsAndNoFigureIsZero() {
        MirrorViews.Mirror mirror = describe(IMAGE);

        assertThat(mirror.partitions())
                .extracting(MirrorViews.MirrorPartition::state)
                .containsExactly(MirrorViews.WAITING);
        assertThat(mirror.progress())
                .isEqualTo(
                        new MirrorViews.CopyProgress(
                                0,
                                null,
                                null,
                                null,
                                null,
                                "Offsets not copied: unknown. There is no last known value. The time whose records are missing is unknown."));
        assertThat(mirror.groups()).isNull();
        assertThat(mirror.mirror().sourceState()).isEqualTo("unknown");
    }

    @Test
    void aNewLeaderWithoutItsSourceHasTheStoredFiguresWithTheirAge() {
        MirrorViews.Mirror mirror = describe(STORED, report(600, CopyStatus.waiting("away")));

        assertThat(mirror.progress().lag()).isNull();
        assertThat(mirror.progress().summary())
                .isEqualTo(
                        "Offsets not copied: unknown. The last known value is 2,400, from 40.0 s ago. A forced promotion would lose the records of the last 50.0 s.");
        assertThat(mirror.groups()).isEqualTo(49);
        assertThat(mirror.sourceAgeSeconds()).isEqualTo(40);
        assertThat(mirror.mirror().sourceState()).isEqualTo("fails");
    }

    @Test
    void whatTheSourceDeletesDuringAPauseStaysMissing() {
        CopyStatus emptied = new CopyStatus(null, 3000, 3000, 0, 0, 500, 100, List.of());
        MetadataImage seenEmpty = IMAGE.replay(new MetadataRecord.CopyPositionsSeen(
                "old", new Uuid(8, 1), List.of(new CopyPosition(0, 0, 0, 0, 60_000, 60_000, List.of()))));

        assertThat(describe(STORED, report(544, emptied)).progress().lag()).isEqualTo(2456);
        assertThat(describe(seenEmpty, report(0, emptied)).progress().lag()).isEqualTo(3000);
        assertThat(describe(IMAGE, report(0, emptied)).progress().lag()).isZero();
    }

    @Test
    void theCommandsReadTheResponsesOfRelease030() throws Exception {
        String partition = """
                {"topic":"orders","partition":0,"state":"copying","reason":null,"end":5,"sourceEnd":5,"lag":0,"lagSeconds":0.4}""";
        String mirror = """
                {"mirror":{"name":"old","sourceClusterId":"kafka","topics":".*","exclude":"","throttle":null,"promoted":false,
                 "mirroredTopics":1,"promotedTopics":0,"stoppedPartitions":0},
                 "progress":{"copiedOffsets":5,"lag":0,"secondsLeft":0,"lagSeconds":0.4},"sourceFailure":null,"problems":[],"groups":0,
                 "groupProblems":[],"groupsAgeSeconds":1.0,"fileFaults":[],"partitions":[%s],"silentBrokers":[]}""".formatted(partition);
        String promotion = """
                {"name":"old","partitions":[%s],"waitsFor":[],"notCopied":[],"failures":[]}""".formatted(partition);
        ObjectMapper json = new ObjectMapper();

        assertThat(ViewReader.read(json.readTree(mirror), MirrorViews.Mirror.class)
                        .promotions())
                .isEmpty();
        assertThat(ViewReader.read(json.readTree(promotion), MirrorViews.Promotion.class)
                        .partitions())
                .hasSize(1);
    }

    @Test
    void onlyTheSchemaIdsThatNoImportHasConfirmedAreConflicts() {
        assertThat(describe(STORED).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(MirrorViews.SCHEMA_CONFLICT);
            assertThat(problem.reason()).contains("schema ids [2],");
        });
    }
}
