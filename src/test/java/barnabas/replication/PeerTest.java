package barnabas.replication;

import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.THREE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.Links;
import barnabas.model.BrokerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which of several connections is used, and when a silent broker counts as dead. The test sets the clock. */
class PeerTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9);

    private final List<LinkSession.Command> announced = new ArrayList<>();
    private long nowMs = 5000;
    /** The links of broker 2. */
    private final LinkRouter router =
            new LinkRouter(LinkedBroker.settings(TWO, 0, Optional.of("cluster")), () -> nowMs);

    private final Peer lower = router.peer(ONE);
    private final Peer higher = router.peer(THREE);

    @Test
    void theBrokerWithTheLowerIdDecidesWhichConnectionCounts() {
        LinkSession ours = session(true);
        assertThat(higher.tryBeginDial(ours)).isTrue();
        assertThat(greeted(higher, THREE, session(false), 1))
                .as("this broker is already connecting")
                .isNotNull();
        assertThat(greeted(higher, THREE, ours, 1)).isNull();

        LinkSession late = session(true);
        assertThat(lower.tryBeginDial(late)).isTrue();
        LinkSession theirs = session(false);
        assertThat(greeted(lower, ONE, theirs, 1)).isNull();
        assertThat(announced).as("this broker's own attempt is given up").containsExactly(LinkSession.Command.ABORT);
        assertThat(greeted(lower, ONE, late, 1)).isNotNull();
        assertThat(open(lower, ONE, theirs)).isTrue();
    }

    @Test
    void aNewSessionReplacesTheOldOneAndLateMessagesOfThatOneAreIgnored() {
        LinkSession first = session(lower, ONE, 1);
        LinkSession second = session(lower, ONE, 1);
        assertThat(announced).containsExactly(LinkSession.Command.ABORT);
        assertThat(second.number()).isEqualTo(first.number() + 1);
        assertThat(lower.onReceived(first, nowMs)).isFalse();
        lower.onAnnounced(first, partition(0), 9);
        assertThat(glance(lower).announcedEpoch()).isEqualTo(Links.NO_EPOCH);
        assertThat(lower.onConnectionEnded(first, false, nowMs)).isFalse();
        assertThat(lower.current()).isEqualTo(second);
    }

    /** Its empty list would end a leadership whose lease relies on this broker. */
    @Test
    void aSecondProcessIsRefusedOnlyWhileTheFirstOneIsAlive() {
        LinkSession first = session(lower, ONE, 1);
        assertThat(greeted(lower, ONE, session(false), 2))
                .extracting(Refusal::warn)
                .isEqualTo(true);
        lower.onConnectionEnded(first, false, nowMs);
        nowMs += 999;
        assertThat(greeted(lower, ONE, session(false), 2))
                .as("a broken connection proves nothing")
                .extracting(Refusal::warn)
                .isEqualTo(false);
        nowMs += 1;
        assertThat(greeted(lower, ONE, session(false), 2)).isNull();
    }

    @Test
    void aRefusedConnectionMeansDeadUnlessThereIsASession() {
        lower.setAddress(ADDRESS);
        LinkSession session = session(lower, ONE, 1);
        LinkSession dialed = session(true);
        assertThat(lower.tryBeginDial(dialed)).isFalse();
        assertThat(lower.onConnectionEnded(dialed, true, nowMs)).isFalse();
        assertThat(glance(lower).alive()).isTrue();
        assertThat(lower.onConnectionEnded(session, false, nowMs))
                .as("a reset proves nothing")
                .isFalse();
        assertThat(glance(lower).alive()).isTrue();
        assertThat(lower.tryBeginDial(dialed)).isTrue();
        assertThat(lower.onConnectionEnded(dialed, true, nowMs)).isTrue();
        assertThat(glance(lower).alive()).isFalse();
        assertThat(lower.contact(nowMs)).contains(new ReplicationLinks.Contact(false, true, nowMs));
    }

    @Test
    void thePausesBetweenConnectionAttemptsGrow() {
        lower.setAddress(ADDRESS);
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            assertThat(lower.addressToDial(nowMs)).isEqualTo(ADDRESS);
            LinkSession session = session(true);
            lower.tryBeginDial(session);
            assertThat(lower.addressToDial(nowMs)).isNull();
            lower.onConnectionEnded(session, true, nowMs);
            long failedMs = nowMs;
            while (lower.addressToDial(nowMs) == null) {
                nowMs++;
            }
            waits.add(nowMs - failedMs);
        }
        assertThat(waits).containsExactly(50L, 100L, 200L, 400L, 800L, 1000L, 1000L);
        LinkSession session = session(lower, ONE, 1);
        nowMs += 100;
        lower.onConnectionEnded(session, false, nowMs);
        assertThat(lower.addressToDial(nowMs)).as("after a session that lasted").isEqualTo(ADDRESS);
    }

    @Test
    void aConnectionThatIsResetAgainAndAgainIsReplacedBeforeALeaderLosesItsLease() {
        lower.setAddress(ADDRESS);
        for (int i = 0; i < 10; i++) {
            LinkSession session = session(lower, ONE, 1);
            nowMs += 50;
            lower.onConnectionEnded(session, false, nowMs);
            for (int attempt = 0; attempt < 3; attempt++) {
                nowMs += 200;
                assertThat(lower.addressToDial(nowMs)).as("after reset %d", i).isEqualTo(ADDRESS);
                LinkSession connection = session(true);
                lower.tryBeginDial(connection);
                lower.onConnectionEnded(connection, false, nowMs);
            }
        }
    }

    @Test
    void aSessionThatIsSilentForTheElectionTimeoutIsClosed() {
        LinkSession session = session(lower, ONE, 1);
        nowMs += 999;
        assertThat(lower.checkSilence(nowMs)).isFalse();
        nowMs += 1;
        assertThat(lower.checkSilence(nowMs)).isTrue();
        assertThat(announced).containsExactly(LinkSession.Command.ABORT);
        assertThat(lower.checkSilence(nowMs)).as("reported once").isFalse();
        assertThat(lower.onReceived(session, nowMs)).isFalse();
    }

    @Test
    void aBrokerThatIsSilentForTheTimeOfALeaseIsNotShownAsALeader() {
        LinkSession session = session(lower, ONE, 1);
        lower.onAnnounced(session, partition(0), 9);
        nowMs += 799;
        assertThat(router.leader(partition(0), nowMs))
                .map(ReplicationLinks.AnnouncedLeader::broker)
                .contains(ONE);
        nowMs += 1;
        assertThat(router.leader(partition(0), nowMs)).isEmpty();
        assertThat(glance(lower).alive()).as("no election begins yet").isTrue();
        assertThat(lower.onReceived(session, nowMs)).isTrue();
        assertThat(router.leader(partition(0), nowMs)).as("it was only slow").isPresent();
    }

    @Test
    void aBrokerThatIsSilentForTheTimeOfALeaseIsNoLongerRelayed() throws BadFrameException {
        session(lower, ONE, 1);
        LinkSession asks = session(higher, THREE, 1);
        asks.sendControl(new Frame.LeaderList(List.of(), true));
        router.relay().addSession(THREE, asks);
        router.tick();
        router.relay().onUnreachable(asks, Set.of(ONE));
        while (nowMs < 5750) {
            nowMs += LinkRouter.TICK_MS;
            router.tick();
        }
        assertThat(said(asks))
                .contains(new Frame.Relayed(ONE, new Frame.LeaderList(List.of(), true)))
                .doesNotContain(new Frame.RelayEnded(ONE));
        nowMs += LinkRouter.TICK_MS;
        router.tick();
        assertThat(said(asks)).containsExactly(new Frame.RelayEnded(ONE));
    }

    private List<Frame> said(LinkSession session) throws BadFrameException {
        FrameReader reader = new FrameReader(0);
        reader.add(session.outbox().take(nowMs));
        session.outbox().onWritten();
        List<Frame> frames = new ArrayList<>();
        for (Frame frame = reader.next(); frame != null; frame = reader.next()) {
            frames.add(frame);
        }
        return frames;
    }

    /**
     * Its lease may rely on this broker's last echo. So replicas on this broker may not vote for another leader yet.
     */
    @Test
    void aBrokerThatAkkaSuspectsGetsAPingAndTheUsualTimeout() throws BadFrameException {
        LinkSession session = session(lower, ONE, 1);
        session.sendControl(new Frame.LeaderList(List.of(), true));
        assertThat(said(session)).hasSize(1);
        lower.probe();
        assertThat(said(session)).hasAtLeastOneElementOfType(Frame.Ping.class);
        nowMs += 999;
        assertThat(lower.checkSilence(nowMs)).isFalse();
        assertThat(glance(lower).alive()).isTrue();
        nowMs += 1;
        assertThat(lower.checkSilence(nowMs)).isTrue();
    }

    @Test
    void theChecksThatAreLeftOutWhileAllBrokersAnswerDoNotDelayTheEndOfASilentLink() {
        session(lower, ONE, 1);
        LinkSession answering = session(higher, THREE, 1);
        long silentSinceMs = nowMs;
        nowMs += 150;

        while (lower.current() != null && nowMs - silentSinceMs < 5000) {
            nowMs += LinkRouter.TICK_MS;
            higher.onReceived(answering, router.tick());
            router.checkSilence();
        }

        assertThat(nowMs - silentSinceMs).isEqualTo(1000);
        assertThat(higher.current()).isSameAs(answering);
    }

    @Test
    void aRefusalAtANewAddressDoesNotProveThatTheProcessAtTheOldOneIsDead() {
        lower.setAddress(ADDRESS);
        LinkSession session = session(lower, ONE, 1);
        lower.setAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 10));
        lower.onConnectionEnded(session, false, nowMs);
        LinkSession dialed = session(true);
        assertThat(lower.tryBeginDial(dialed)).isTrue();
        assertThat(lower.onConnectionEnded(dialed, true, nowMs)).isFalse();
        assertThat(glance(lower).alive()).isTrue();
        nowMs += 1000;
        assertThat(glance(lower).alive()).isFalse();
    }

    @Test
    void afterItsOwnPauseABrokerDoesNotTreatOthersAsDead() {
        RaftLink link = new TestMember(member -> router.join(partition(0), member), Set.of()).link;
        session(lower, ONE, 1);
        router.tick();
        nowMs += 10_000;
        assertThat(link.isAlive(ONE)).as("asked before the first tick").isTrue();
        for (int i = 0; i < 19; i++) {
            nowMs += LinkRouter.TICK_MS;
            assertThat(lower.checkSilence(router.tick())).isFalse();
        }
        nowMs += LinkRouter.TICK_MS;
        assertThat(lower.checkSilence(router.tick()))
                .as("it was silent while this broker ran")
                .isTrue();
        assertThat(link.isAlive(ONE)).isFalse();
        nowMs += 10_000;
        assertThat(link.isAlive(ONE)).as("it was silent before the pause").isFalse();
    }

    /** Otherwise, nobody would be elected in its place while this broker waits for it again. */
    @Test
    void aBrokerThatCountsAsDeadStaysDeadAfterAPauseOfThisOne() {
        RaftLink link = new TestMember(member -> router.join(partition(0), member), Set.of()).link;
        session(lower, ONE, 1);
        while (nowMs < 5950) {
            nowMs += LinkRouter.TICK_MS;
            router.tick();
        }
        nowMs += LinkRouter.TICK_MS;
        assertThat(lower.checkSilence(nowMs)).isTrue();
        nowMs += 2000;
        router.tick();
        assertThat(link.isAlive(ONE)).isFalse();
        session(lower, ONE, 1);
        assertThat(link.isAlive(ONE)).isTrue();
    }

    @Test
    void aBrokerWithTooLittleProcessorTimeWaitsLongerForOthers() {
        long lateTickMs = 500;

        // The first late tick also excuses the silence before it.
        assertThat(silenceAfterOverloadMs(lateTickMs)).isEqualTo(lateTickMs + 5000);
    }

    @Test
    void aBrokerWhoseTimerIsOnTimeAgainWaitsForTwoSeconds() {
        assertThat(silenceAfterOverloadMs(LinkRouter.TICK_MS)).isEqualTo(2000);
    }

    /** After three late ticks, the time until a silent broker counts as dead if the ticks go on at this interval. */
    private long silenceAfterOverloadMs(long tickMs) {
        router.tick();
        for (int i = 0; i < 3; i++) {
            nowMs += LinkRouter.TICK_MS + LinkRouter.LATE_MS + 1;
            router.tick();
        }
        session(lower, ONE, 1);
        long silentSinceMs = nowMs;
        do {
            nowMs += tickMs;
        } while (!lower.checkSilence(router.tick()) && nowMs - silentSinceMs < 60_000);
        return nowMs - silentSinceMs;
    }

    @Test
    void oneDecisionUsesOneConsistentViewOfASessionAndItsEchoes() {
        RaftLink link = new TestMember(member -> router.join(partition(0), member), Set.of()).link;
        session(lower, ONE, 1);
        Links decision = link.at(nowMs);
        long session = decision.session(ONE);
        LinkSession next = session(lower, ONE, 1);
        lower.onEcho(next, nowMs, nowMs);
        assertThat(decision.echoedMs(ONE)).isEqualTo(Links.NEVER);
        assertThat(decision.session(ONE)).isEqualTo(session);
        assertThat(link.at(nowMs).echoedMs(ONE)).isEqualTo(nowMs);
    }

    @Test
    void whenTheDiskHangsForOneReplicaAllLeadersAreNotified() {
        TestMember waits = new TestMember(member -> router.join(partition(0), member), Set.of());
        TestMember leads = new TestMember(member -> router.join(partition(1), member), Set.of());
        leads.link.announceLeader(3);
        waits.link.reportDisk(true);
        assertThat(leads.changes).hasValue(1);
        assertThat(leads.link.at(nowMs).diskHangs()).isTrue();
        waits.link.leave();
        assertThat(leads.link.at(nowMs).diskHangs()).isFalse();
    }

    @Test
    void onlyTheFirstEchoAndOneAfterAnExpiredLeaseAreReported() {
        LinkSession session = session(lower, ONE, 1);
        assertThat(lower.onEcho(session, nowMs, nowMs)).as("the first").isTrue();
        nowMs += 200;
        assertThat(lower.onEcho(session, nowMs - 1, nowMs)).isFalse();
        nowMs += 900;
        assertThat(lower.onEcho(session, nowMs - 1, nowMs)).isTrue();
    }

    @Test
    void theNewestAnnouncementCountsAndTheOlderOneWhenThatIsWithdrawn() {
        LinkSession first = session(lower, ONE, 1);
        LinkSession second = session(higher, THREE, 1);
        higher.onAnnounced(second, partition(0), 5);
        lower.onAnnounced(first, partition(0), 4);
        assertThat(leader()).contains(THREE);

        higher.onWithdrawn(second, partition(0), 5);
        assertThat(leader()).contains(ONE);

        session(lower, ONE, 1);
        assertThat(leader()).as("the new list is empty").isEmpty();
        assertThat(router.lastLeader(partition(0)))
                .map(ReplicationLinks.AnnouncedLeader::broker)
                .contains(THREE);
    }

    @Test
    void aRemovedBrokerIsForgottenAndMayConnectAgain() {
        lower.setAddress(ADDRESS);
        LinkSession before = session(lower, ONE, 1);
        lower.onAnnounced(before, partition(0), 4);
        nowMs += 1000;
        lower.checkSilence(nowMs);

        lower.forget(nowMs);

        assertThat(lower.isKnown()).isFalse();
        assertThat(lower.addressToDial(nowMs)).isNull();
        assertThat(lower.contact(nowMs)).isEmpty();
        assertThat(lower.directory()).isEmpty();
        assertThat(router.lastLeader(partition(0))).isEmpty();
        assertThat(session(lower, ONE, 2).number()).isGreaterThan(before.number());
        assertThat(lower.contact(nowMs))
                .map(ReplicationLinks.Contact::connected)
                .contains(true);
    }

    /** Its lease may rely on this broker's last echo. */
    @Test
    void aRemovedBrokerThatIsAliveIsForgottenOnlyAfterTheUsualTimeout() {
        session(lower, ONE, 1);

        lower.forget(nowMs);

        nowMs += 999;
        assertThat(lower.checkSilence(nowMs)).isFalse();
        assertThat(glance(lower).alive()).isTrue();
        nowMs += 1;
        assertThat(lower.checkSilence(nowMs)).isTrue();
        assertThat(lower.isKnown()).isFalse();
    }

    private Optional<BrokerId> leader() {
        return router.leader(partition(0), nowMs).map(ReplicationLinks.AnnouncedLeader::broker);
    }

    private Peer.Snapshot glance(Peer peer) {
        return peer.snapshot(partition(0), nowMs);
    }

    private LinkSession session(boolean dialed) {
        return new LinkSession(announced::add, dialed, router.outgoingBudget());
    }

    private Refusal greeted(Peer peer, BrokerId id, LinkSession session, long incarnation) {
        session.onHello(hello(id, incarnation));
        return peer.onHello(session, hello(id, incarnation), nowMs);
    }

    private boolean open(Peer peer, BrokerId id, LinkSession session) {
        return peer.open(session, hello(id, 1), List.of(), nowMs);
    }

    private LinkSession session(Peer peer, BrokerId id, long incarnation) {
        LinkSession session = session(false);
        assertThat(greeted(peer, id, session, incarnation)).isNull();
        assertThat(open(peer, id, session)).isTrue();
        return session;
    }

    private static Frame.Hello hello(BrokerId id, long incarnation) {
        return new Frame.Hello(Optional.of("cluster"), id, new UUID(1, 1), incarnation, 1 << 20);
    }
}
