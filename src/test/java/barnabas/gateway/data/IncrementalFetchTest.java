package barnabas.gateway.data;

import static barnabas.gateway.data.FetchFixture.OTHER;
import static barnabas.gateway.data.FetchFixture.SELF;
import static barnabas.gateway.data.FetchFixture.TOPIC;
import static barnabas.gateway.data.FetchFixture.TOPIC_ID;
import static barnabas.gateway.data.FetchFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.gateway.data.FetchFixture.Exchange;
import barnabas.metadata.MetadataRecord;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** A fetch of a session leaves idle partitions out, and its client misses nothing (KIP-227). */
class IncrementalFetchTest {
    private static final int PARTITIONS = 20;
    private static final Acl READ_FROM_HERE = new Acl(
            ResourceType.TOPIC,
            PatternType.LITERAL,
            TOPIC,
            "User:*",
            "127.0.0.1",
            AclOperation.READ,
            AclPermissionType.ALLOW);

    private final FetchFixture session = new FetchFixture(PARTITIONS);

    private static List<Integer> partitions(List<PartitionData> response) {
        return response.stream().map(PartitionData::partitionIndex).toList();
    }

    private static List<Integer> withRecords(List<PartitionData> response) {
        return partitions(response.stream()
                .filter(data -> data.records().sizeInBytes() > 0)
                .toList());
    }

    private static List<Errors> errors(List<PartitionData> response) {
        return response.stream().map(data -> Errors.forCode(data.errorCode())).toList();
    }

    // cost

    @Test
    void aFetchReadsOnlyPartitionsThatHaveChanged() {
        int before = session.idle().reads();
        session.produce(7);
        assertThat(withRecords(session.poll())).containsExactly(7);
        assertThat(session.poll(at(7, 1))).isEmpty();
        assertThat(session.poll()).isEmpty();
        assertThat(session.reads() - before).isEqualTo(1);
    }

    @Test
    void aRecordThatArrivesBeforeTheClientConfirmsTheLastOneIsSent() {
        session.idle().produce(7);
        assertThat(withRecords(session.poll())).containsExactly(7);
        session.produce(7);
        assertThat(withRecords(session.poll(at(7, 1)))).containsExactly(7);
        assertThat(session.poll(at(7, 2))).isEmpty();
        session.produce(7);
        assertThat(withRecords(session.poll())).containsExactly(7);
    }

    @Test
    void aWaitingFetchNeitherReadsIdlePartitionsNorRegistersWithThem() {
        int before = session.idle().reads();
        Exchange fetch = session.await();
        assertThat(fetch.isAnswered()).isFalse();
        session.produce(7);
        assertThat(withRecords(fetch.response())).containsExactly(7);
        assertThat(session.reads() - before).isEqualTo(1);
        assertThat(session.replica(8).registrations()).isEqualTo(1);
    }

    // records

    @Test
    void theFirstResponseHasAllPartitionsAlsoAfterAWait() {
        Exchange fetch = session.await(at(0, 0), at(1, 0), at(2, 0));
        session.produce(1);
        assertThat(partitions(fetch.response())).containsExactly(0, 1, 2);
    }

    @Test
    void recordsAreSentAgainUntilTheClientMovesOn() {
        session.idle().produce(3);
        assertThat(withRecords(session.poll())).containsExactly(3);
        assertThat(withRecords(session.poll())).containsExactly(3);
    }

    @Test
    void aClientCanSeekInAnIdlePartition() {
        session.produce(3);
        assertThat(withRecords(session.idle().poll(at(3, 0)))).containsExactly(3);
    }

    @Test
    void partitionsThatDidNotFitIntoAResponseGetTheirTurnFirst() {
        session.options.setMaxBytes(session.idle().produce(0, 0, 1, 2, 3));
        assertThat(withRecords(session.poll())).containsExactly(0);
        assertThat(withRecords(session.poll(at(0, 1)))).containsExactly(1);
        assertThat(withRecords(session.poll(at(1, 1)))).containsExactly(2);
        assertThat(withRecords(session.poll(at(2, 1)))).containsExactly(3);
        assertThat(withRecords(session.poll(at(3, 1)))).containsExactly(0);
    }

    @Test
    void theRecordsOfSeveralWakeUpsAddUpToMinBytes() {
        session.options.setMinBytes(3 * session.idle().produce(1));
        Exchange fetch = session.await();
        session.produce(2);
        assertThat(fetch.isAnswered()).isFalse();
        session.produce(1);
        assertThat(withRecords(fetch.response())).containsExactly(1, 2);
    }

    @Test
    void aRequestThatAQuotaHoldsBackLosesNoChange() {
        session.produce(4);
        session.idle().produce(3);
        session.sessions.begin(session.request(at(4, 0)), false);
        assertThat(withRecords(session.poll())).containsExactly(3, 4);
    }

    @Test
    void recordsThatArriveDuringAReadFromTheDiskAreNotMissed() {
        CountDownLatch disk = new CountDownLatch(1);
        session.idle().replica(0).readsWaitFor(disk);
        Exchange fetch = session.await(at(0, 0));
        disk.countDown();
        session.coldReads.remove().run();
        session.produce(0, 5);
        assertThat(withRecords(fetch.response())).containsExactly(0, 5);
    }

    @Test
    void aSlowReadDoesNotHideRecordsThatALaterFetchHasFound() {
        CountDownLatch disk = new CountDownLatch(1);
        session.idle().replica(0).readsWaitFor(disk);
        Exchange slow = session.send(session.request(at(0, 0)));
        disk.countDown();
        session.coldReads.remove().run();
        session.options.setMinBytes(2 * session.produce(0));
        Exchange later = session.await();
        assertThat(slow.response()).isEmpty();
        session.produce(1);
        assertThat(withRecords(later.response())).containsExactly(0, 1);
    }

    // offsets

    @Test
    void aMovedLogStartIsReported() {
        session.produce(3, 3);
        session.idle().replica(3).deleteRecords(1);
        assertThat(session.poll()).extracting(PartitionData::logStartOffset).containsExactly(1L);
    }

    /** Rules X27, X28. */
    @Test
    void onlyTheLastStableOffsetWakesAReaderOfCommittedRecords() {
        session.options.setIsolationLevel(IsolationLevel.READ_COMMITTED.id());
        session.replica(3).openTransaction(0);
        Exchange fetch = session.idle().await();
        session.produce(3);
        assertThat(fetch.steps).isEmpty();
        assertThat(fetch.timeOut().response())
                .extracting(PartitionData::highWatermark)
                .containsExactly(1L);
        fetch = session.await();
        session.produce(3);
        session.replica(3).openTransaction(Long.MAX_VALUE);
        assertThat(withRecords(fetch.response())).containsExactly(3);
    }

    /** Rule X28. */
    @Test
    void aPartitionIsIncludedWhenItsLastStableOffsetHasChanged() {
        session.replica(3).openTransaction(0);
        session.produce(3);
        session.idle().replica(3).openTransaction(Long.MAX_VALUE);
        assertThat(session.poll()).extracting(PartitionData::lastStableOffset).containsExactly(1L);
    }

    @Test
    void anotherIsolationLevelAppliesToIdlePartitions() {
        session.options.setIsolationLevel(IsolationLevel.READ_COMMITTED.id());
        session.replica(3).openTransaction(0);
        session.idle().produce(3);
        session.poll();
        assertThat(session.poll()).isEmpty();
        session.options.setIsolationLevel(IsolationLevel.READ_UNCOMMITTED.id());
        assertThat(withRecords(session.poll())).containsExactly(3);
    }

    // leaders and replicas

    @Test
    void aLeaderThatStepsDownEndsTheWaitAndIsReportedUntilItLeadsAgain() {
        Exchange fetch = session.idle().await();
        session.replica(3).follow();
        assertThat(errors(fetch.response())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(errors(session.poll())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        session.replica(3).lead(2);
        assertThat(errors(session.poll())).containsExactly(Errors.NONE);
    }

    @Test
    void aNewLeaderEpochFencesAnIdlePartition() {
        assertThat(session.idle().poll(at(3, 0).setCurrentLeaderEpoch(1))).isEmpty();
        session.replica(3).lead(2);
        assertThat(errors(session.poll())).containsExactly(Errors.FENCED_LEADER_EPOCH);
    }

    /** Rule T2. */
    @Test
    void theEndOfALeaseIsFoundThoughNoReplicaReportsIt() {
        session.idle().replica(3).loseLease();
        session.nanos += FetchWatch.IDLE_MAX_NANOS;
        assertThat(errors(session.poll())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aReplicaThatIsOpenedAgainTakesThePlaceOfTheClosedOne() {
        session.idle().replicas.closed(session.replica(3));
        session.replica(3).follow();
        assertThat(errors(session.poll())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        reopenedReplicaWakesTheNextFetch(3);
    }

    @Test
    void aReplicaThatClosedJustBeforeTheRegistrationIsNotKept() {
        session.idle().replica(3).follow();
        assertThat(errors(session.poll())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        reopenedReplicaWakesTheNextFetch(3);
    }

    private void reopenedReplicaWakesTheNextFetch(int partition) {
        MemoryReplica reopened = new MemoryReplica(new TopicPartition(TOPIC, partition), TOPIC_ID);
        session.replicas.opened(reopened);
        Exchange fetch = session.await();
        reopened.produce(FetchFixture.batch(), (short) 1, 0);
        assertThat(withRecords(fetch.response())).containsExactly(partition);
    }

    @Test
    void anUnknownPartitionDoesNotEndTheWaitForIdleOnes() {
        Exchange fetch = session.idle().await(at(PARTITIONS, 0));
        assertThat(fetch.isAnswered()).isFalse();
        assertThat(errors(fetch.timeOut().response())).containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** KIP-392. */
    @Test
    void anIdleConsumerIsSentToAFollowerThatHasCaughtUp() {
        session.replay(new MetadataRecord.BrokerRegistered(OTHER, 1, Uuid.ZERO_UUID, "127.0.0.1", 9092, "near"));
        session.options.setRackId("near");
        session.idle().leaders.leads(new PartitionId(TOPIC, 3, TOPIC_ID), SELF.value(), 1, SELF.value(), OTHER.value());
        session.nanos += FetchWatch.IDLE_MAX_NANOS;
        assertThat(session.poll())
                .extracting(PartitionData::preferredReadReplica)
                .containsExactly(OTHER.value());
    }

    /** KIP-392. */
    @Test
    void aConsumerWaitsAtAFollowerOnlyWhileThatIsInSync() {
        session.options.setRackId("near");
        session.replica(3).follow().inStep(true);
        Exchange fetch = session.idle().await();
        assertThat(fetch.isAnswered()).isFalse();
        session.replica(3).inStep(false);
        session.nanos += FetchWatch.IDLE_MAX_NANOS;
        assertThat(errors(fetch.timeOut().response())).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    // metadata

    @Test
    void aDeletedTopicIsReportedBeforeItsReplicasClose() {
        session.idle().replay(new MetadataRecord.TopicDeleted(TOPIC_ID));
        assertThat(errors(session.poll())).hasSize(PARTITIONS).containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(session.waiting()).isZero();
    }

    @Test
    void aRevokedAclAppliesToIdlePartitions() {
        session.client = session.restricted(InetAddress.getLoopbackAddress());
        session.replay(new MetadataRecord.AclCreated(READ_FROM_HERE));
        assertThat(session.idle().poll()).isEmpty();
        session.replay(new MetadataRecord.AclDeleted(READ_FROM_HERE));
        assertThat(errors(session.poll())).hasSize(PARTITIONS).containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void anotherClientThatContinuesTheSessionNeedsItsOwnPermission() throws UnknownHostException {
        session.client = session.restricted(InetAddress.getLoopbackAddress());
        session.replay(new MetadataRecord.AclCreated(READ_FROM_HERE));
        assertThat(session.idle().poll()).isEmpty();
        session.client = session.restricted(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));
        assertThat(errors(session.poll())).hasSize(PARTITIONS).containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    // registrations end

    @Test
    void aForgottenPartitionIsNeitherWatchedNorRead() {
        session.idle().produce(3);
        var forgotten = new ForgottenTopic().setTopic(TOPIC).setPartitions(List.of(3, 4));
        assertThat(session.send(session.request().setForgottenTopicsData(List.of(forgotten)))
                        .response())
                .isEmpty();
        assertThat(session.waiting()).isEqualTo(PARTITIONS - 2);
        assertThat(withRecords(session.poll(at(3, 0)))).containsExactly(3);
    }

    @Test
    void aClosedSessionLeavesNoRegistration() {
        session.options.setIsolationLevel(IsolationLevel.READ_COMMITTED.id());
        session.idle().send(session.request().setSessionEpoch(-1));
        assertThat(session.waiting()).isZero();
    }

    @Test
    void anEvictedSessionLeavesNoRegistration() {
        session.idle().nanos += 180_000_000_000L;
        for (int i = 0; i < 1_000; i++) {
            session.sessions.begin(session.request(at(0, 0)).setSessionId(0).setSessionEpoch(0), false);
        }
        assertThat(session.waiting()).isZero();
    }

    @Test
    void aFetchThatOutlivesItsSessionIsStillWokenAndThenLeavesNoRegistration() {
        Exchange fetch = session.idle().await();
        session.send(session.request().setSessionEpoch(-1));
        session.produce(3);
        assertThat(withRecords(fetch.response())).containsExactly(3);
        assertThat(session.waiting()).isZero();
    }

    @Test
    void aClientThatDisconnectsLeavesNoRegistrationAndCanContinueItsSession() {
        Exchange fetch = session.idle().await();
        fetch.hangUp();
        assertThat(session.waiting()).isZero();
        session.produce(3);
        assertThat(withRecords(session.poll())).containsExactly(3);
        session.produce(4);
        assertThat(fetch.steps).isEmpty();
    }
}
