package barnabas.group;

import static barnabas.group.ShareGroupFixture.JOBS_0;
import static barnabas.group.ShareGroupFixture.JOBS_1;
import static barnabas.group.ShareGroupFixture.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicIdPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule Q41. */
class AddedPartitionsTest {
    private static final TopicIdPartition ADDED = new TopicIdPartition(JOBS_0.topicId(), 2);

    private final ShareGroupFixture share = new ShareGroupFixture();
    private final GroupsFixture groups = share.groups;

    private void subscribeAndLeave() {
        groups.featureLevel(4);
        share.join("a", "jobs");
        share.leave("a");
    }

    @Test
    void anAddedPartitionCountsAndBeginsAtItsStartAlsoAfterAFailover() {
        subscribeAndLeave();
        groups.topics = TOPICS.with("jobs", 3);
        groups.compact();
        groups.failOver();
        groups.featureLevel(4);

        assertThat(share.stored()).containsOnlyKeys(ADDED);
        share.join("b", "jobs");
        assertThat(share.open(ADDED, 10).cursor()).isZero();
        assertThat(share.open(JOBS_1, 10).cursor()).isEqualTo(10);
    }

    @Test
    void anOlderGroupGetsItsCountWhenTheLevelIsReachedAndNotBefore() {
        groups.featureLevel(3);
        share.join("a", "jobs");
        share.open(JOBS_0, 5);
        share.leave("a");
        assertThat(groups.log()).noneMatch(PartitionCountRecord.class::isInstance);

        groups.featureLevel(4);
        groups.topics = TOPICS.with("jobs", 3);

        assertThat(share.stored()).containsOnlyKeys(JOBS_0, ADDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offsets", "group", "topic"})
    void theCountIsDeletedWithThe(String deleted) {
        subscribeAndLeave();

        switch (deleted) {
            case "offsets" -> share.deleteOffsets("jobs");
            case "group" -> share.deleteGroup();
            default -> groups.topicDeleted(JOBS_0.topicId());
        }

        assertThat(groups.log())
                .filteredOn(PartitionCountRecord.class::isInstance)
                .map(record -> ((PartitionCountRecord) record).partitions())
                .containsExactly(2, null);
    }
}
