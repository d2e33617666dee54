package barnabas.group;

import static barnabas.group.ShareGroupFixture.JOBS_0;
import static barnabas.group.ShareGroupFixture.JOBS_1;
import static barnabas.group.ShareGroupFixture.MAIL_0;
import static barnabas.group.ShareGroupFixture.TOPICS;
import static barnabas.group.ShareGroupFixture.bytes;
import static barnabas.group.ShareGroupFixture.heartbeat;
import static barnabas.group.ShareGroupFixture.saved;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules Q6 and Q7. */
class ShareStatesTest {
    private final ShareGroupFixture share = new ShareGroupFixture();
    private final GroupsFixture groups = share.groups;

    @BeforeEach
    void join() {
        share.join("a", "jobs");
    }

    @Test
    void onlyTheFirstOpeningChoosesTheStart() {
        ShareState first = share.open(JOBS_0, 40);
        ShareState second = share.open(JOBS_0, 90);

        assertThat(first).isEqualTo(ShareState.at(40, first.token()));
        assertThat(second).isEqualTo(ShareState.at(40, second.token()));
        assertThat(second.token()).isNotEqualTo(first.token());
    }

    @Test
    void openingNeedsAStateOrAMemberWithThePartition() {
        share.open(JOBS_0, 0);
        assertThat(share.openError(MAIL_0)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        share.leave("a");
        assertThat(share.openError(JOBS_0)).isEqualTo(Errors.NONE);
        assertThat(share.openError(JOBS_1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        share.deleteGroup();
        assertThat(share.openError(JOBS_0)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void nothingIsAnsweredOrShownBeforeItIsCommitted() {
        ShareState opened = share.open(JOBS_0, 0);
        groups.hold();
        var save = share.askSave(JOBS_0, saved(opened, 1, null));
        var open = share.askOpen(JOBS_1, 0);

        assertThat(List.of(save, open)).noneMatch(GroupsFixture.Asked::isAnswered);
        assertThat(share.stored()).isEqualTo(Map.of(JOBS_0, opened));
        groups.commitHeld();
        assertThat(save.answer(Errors.class)).isEqualTo(Errors.NONE);
        assertThat(share.stored()).containsOnlyKeys(JOBS_0, JOBS_1);
    }

    @Test
    void aSaveWithoutABaseWritesOneRecordAndKeepsTheBase() {
        ShareState opened = share.open(JOBS_0, 0);
        share.save(JOBS_0, saved(opened, 1, "base"));
        int records = groups.log().size();
        share.save(JOBS_0, saved(opened, 2, null));

        assertThat(groups.log()).hasSize(records + 1);
        assertThat(share.stored()).containsEntry(JOBS_0, saved(opened, 2, "base"));
    }

    @Test
    void aLateOrRepeatedSaveChangesNothing() {
        ShareState opened = share.open(JOBS_0, 0);
        share.save(JOBS_0, saved(opened, 2, "base"));
        assertThat(share.save(JOBS_0, saved(opened, 1, "late"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(share.save(JOBS_0, saved(opened, 2, "again"))).isEqualTo(Errors.INVALID_REQUEST);
        groups.hold();
        share.askSave(JOBS_0, saved(opened, 4, null));
        assertThat(share.save(JOBS_0, saved(opened, 3, "late"))).isEqualTo(Errors.INVALID_REQUEST);
        groups.commitHeld();

        assertThat(share.stored()).containsEntry(JOBS_0, saved(opened, 4, "base"));
    }

    @Test
    void anOpeningReturnsTheSaveThatIsUnderWayAndFencesItsLeaderAtOnce() {
        ShareState former = share.open(JOBS_0, 0);
        groups.hold();
        var save = share.askSave(JOBS_0, saved(former, 1, "base"));
        var open = share.askOpen(JOBS_0, 0);
        assertThat(share.save(JOBS_0, saved(former, 2, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        groups.commitHeld();

        ShareState next = open.answer(OpenedShare.class).state();
        assertThat(save.answer(Errors.class)).isEqualTo(Errors.NONE);
        assertThat(next).isEqualTo(saved(former, 1, "base").withToken(next.token()));
        assertThat(share.save(JOBS_0, saved(next, 1, null))).isEqualTo(Errors.NONE);
    }

    @Test
    void aTokenIsValidForItsPartitionOnly() {
        ShareState opened = share.open(JOBS_0, 0);
        assertThat(share.save(JOBS_1, saved(opened, 1, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        share.open(JOBS_1, 0);
        assertThat(share.save(JOBS_1, saved(opened, 1, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
    }

    @Test
    void failedWritesLeaveNothingBehind() {
        ShareState opened = share.open(JOBS_0, 7);
        groups.hold();
        share.askSave(JOBS_0, saved(opened, 1, "lost"));
        share.askOpen(JOBS_0, 0);
        share.askOpen(JOBS_1, 5);
        groups.failHeld(Errors.NOT_COORDINATOR);

        assertThat(share.stored()).isEqualTo(Map.of(JOBS_0, opened));
        assertThat(share.save(JOBS_0, saved(opened, 2, null))).isEqualTo(Errors.NONE);
        assertThat(share.open(JOBS_0, 0).base()).isEqualTo(bytes(""));
        assertThat(share.open(JOBS_1, 8).cursor()).isEqualTo(8);
    }

    @Test
    void savesAndHeartbeatsDoNotWaitForEachOther() {
        ShareState first = share.open(JOBS_0, 0);
        ShareState second = share.open(JOBS_1, 0);
        groups.hold();
        share.askSave(JOBS_0, saved(first, 1, null));
        groups.ask(ShareHeartbeats.request(heartbeat("b", 0, "jobs")));
        share.askSave(JOBS_1, saved(second, 1, null));
        share.askOpen(JOBS_0, 0);

        assertThat(groups.writesHeld()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewCoordinatorHasTheStateTheTokenAndTheSequence(boolean compacted) {
        ShareState opened = share.open(JOBS_0, 0);
        share.save(JOBS_0, saved(opened, 1, "old"));
        share.save(JOBS_0, saved(opened, 2, "base"));
        share.save(JOBS_0, saved(opened, 3, null));
        // Compaction then leaves the records of the group BEHIND those of its share partition.
        share.leave("a");
        share.join("b", "jobs");
        if (compacted) {
            groups.compact();
        }
        groups.failOver();

        assertThat(share.stored()).isEqualTo(Map.of(JOBS_0, saved(opened, 3, "base")));
        assertThat(share.save(JOBS_0, saved(opened, 3, null))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(share.save(JOBS_0, saved(opened, 4, null))).isEqualTo(Errors.NONE);
    }

    @Test
    void aDeletedTopicTakesItsStateWithItAndALateOpeningDoesNotBringItBack() {
        share.join("b", "mail");
        ShareState mail = share.open(MAIL_0, 0);
        ShareState opened = share.open(JOBS_0, 0);
        groups.hold();
        share.askOpen(JOBS_1, 0);
        groups.topics = TOPICS.without("jobs");
        groups.topicDeleted(JOBS_0.topicId());
        groups.commitHeld();

        assertThat(share.save(JOBS_0, saved(opened, 1, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(share.openError(JOBS_0)).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        groups.compact();
        assertThat(groups.log()).filteredOn(ShareStateRecord.class::isInstance).hasSize(2);
        assertThat(share.stored()).isEqualTo(Map.of(MAIL_0, mail));
    }
}
