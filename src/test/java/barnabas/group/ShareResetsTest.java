package barnabas.group;

import static barnabas.group.GroupsFixture.GROUP;
import static barnabas.group.ShareGroupFixture.JOBS_0;
import static barnabas.group.ShareGroupFixture.JOBS_1;
import static barnabas.group.ShareGroupFixture.MAIL_0;
import static barnabas.group.ShareGroupFixture.assigned;
import static barnabas.group.ShareGroupFixture.heartbeat;
import static barnabas.group.ShareGroupFixture.saved;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.ShareState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule Q8. */
class ShareResetsTest {
    private final ShareGroupFixture share = new ShareGroupFixture();
    private final GroupsFixture groups = share.groups;

    /** Leaves a group without members whose three share partitions are open. Returns the state of the first. */
    private ShareState consumeAndLeave() {
        share.join("a", "jobs", "mail");
        ShareState opened = share.open(JOBS_0, 0);
        share.save(JOBS_0, saved(opened, 1, "base"));
        share.open(JOBS_1, 0);
        share.open(MAIL_0, 0);
        share.leave("a");
        return opened;
    }

    @Test
    void aGroupWithMembersIsNotChanged() {
        share.join("a", "jobs");
        ShareState opened = share.open(JOBS_0, 0);

        assertThat(List.of(share.reset("jobs", 0, 5), share.deleteOffsets("jobs"), share.deleteGroup()))
                .extracting(GroupsFixture.Asked::error)
                .containsOnly(Errors.NON_EMPTY_GROUP);
        assertThat(share.stored()).isEqualTo(Map.of(JOBS_0, opened));
        assertThat(groups.dropped).isEmpty();
    }

    @Test
    void aResetReplacesTheStateAndTheTokenOfItsPartitionOnly() {
        ShareState former = consumeAndLeave();
        ShareState other = share.stored().get(JOBS_1);

        assertThat(share.reset("jobs", 0, 5).error()).isEqualTo(Errors.NONE);
        assertThat(groups.dropped).containsExactly(JOBS_0);
        assertThat(share.save(JOBS_0, saved(former, 2, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        groups.compact();
        groups.failOver();
        ShareState next = share.open(JOBS_0, 99);
        assertThat(next).isEqualTo(ShareState.at(5, next.token()));
        assertThat(share.stored()).containsEntry(JOBS_1, other);
    }

    @Test
    void aResetCreatesTheGroupIfItStoresSomething() {
        assertThat(List.of(share.reset("absent", 0, 5), share.reset("jobs", 2, 5), share.reset("jobs", -1, 5)))
                .extracting(GroupsFixture.Asked::error)
                .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(share.reset("jobs", 0, -2).error()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(share.deleteOffsets("jobs").error()).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(groups.view()).isNull();

        share.reset("jobs", 0, 5);
        groups.failOver();
        assertThat(groups.view().type()).isEqualTo("share");
        assertThat(groups.state()).isEqualTo("Empty");
        assertThat(assigned(share.join("a", "jobs"))).hasSize(2);
        assertThat(share.open(JOBS_0, 99).cursor()).isEqualTo(5);
    }

    @Test
    void aResetToMinusOneLetsThePartitionBeginAnew() {
        consumeAndLeave();
        share.reset("jobs", 0, -1);

        assertThat(share.stored()).containsOnlyKeys(JOBS_1, MAIL_0);
        assertThat(groups.dropped).containsExactly(JOBS_0);
    }

    @Test
    void aResetComesAfterTheSaveThatIsUnderWayAndFencesTheNextOne() {
        ShareState former = consumeAndLeave();
        groups.hold();
        share.askSave(JOBS_0, saved(former, 2, null));
        share.reset("jobs", 0, 5);
        assertThat(share.save(JOBS_0, saved(former, 3, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        groups.commitHeld();

        assertThat(share.stored().get(JOBS_0).cursor()).isEqualTo(5);
    }

    @Test
    void anOpeningDoesNotBuildOnAResetThatMayFail() {
        ShareState former = consumeAndLeave();
        groups.hold();
        share.reset("jobs", 0, 5);
        assertThat(share.openError(JOBS_0)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        groups.failHeld(Errors.NOT_COORDINATOR);

        ShareState next = share.open(JOBS_0, 0);
        assertThat(next).isEqualTo(saved(former, 1, "base").withToken(next.token()));
        assertThat(groups.dropped).isEmpty();
    }

    @Test
    void aMemberThatJoinsDuringAResetWaitsForIt() {
        consumeAndLeave();
        groups.hold();
        share.reset("jobs", 0, 5);
        var join = groups.ask(ShareHeartbeats.request(heartbeat("b", 0, "jobs")));

        assertThat(groups.writesHeld()).isOne();
        groups.commitHeld();
        assertThat(join.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void deletingOffsetsForgetsAllPartitionsOfTheTopic() {
        ShareState former = consumeAndLeave();

        assertThat(share.deleteOffsets("jobs").error()).isEqualTo(Errors.NONE);
        assertThat(share.stored()).containsOnlyKeys(MAIL_0);
        assertThat(groups.dropped).containsExactlyInAnyOrder(JOBS_0, JOBS_1);
        assertThat(share.save(JOBS_0, saved(former, 2, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(share.deleteOffsets("jobs").error()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aDeletedGroupLeavesNoRecordEvenOfAnOpeningThatIsUnderWay() {
        share.join("a", "jobs");
        ShareState former = share.open(JOBS_0, 0);
        groups.hold();
        groups.ask(ShareHeartbeats.request(heartbeat("a", -1)));
        share.askOpen(JOBS_1, 0);
        var deletion = share.deleteGroup();
        groups.commitHeld();

        assertThat(deletion.error()).isEqualTo(Errors.NONE);
        assertThat(groups.view()).isNull();
        assertThat(groups.dropped).containsExactlyInAnyOrder(JOBS_0, JOBS_1);
        assertThat(share.save(JOBS_0, saved(former, 1, null))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        groups.compact();
        assertThat(groups.log()).isEmpty();
    }

    /** Rule Q31. */
    @Test
    void thePositionOfSendingBackDoesNotExpire() {
        for (String group : List.of("other", RedeliveryGroups.of(GROUP))) {
            groups.ask(new GroupRequest.CommitOffsets(
                    GroupsFixture.commitRequest("", -1, 5).setGroupId(group)));
        }
        groups.pass(Duration.ofDays(8).toMillis());

        assertThat(groups.offsets()).containsOnlyKeys("castle.redelivered");
    }
}
