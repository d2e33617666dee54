package barnabas.group;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.group.GroupsFixture.Asked;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Offsets that transactions commit (rules X37 to X41). */
class TransactionalOffsetsTest {
    private static final int NO_GENERATION = -1;
    private static final long DAY_MS = 24 * 60 * 60 * 1000L;
    private static final long A = 7;
    private static final long B = 8;

    private final GroupsFixture group = new GroupsFixture();

    private static OffsetFetchResponsePartitions fetched(Asked fetch) {
        return fetch.answer(OffsetFetchResponseGroup.class)
                .topics()
                .get(0)
                .partitions()
                .get(0);
    }

    @Test
    void anOffsetIsVisibleOnlyAfterItsTransactionIsCommitted() {
        group.commit("", NO_GENERATION, 3);
        assertThat(group.commitIn(A, 5).error()).isEqualTo(Errors.NONE);
        assertThat(group.committed()).isEqualTo(3);

        group.endTransaction(A, true);
        assertThat(group.committed()).isEqualTo(5);
    }

    @Test
    void anAbortedTransactionLeavesTheOffsetAsItWas() {
        group.commit("", NO_GENERATION, 3);
        group.commitIn(A, 5);
        group.endTransaction(A, false);

        assertThat(group.committed()).isEqualTo(3);
        group.failOver();
        assertThat(group.committed()).isEqualTo(3);
    }

    @Test
    void anAbortedTransactionLeavesNoGroupBehind() {
        group.commitIn(A, 5);
        group.endTransaction(A, false);

        assertThat(group.view()).isNull();
    }

    @Test
    void theEndOfATransactionConcernsOnlyItsProducer() {
        group.commitIn(A, 5);
        group.commitIn(B, 6);
        group.endTransaction(A, true);
        assertThat(group.committed()).isEqualTo(5);
        group.endTransaction(B, false);

        assertThat(group.committed()).isEqualTo(5);
    }

    @Test
    void theEndOfATransactionDoesNotConcernTheNextOne() {
        group.commitIn(A, 5);
        group.endTransaction(A, true);
        group.commitIn(A, 6);
        assertThat(group.committed()).isEqualTo(5);
        group.endTransaction(A, false);

        assertThat(group.committed()).isEqualTo(5);
    }

    @Test
    void theLaterRecordCountsEvenIfTheTransactionOfTheEarlierOneEndsAfterIt() {
        group.commitIn(A, 5);
        group.commitIn(B, 6);
        group.commit("", NO_GENERATION, 7);
        group.endTransaction(B, true);
        group.endTransaction(A, true);

        assertThat(group.committed()).isEqualTo(7);
        group.compact();
        group.failOver();
        assertThat(group.committed()).isEqualTo(7);
    }

    @Test
    void aNewCoordinatorKnowsTheOpenTransactions() {
        group.commit("", NO_GENERATION, 3);
        group.commitIn(A, 5);
        group.failOver();
        assertThat(group.committed()).isEqualTo(3);
        group.endTransaction(A, true);

        assertThat(group.committed()).isEqualTo(5);
    }

    // Stable offsets (rule X39)

    @Test
    void aFetchOfStableOffsetsWaitsForTheEndOfTheTransaction() {
        group.commitIn(A, 5);
        Asked fetch = group.fetchStable();
        group.pass(HeldFetches.WAIT_MS - 1);
        assertThat(fetch.isAnswered()).isFalse();
        group.endTransaction(A, true);

        assertThat(fetched(fetch).committedOffset()).isEqualTo(5);
    }

    @Test
    void aFetchOfStableOffsetsGetsAnErrorIfTheTransactionStaysOpen() {
        group.commit("", NO_GENERATION, 3);
        group.commitIn(A, 5);
        Asked fetch = group.fetchStable();
        group.pass(HeldFetches.WAIT_MS);

        assertThat(fetched(fetch).errorCode()).isEqualTo(Errors.UNSTABLE_OFFSET_COMMIT.code());
        assertThat(fetched(fetch).committedOffset()).isEqualTo(-1);
    }

    @Test
    void aFetchOfStableOffsetsWaitsForAllTransactionsOfThePartition() {
        group.commitIn(A, 5);
        group.commitIn(B, 6);
        Asked fetch = group.fetchStable();
        group.endTransaction(A, true);
        assertThat(fetch.isAnswered()).isFalse();
        group.endTransaction(B, false);

        assertThat(fetched(fetch).committedOffset()).isEqualTo(5);
    }

    @Test
    void aFetchOfStableOffsetsWaitsForACommitThatIsJustBeingWritten() {
        group.hold();
        group.commitIn(A, 5);
        Asked fetch = group.fetchStable();
        assertThat(fetch.isAnswered()).isFalse();
        group.commitHeld();
        assertThat(fetch.isAnswered()).isFalse();
        group.endTransaction(A, true);

        assertThat(fetched(fetch).committedOffset()).isEqualTo(5);
    }

    @Test
    void aFetchOfStableOffsetsContinuesIfTheCommitCannotBeWritten() {
        group.commit("", NO_GENERATION, 3);
        group.hold();
        Asked commit = group.commitIn(A, 5);
        Asked fetch = group.fetchStable();
        group.failHeld(Errors.COORDINATOR_NOT_AVAILABLE);

        assertThat(commit.isAnswered()).isFalse();
        assertThat(fetched(fetch).committedOffset()).isEqualTo(3);
    }

    @Test
    void aFetchOfStableOffsetsDoesNotWaitForOtherPartitions() {
        var other = GroupsFixture.commitRequest("", NO_GENERATION, 9);
        other.topics().get(0).setName("invoices");
        group.commitIn(A, other);

        assertThat(fetched(group.fetchStable()).errorCode()).isZero();
    }

    @Test
    void aFetchOfAllStableOffsetsNamesThePendingOnes() {
        group.commitIn(A, 5);
        Asked fetch = group.ask(new GroupRequest.FetchOffsets(
                new OffsetFetchRequestGroup().setGroupId(GroupsFixture.GROUP).setTopics(null), true));
        group.pass(HeldFetches.WAIT_MS);

        assertThat(fetched(fetch).errorCode()).isEqualTo(Errors.UNSTABLE_OFFSET_COMMIT.code());
    }

    // Membership (rule X40)

    private Errors commitAs(String memberId, int generation) {
        return group.commitIn(A, GroupsFixture.commitRequest(memberId, generation, 5))
                .error();
    }

    @Test
    void aMemberOfAClassicGroupMustBeInItsGeneration() {
        String id = group.stableGroup(1).get(0);

        assertThat(commitAs(id, 1)).isEqualTo(Errors.NONE);
        assertThat(commitAs(id, 0)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commitAs(id, NO_GENERATION)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commitAs("stranger", 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(commitAs("", 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aClientThatNamesNoMemberMayCommitInEveryStateOfAClassicGroup() {
        assertThat(commitAs("", NO_GENERATION)).as("new group").isEqualTo(Errors.NONE);
        group.stableGroup(1);
        assertThat(commitAs("", NO_GENERATION)).as("stable").isEqualTo(Errors.NONE);
        String second = group.newId();
        group.join(second);
        assertThat(group.state()).isEqualTo("PreparingRebalance");
        assertThat(commitAs("", NO_GENERATION)).as("preparing").isEqualTo(Errors.NONE);
    }

    @Test
    void aRebalanceIsNoReasonToRefuseAMember() {
        String id = group.newId();
        group.join(id);
        assertThat(group.state()).isEqualTo("CompletingRebalance");

        assertThat(commitAs(id, 1)).isEqualTo(Errors.NONE);
    }

    @Test
    void aFormerHolderOfAnInstanceIdIsFenced() {
        String former = group.joinStatic("", "i").joined().memberId();
        group.sync(former, "i", 1, Map.of(former, "all"));
        String now = group.joinStatic("", "i").joined().memberId();
        assertThat(now).isNotEqualTo(former);
        var request = GroupsFixture.commitRequest(former, 1, 5).setGroupInstanceId("i");

        assertThat(group.commitIn(A, request).error()).isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void aGenerationWithoutAGroupIsRefused() {
        assertThat(commitAs("somebody", 4)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(group.view()).isNull();
    }

    @Test
    void aMemberOfAConsumerGroupMustSendItsEpoch() {
        group.version(1).topics = new SomeTopics().with("orders", 1);
        Consumer one = new Consumer(group, "one").topics("orders");
        assertThat(one.heartbeat()).isEqualTo(Errors.NONE);

        for (int version : new int[] {3, 5}) {
            group.version(version);
            assertThat(commitAs("one", one.epoch)).isEqualTo(Errors.NONE);
            assertThat(commitAs("one", one.epoch + 1)).isEqualTo(Errors.ILLEGAL_GENERATION);
            assertThat(commitAs("one", one.epoch - 1)).isEqualTo(Errors.ILLEGAL_GENERATION);
            assertThat(commitAs("two", one.epoch)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(commitAs("", NO_GENERATION)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    // Deletion and expiry (rule X41)

    private Errors delete() {
        return Errors.forCode(group.ask(new GroupRequest.Delete(GroupsFixture.GROUP))
                .answer(DeletableGroupResult.class)
                .errorCode());
    }

    private void assertNothingComesBack() {
        group.endTransaction(A, true);
        assertThat(group.committed()).isEqualTo(-1);
        group.failOver();
        assertThat(group.committed()).isEqualTo(-1);
    }

    @Test
    void theDeletionOfAGroupDiscardsItsPendingOffsets() {
        group.commitIn(A, 5);
        assertThat(delete()).isEqualTo(Errors.NONE);

        assertThat(group.view()).isNull();
        assertNothingComesBack();
    }

    @Test
    void theDeletionOfAnOffsetDiscardsThePendingOne() {
        group.commitIn(A, 5);
        var topics = new OffsetDeleteRequestTopicCollection();
        topics.add(new OffsetDeleteRequestTopic()
                .setName("orders")
                .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(0))));
        var request =
                new OffsetDeleteRequestData().setGroupId(GroupsFixture.GROUP).setTopics(topics);
        assertThat(group.ask(new GroupRequest.DeleteOffsets(request))
                        .answer(OffsetDeleteResponseData.class)
                        .errorCode())
                .isZero();

        assertNothingComesBack();
    }

    @Test
    void theDeletionOfATopicDiscardsItsPendingOffsets() {
        Uuid orders = new Uuid(4, 4);
        var request = GroupsFixture.commitRequest("", NO_GENERATION, 5);
        request.topics().get(0).setTopicId(orders);
        group.commitIn(A, request);
        group.topicDeleted(orders);

        assertNothingComesBack();
    }

    @Test
    void theDeletionOfATopicLeavesTheOffsetsOfANewTopicWithItsName() {
        var request = GroupsFixture.commitRequest("", NO_GENERATION, 5);
        request.topics().get(0).setTopicId(new Uuid(4, 4));
        group.commitIn(A, request);
        var next = GroupsFixture.commitRequest("", NO_GENERATION, 6);
        next.topics().get(0).setTopicId(new Uuid(5, 5));
        group.ask(new GroupRequest.CommitOffsets(next));
        group.topicDeleted(new Uuid(4, 4));
        group.endTransaction(A, true);

        assertThat(group.committed()).isEqualTo(6);
    }

    @Test
    void anOffsetDoesNotExpireWhileATransactionCommitsTheNextOne() {
        group.commit("", NO_GENERATION, 3);
        var other = GroupsFixture.commitRequest("", NO_GENERATION, 9);
        other.topics().get(0).setName("invoices");
        group.ask(new GroupRequest.CommitOffsets(other));
        group.commitIn(A, 5);
        group.pass(8 * DAY_MS);
        assertThat(group.view().offsets()).containsOnlyKeys(new TopicPartition("orders", 0));
        group.endTransaction(A, false);
        group.pass(OffsetExpiry.CHECK_INTERVAL_MS);

        assertThat(group.view()).isNull();
    }
}
