package barnabas.replication;

import static barnabas.replication.LinkedBroker.NOTHING;
import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.THREE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.replication.ReplicationLinks.AnnouncedLeader;
import java.net.BindException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Links between healthy brokers. */
class LinkTest {
    private LinkedBroker one;
    private LinkedBroker two;

    @BeforeEach
    void start() {
        one = new LinkedBroker(ONE, LinkedBroker::patient);
        two = new LinkedBroker(TWO, LinkedBroker::patient);
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    private void connect() {
        one.knows(two);
        await().until(() -> one.connectedTo(two) && two.connectedTo(one));
    }

    @Test
    void messagesArriveInTheOrderInWhichTheyWereSent() {
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE);
        connect();
        List<Message> said = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            Message message = i % 3 == 0 ? one.append(two, i) : one.newerEpoch(two, i);
            said.add(message);
            leader.link.send(message, i % 3 == 0 ? bytes("batch " + i) : NOTHING);
        }
        await().until(() -> follower.got.size() == 1000);
        assertThat(follower.messages()).isEqualTo(said);
        assertThat(follower.got.get(999).records()).isEqualTo(bytes("batch 999"));
        assertThat(follower.got.get(998).records().remaining()).isZero();
        assertThat(follower.got).allMatch(got -> got.session() == follower.link.session(ONE));
    }

    @Test
    void aSessionBeginsWithTheListOfPartitionsThatTheBrokerLeads() {
        one.member(0, TWO).link.announceLeader(4);
        TestMember leader = one.member(1, TWO);
        leader.link.announceLeader(7);
        leader.link.announceInSync(7, Set.of(ONE, TWO));
        TestMember follower = two.member(1, ONE);
        connect();
        await().until(() -> !follower.announced.isEmpty() && follower.changes.get() > 0);
        assertThat(follower.announced).containsExactly(new TestMember.Leads(one.replica(), 7));
        assertThat(follower.link.announcedEpoch(ONE)).isEqualTo(7);
        assertThat(two.links.leader(partition(0))).contains(new AnnouncedLeader(ONE, 4, Set.of(ONE)));
        assertThat(two.links.leader(partition(1))).contains(new AnnouncedLeader(ONE, 7, Set.of(ONE, TWO)));
        assertThat(one.links.leader(partition(1))).contains(new AnnouncedLeader(ONE, 7, Set.of(ONE, TWO)));
    }

    @Test
    void theLastLeaderIsKnownUntilTheTopicIsDeleted() {
        AnnouncedLeader last = new AnnouncedLeader(ONE, 7, Set.of(ONE, TWO));
        TestMember steppedDown = one.member(0, TWO);
        TestMember gone = one.member(1, TWO);
        connect();
        for (TestMember leader : List.of(steppedDown, gone)) {
            leader.link.announceLeader(7);
            leader.link.announceInSync(7, Set.of(ONE, TWO));
        }
        await().until(() -> two.links.leader(partition(1)).equals(Optional.of(last)));

        steppedDown.link.withdraw(7);
        await().until(() -> two.links.leader(partition(0)).isEmpty());
        one.kill();
        await().until(() -> two.links.leader(partition(1)).isEmpty());

        assertThat(one.links.lastLeader(partition(0))).contains(last);
        assertThat(two.links.lastLeader(partition(0))).contains(last);
        assertThat(two.links.lastLeader(partition(1))).contains(last);
        two.links.topicDeleted(partition(0).topicId());
        assertThat(two.links.lastLeader(partition(0))).isEmpty();
    }

    @Test
    void aReplicaThatEndsIsForgottenAsTheLastLeader() {
        TestMember leader = one.member(0, TWO);
        connect();
        leader.link.announceLeader(7);
        await().until(() -> two.links.leader(partition(0)).isPresent());

        leader.link.leave();

        await().until(() -> two.links.leader(partition(0)).isEmpty());
        assertThat(one.links.lastLeader(partition(0))).isEmpty();
        assertThat(two.links.lastLeader(partition(0))).isEmpty();
    }

    @Test
    void otherBrokersLearnWhenALeaderIsAnnouncedAndWithdrawn() {
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE);
        connect();
        leader.link.announceLeader(3);
        await().until(() -> follower.announced.contains(new TestMember.Leads(one.replica(), 3)));
        assertThat(follower.link.announcedEpoch(ONE)).isEqualTo(3);
        assertThat(leader.link.ownAnnouncedEpoch()).isEqualTo(3);
        int changes = follower.changes.get();
        leader.link.withdraw(2);
        assertThat(leader.link.ownAnnouncedEpoch())
                .as("an older epoch withdraws nothing")
                .isEqualTo(3);
        leader.link.withdraw(3);
        await().until(() -> follower.link.announcedEpoch(ONE) == Links.NO_EPOCH);
        await().until(() -> follower.changes.get() > changes);
        assertThat(leader.link.ownAnnouncedEpoch()).isEqualTo(Links.NO_EPOCH);
        assertThat(two.links.leader(partition(0))).isEmpty();
        assertThat(one.links.leader(partition(0))).isEmpty();
    }

    @Test
    void anAnnouncementIsWithdrawnWhenTheReplicaLeavesOrIsReplaced() {
        TestMember follower = two.member(0, ONE);
        TestMember first = one.member(0, TWO);
        connect();
        first.link.announceLeader(3);
        await().until(() -> follower.link.announcedEpoch(ONE) == 3);
        TestMember second = one.member(0, TWO);
        await().until(() -> follower.link.announcedEpoch(ONE) == Links.NO_EPOCH);
        first.link.announceLeader(9);
        second.link.announceLeader(4);
        await().until(() -> follower.link.announcedEpoch(ONE) == 4);
        first.link.leave();
        second.link.leave();
        await().until(() -> follower.link.announcedEpoch(ONE) == Links.NO_EPOCH);
        assertThat(follower.announced).doesNotContain(new TestMember.Leads(one.replica(), 9));
    }

    @Test
    void aReplicaThatJoinsLaterLearnsTheLeader() {
        one.member(0, TWO).link.announceLeader(3);
        connect();
        await().until(() -> two.links.leader(partition(0)).isPresent());
        assertThat(two.member(0, ONE).announced).containsExactly(new TestMember.Leads(one.replica(), 3));
    }

    @Test
    void pingsAreEchoedWithoutWakingReplicas() {
        TestMember leader = one.member(0, TWO);
        leader.link.announceLeader(1);
        connect();
        await().until(() -> leader.link.echoedMs(TWO) != Links.NEVER);
        int changes = leader.changes.get();
        long first = leader.link.echoedMs(TWO);
        await().until(() -> leader.link.echoedMs(TWO) > first + 400);
        assertThat(leader.changes).hasValue(changes);
        assertThat(leader.link.echoedMs(TWO)).isLessThanOrEqualTo(one.links.nowMs());
    }

    @Test
    void aQuietLinkOfALargeClusterLeavesOutARound() {
        PingPace pace = new PingPace(PingPace.DEFAULT.intervalMs(), 0);
        stop();
        one = new LinkedBroker(ONE, settings -> LinkedBroker.patient(settings, pace));
        two = new LinkedBroker(TWO, settings -> LinkedBroker.patient(settings, pace));
        RaftLink ofOne = one.member(0, TWO).link;
        RaftLink ofTwo = two.member(0, ONE).link;
        connect();

        awaitEchoedPingsApart(() -> ofOne.echoedMs(TWO), 7 * pace.intervalMs() / 4);
        awaitEchoedPingsApart(() -> ofTwo.echoedMs(ONE), 7 * pace.intervalMs() / 4);
    }

    private static void awaitEchoedPingsApart(LongSupplier echoedMs, long apartMs) {
        AtomicLong last = new AtomicLong(Links.NEVER);
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            long before = last.getAndSet(echoedMs.getAsLong());
            return before != Links.NEVER && last.get() - before >= apartMs;
        });
    }

    @Test
    void aReplicaThatFailsDoesNotAffectTheOthers() {
        one.links.join(partition(0), new FailingMember());
        TestMember follower = one.member(1, TWO);
        TestMember leader = two.member(1, ONE);
        two.member(0, ONE).link.announceLeader(1);
        connect();
        leader.link.announceLeader(1);
        leader.link.send(two.newerEpoch(one, 1), NOTHING);
        await().until(() -> follower.got.size() == 1);
        assertThat(follower.got.get(0).session()).isEqualTo(1);
    }

    /** A replica with a bug. */
    private static final class FailingMember implements RaftMember {
        @Override
        public void received(Message message, ByteBuffer records, long session, Runnable done) {
            throw new IllegalStateException("thrown on purpose");
        }

        @Override
        public void announced(ReplicaId leader, int epoch) {
            throw new IllegalStateException("thrown on purpose");
        }

        @Override
        public void linkChanged() {
            throw new IllegalStateException("thrown on purpose");
        }
    }

    @Test
    void ofSeveralAnnouncedLeadersTheOneWithTheNewestEpochCounts() {
        try (LinkedBroker three = new LinkedBroker(THREE)) {
            connect();
            three.knows(one, two);
            one.member(0, TWO, THREE).link.announceLeader(5);
            three.member(0, ONE, TWO).link.announceLeader(6);
            await().until(() ->
                    two.links.leader(partition(0)).map(AnnouncedLeader::epoch).equals(Optional.of(6)));
            await().until(() ->
                    one.links.leader(partition(0)).map(AnnouncedLeader::broker).equals(Optional.of(THREE)));
            assertThat(two.links.leader(partition(0)).orElseThrow().broker()).isEqualTo(THREE);
            await().until(() -> two.links.directories().size() == 2);
            assertThat(two.links.directories()).isEqualTo(Map.of(ONE, one.directory, THREE, three.directory));
        }
    }

    @Test
    void oneKnownAddressIsEnoughToConnectTwoBrokers() {
        two.links.setPeerAddress(ONE, one.address());
        await().until(() -> one.connectedTo(two) && two.connectedTo(one));
    }

    @Test
    void aPortThatIsTakenFailsTheStart() {
        LinkSettings settings = LinkedBroker.settings(THREE, one.address().getPort(), Optional.empty());
        assertThatThrownBy(() -> LinkedBroker.started(two.system, settings))
                .hasRootCauseInstanceOf(BindException.class)
                .hasStackTraceContaining(
                        "cannot listen on 127.0.0.1:" + one.address().getPort());
    }

    @Test
    void messagesThatWereSentBeforeALinkIsClosedArrive() throws Exception {
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE);
        connect();
        leader.link.announceLeader(1);
        leader.link.send(one.append(two, 1), ByteBuffer.allocate(1 << 20));
        leader.link.withdraw(1);
        one.links.close().toCompletableFuture().get();
        await().until(() -> follower.got.size() == 1);
        await().until(() -> follower.link.announcedEpoch(ONE) == Links.NO_EPOCH);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
