package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cluster.Downing.ClusterView;
import barnabas.cluster.Downing.Peer;
import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks.Contact;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DowningTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);
    private static final Set<BrokerId> VOTERS = Set.of(ONE, TWO, THREE);
    private static final Contact CONNECTED = new Contact(true, false, 0);
    private static final Contact DEAD = new Contact(false, true, 0);
    private static final Contact SILENT = new Contact(false, false, 0);
    private static final Peer TWO_HERE = new Peer("two", TWO, false, true, Detour.NONE);
    private static final Peer TWO_AWAY = new Peer("two", TWO, true, false, Detour.NONE);
    private static final Peer THREE_AWAY = new Peer("three", THREE, true, true, Detour.NONE);

    private Downing downing = new Downing(ONE);
    private ClusterView last;

    private Set<String> after(long nowMs, Contact two, Contact three, Peer... peers) {
        return decide(new ClusterView(VOTERS, Map.of(TWO, two, THREE, three), List.of(peers), nowMs))
                .nodes();
    }

    /** Until the time of this view, the one before holds. */
    private Downing.Decision decide(ClusterView view) {
        for (long ms = last == null ? view.nowMs() : last.nowMs(); ms < view.nowMs(); ms += 500) {
            downing.decide(new ClusterView(last.voters(), last.contacts(), last.peers(), ms));
        }
        last = view;
        return downing.decide(view);
    }

    @Test
    void aDeadProcessIsRemovedAfterThreeSeconds() {
        assertThat(after(2999, CONNECTED, DEAD, TWO_HERE, THREE_AWAY)).isEmpty();
        assertThat(after(3000, CONNECTED, DEAD, TWO_HERE, THREE_AWAY)).containsExactly("three");
    }

    @Test
    void aMemberThatAkkaReachesIsNotRemoved() {
        assertThat(after(100_000, CONNECTED, DEAD, TWO_HERE, new Peer("three", THREE, false, true, Detour.NONE)))
                .isEmpty();
    }

    @Test
    void aMemberIsRemovedAfterAMinuteOfSilence() {
        assertThat(after(10_000, CONNECTED, SILENT, TWO_HERE, THREE_AWAY)).isEmpty();
        assertThat(after(69_999, CONNECTED, SILENT, TWO_HERE, THREE_AWAY)).isEmpty();
        assertThat(after(70_000, CONNECTED, SILENT, TWO_HERE, THREE_AWAY)).containsExactly("three");
    }

    @Test
    void aSilentMemberIsRemovedSoonerIfAnotherBrokerWaitsToJoinAgain() {
        after(0, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY);
        assertThat(after(9_999, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY)).isEmpty();
        assertThat(after(10_000, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY)).containsExactly("three");
    }

    /** Broker 3 was cut off before it could say that broker 2 is back. */
    @Test
    void aMemberThatOnlyTheSilentOneCallsUnreachableDoesNotCountAsWaiting() {
        Peer back = new Peer("two", TWO, true, true, Detour.NONE);
        after(0, CONNECTED, SILENT, back, THREE_AWAY);
        assertThat(after(59_999, CONNECTED, SILENT, back, THREE_AWAY)).isEmpty();
    }

    @Test
    void aJoiningBrokerCountsAsWaiting() {
        Peer joining = new Peer("two again", TWO, false, false, Detour.NONE);
        after(0, CONNECTED, SILENT, joining, THREE_AWAY);
        assertThat(after(10_000, CONNECTED, SILENT, joining, THREE_AWAY)).containsExactly("three");
    }

    @Test
    void theTimeBeginsAgainIfAMemberWasReachableInBetween() {
        after(0, CONNECTED, SILENT, TWO_HERE, THREE_AWAY);
        after(30_000, CONNECTED, SILENT, TWO_HERE, new Peer("three", THREE, false, true, Detour.NONE));
        after(40_000, CONNECTED, SILENT, TWO_HERE, THREE_AWAY);
        assertThat(after(99_999, CONNECTED, SILENT, TWO_HERE, THREE_AWAY)).isEmpty();
        assertThat(after(100_000, CONNECTED, SILENT, TWO_HERE, THREE_AWAY)).containsExactly("three");
    }

    @Test
    void aBrokerWithoutAMajorityRemovesNoMembers() {
        assertThat(after(1_000_000, DEAD, DEAD, TWO_AWAY, THREE_AWAY)).isEmpty();
        assertThat(after(2_000_000, SILENT, DEAD, TWO_AWAY, THREE_AWAY)).isEmpty();
    }

    @Test
    void connectedMembersStay() {
        after(0, CONNECTED, CONNECTED, TWO_AWAY, THREE_AWAY);
        assertThat(after(1_000_000, CONNECTED, CONNECTED, TWO_AWAY, THREE_AWAY)).isEmpty();
    }

    @Test
    void theOldProcessOfABrokerThatMovedIsRemoved() {
        Peer again = new Peer("three again", THREE, false, true, Detour.NONE);
        after(0, CONNECTED, CONNECTED, TWO_HERE, THREE_AWAY, again);
        assertThat(after(3000, CONNECTED, CONNECTED, TWO_HERE, THREE_AWAY, again))
                .containsExactly("three");
    }

    @Test
    void aMemberWithoutALinkIsRemovedAfterAMinute() {
        Peer three = new Peer("three", THREE, false, true, Detour.NONE);
        Peer four = new Peer("four", new BrokerId(4), true, true, Detour.NONE);
        after(0, CONNECTED, CONNECTED, TWO_HERE, three, four);
        assertThat(after(59_999, CONNECTED, CONNECTED, TWO_HERE, three, four)).isEmpty();
        assertThat(after(60_000, CONNECTED, CONNECTED, TWO_HERE, three, four)).containsExactly("four");
    }

    @Test
    void aSingleVoterDecidesAlone() {
        Downing alone = new Downing(ONE);
        assertThat(alone.decide(new ClusterView(Set.of(ONE), Map.of(TWO, DEAD), List.of(TWO_AWAY), 3000))
                        .nodes())
                .containsExactly("two");
    }

    @Test
    void aMemberThatAnotherOneReachesStays() {
        Peer relayed = new Peer("three", THREE, true, true, Detour.THROUGH_MEMBER);
        after(0, CONNECTED, SILENT, TWO_AWAY, relayed);
        assertThat(after(1_000_000, CONNECTED, SILENT, TWO_AWAY, relayed)).isEmpty();
    }

    @Test
    void theTimeWithoutAMajorityIsNoSilenceOfTheOthers() {
        after(0, SILENT, SILENT, TWO_AWAY, THREE_AWAY);
        assertThat(after(100_000, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY)).isEmpty();
        assertThat(after(109_999, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY)).isEmpty();
        assertThat(after(110_000, CONNECTED, SILENT, TWO_AWAY, THREE_AWAY)).containsExactly("three");
    }

    @Test
    void aPauseOfThisBrokerIsNoSilenceOfTheOthers() {
        after(0, CONNECTED, SILENT, TWO_HERE, THREE_AWAY);
        ClusterView resumed = new ClusterView(VOTERS, last.contacts(), last.peers(), 100_000);
        assertThat(downing.decide(resumed).nodes()).isEmpty();
    }

    /** Brokers 1 and 3 reach each other only through broker 2, which has restarted. */
    @Test
    void ofTwoSidesThatOnlyAnOutsiderConnectsTheOneWithTheLowestIdStays() {
        assertThat(decideAfterTenSeconds(ONE, THREE)).isEqualTo(new Downing.Decision(Set.of("other"), false));
        assertThat(decideAfterTenSeconds(THREE, ONE)).isEqualTo(new Downing.Decision(Set.of(), true));
    }

    @Test
    void theSideWithMoreVotersStaysWhateverItsIds() {
        BrokerId four = new BrokerId(4);
        downing = new Downing(THREE);
        Set<BrokerId> voters = Set.of(TWO, THREE, four);
        Map<BrokerId, Contact> contacts = Map.of(ONE, SILENT, TWO, CONNECTED, four, CONNECTED);
        List<Peer> peers = List.of(
                new Peer("one", ONE, true, true, Detour.THROUGH_OUTSIDER),
                TWO_AWAY,
                new Peer("four", four, false, true, Detour.NONE));
        decide(new ClusterView(voters, contacts, peers, 0));

        assertThat(decide(new ClusterView(voters, contacts, peers, 10_000)))
                .isEqualTo(new Downing.Decision(Set.of("one"), false));
    }

    @Test
    void theSideThatTheBrokerInBetweenHasJoinedRemovesTheOtherOneFirst() {
        Peer joining = new Peer("two again", TWO, false, false, Detour.NONE);
        Peer behind = new Peer("three", THREE, true, true, Detour.THROUGH_JOINING_MEMBER);
        assertThat(after(0, CONNECTED, SILENT, joining, behind)).isEmpty();
        assertThat(after(3000, CONNECTED, SILENT, joining, behind)).containsExactly("three");
    }

    private Downing.Decision decideAfterTenSeconds(BrokerId self, BrokerId other) {
        downing = new Downing(self);
        last = null;
        Map<BrokerId, Contact> contacts = Map.of(TWO, CONNECTED, other, SILENT);
        List<Peer> peers = List.of(TWO_AWAY, new Peer("other", other, true, true, Detour.THROUGH_OUTSIDER));
        assertThat(decide(new ClusterView(VOTERS, contacts, peers, 0)))
                .isEqualTo(new Downing.Decision(Set.of(), false));
        return decide(new ClusterView(VOTERS, contacts, peers, 10_000));
    }
}
