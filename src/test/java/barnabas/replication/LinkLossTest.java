package barnabas.replication;

import static barnabas.replication.LinkedBroker.NOTHING;
import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.consensus.Links;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule T4: when a broker counts as dead. */
class LinkLossTest {
    private LinkedBroker one;
    private LinkedBroker two;
    private Proxy proxy;
    private TestMember atOne;
    private TestMember atTwo;

    @BeforeEach
    void start() throws IOException {
        one = new LinkedBroker(ONE);
        two = new LinkedBroker(TWO);
        proxy = new Proxy(two.address());
        atOne = one.member(0, TWO);
        atTwo = two.member(0, ONE);
    }

    @AfterEach
    void stop() throws IOException {
        one.close();
        two.close();
        proxy.close();
    }

    private void connect() {
        one.knows(two);
        awaitSession();
    }

    /** Connects the two brokers through the proxy only. */
    private void connectThroughProxy() {
        one.links.setPeerAddress(TWO, proxy.address());
        awaitSession();
    }

    private void awaitSession() {
        quickly().until(() -> one.connectedTo(two) && two.connectedTo(one));
    }

    private static ConditionFactory quickly() {
        return await().pollInterval(Duration.ofMillis(2));
    }

    @Test
    void aBrokerWhoseProcessHasEndedCountsAsDeadAtOnce() {
        for (LinkedBroker killed : new LinkedBroker[] {two, one}) {
            connect();
            LinkedBroker left = killed.equals(two) ? one : two;
            TestMember member = killed.equals(two) ? atOne : atTwo;
            int changes = member.changes.get();
            killed.links.close();
            quickly().atMost(Duration.ofMillis(500)).until(() -> !member.link.isAlive(killed.id));
            quickly().until(() -> member.changes.get() > changes);
            assertThat(left.links.contacts().get(killed.id).knownDead()).isTrue();
            assertThat(left.links.liveness(killed.id).orElseThrow().refused()).isTrue();
            assertThat(left.links.contacts().get(killed.id).connected()).isFalse();
            if (killed.equals(two)) {
                two.close();
                two = new LinkedBroker(TWO);
                atTwo = two.member(0, ONE);
            }
        }
    }

    /** Rule C8. */
    @Test
    void aPingEndsWithItsEcho() {
        CompletableFuture<Void> ping = pingThroughFrozenProxy();

        proxy.thaw();

        quickly().until(ping::isDone);
    }

    /** Rule C8. */
    @Test
    void aPingWithoutAnEchoEndsWhenTheBrokerIsLost() {
        CompletableFuture<Boolean> isConnectedAfterwards =
                pingThroughFrozenProxy().thenApply(done -> one.connectedTo(two));

        quickly().until(isConnectedAfterwards::isDone);

        assertThat(isConnectedAfterwards).isCompletedWithValue(false);
    }

    /** No echo is under way or recent when the ping leaves. */
    private CompletableFuture<Void> pingThroughFrozenProxy() {
        connectThroughProxy();
        proxy.freeze();
        long frozenMs = one.links.nowMs();
        quickly().until(() -> one.links.nowMs() > frozenMs + 20);
        CompletableFuture<Void> ping = one.links.ping(TWO).toCompletableFuture();
        assertThat(ping).isNotDone();
        return ping;
    }

    @Test
    void aLinkThatIsResetContinuesAtOnceWithANewSession() {
        connectThroughProxy();
        atTwo.link.announceLeader(3);
        quickly().until(() -> atOne.link.announcedEpoch(TWO) == 3);
        long before = atOne.link.session(TWO);
        proxy.reset();
        quickly().until(() -> {
            assertThat(atOne.link.isAlive(TWO)).isTrue();
            assertThat(atOne.link.announcedEpoch(TWO))
                    .as("the announcement of the old session still holds")
                    .isEqualTo(3);
            return atOne.link.session(TWO) > before && one.connectedTo(two);
        });
        quickly().until(() -> atOne.announced.size() >= 2); // the new session announces its leaders itself
        assertThat(one.links.contacts().get(TWO).knownDead()).isFalse();
    }

    @Test
    void messagesOfAnEndedSessionAreNotDeliveredInTheNextOne() {
        connectThroughProxy();
        long before = atTwo.link.session(ONE);
        proxy.freeze();
        atOne.link.send(one.newerEpoch(two, 1), NOTHING);
        proxy.reset();
        proxy.thaw();
        quickly().until(() -> atTwo.link.session(ONE) > before && one.connectedTo(two) && two.connectedTo(one));
        atOne.link.send(one.newerEpoch(two, 2), NOTHING);
        quickly().until(() -> !atTwo.got.isEmpty());
        assertThat(atTwo.messages()).containsExactly(one.newerEpoch(two, 2));
        assertThat(atTwo.got.get(0).session()).isEqualTo(atTwo.link.session(ONE));
    }

    @Test
    void aSilentBrokerCountsAsDeadAfterTheElectionTimeoutUntilANewSessionBegins() {
        connectThroughProxy();
        atTwo.link.announceLeader(3);
        quickly().until(() -> atOne.link.announcedEpoch(TWO) == 3);
        long session = atOne.link.session(TWO);
        int changes = atOne.changes.get();
        long frozenMs = one.links.nowMs();
        proxy.freeze();
        quickly().until(() -> !atOne.link.isAlive(TWO));
        assertThat(one.links.nowMs() - frozenMs).isBetween(700L, 1800L);
        assertThat(one.links.leader(partition(0))).isEmpty();
        quickly().until(() -> atOne.changes.get() > changes);
        assertThat(one.links.contacts().get(TWO).knownDead()).isFalse();
        proxy.thaw();
        awaitSession();
        assertThat(atOne.link.isAlive(TWO)).isTrue();
        assertThat(atOne.link.session(TWO)).isGreaterThan(session);
        assertThat(atOne.link.announcedEpoch(TWO)).isEqualTo(3);
    }

    /** Only the silence timer can notify the replica here, because it has a thread of its own. */
    @Test
    void aBrokerWhoseDispatcherIsBusyStillDetectsASilentBroker() {
        connectThroughProxy();
        try (BusyDispatcher busy = new BusyDispatcher(one)) {
            int changes = atOne.changes.get();
            proxy.freeze();
            quickly().until(() -> atOne.changes.get() > changes);
            assertThat(atOne.link.isAlive(TWO)).isFalse();
            assertThat(busy.isBusy()).isTrue();
        }
    }

    @Test
    void aSuspectedBrokerWhoseProcessHasEndedCountsAsDeadAtOnce() {
        connect();
        two.links.close();
        one.links.suspect(TWO);
        quickly().atMost(Duration.ofMillis(500)).until(() -> !atOne.link.isAlive(TWO));
    }

    /** Rule F9. */
    @Test
    void aFencedProcessCountsAsDeadOnlyAfterItsLeaseHasEnded() {
        connect();
        atTwo.link.announceLeader(3);
        quickly().until(() -> atOne.link.announcedEpoch(TWO) == 3 && atTwo.link.echoedMs(ONE) != Links.NEVER);

        one.links.fence(TWO, incarnationOfTwo());

        quickly().until(() -> !atOne.link.isAlive(TWO));
        assertThat(two.links.nowMs() - atTwo.link.echoedMs(ONE))
                .as("since the last echoed ping")
                .isGreaterThan(800);
        assertThat(one.links.leader(partition(0))).isEmpty();
        assertThat(one.links.liveness(TWO).orElseThrow().refused()).isFalse();
        assertThat(two.links.fencedBy()).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(ONE);
        assertThat(one.connectedTo(two)).isFalse();
    }

    @Test
    void theNextProcessOfAFencedBrokerIsConnectedAndStaysSo() {
        connect();
        long former = incarnationOfTwo();
        one.links.fence(TWO, former);
        two.close();
        two = new LinkedBroker(TWO);
        connect();

        one.links.fence(TWO, former);

        assertThat(one.connectedTo(two)).isTrue();
        assertThat(incarnationOfTwo()).isGreaterThan(former);
        assertThat(two.links.fencedBy()).isNotDone();
    }

    private long incarnationOfTwo() {
        return one.links.liveness(TWO).orElseThrow().incarnation();
    }

    @Test
    void aRestartedBrokerIsConnectedAtOnce() {
        connect();
        two.close();
        quickly().until(() -> !atOne.link.isAlive(TWO));
        two = new LinkedBroker(TWO);
        atTwo = two.member(0, ONE);
        long startedMs = two.links.nowMs();
        two.links.setPeerAddress(ONE, one.address());
        awaitSession();
        assertThat(two.links.nowMs() - startedMs).isLessThan(900);
    }

    @Test
    void aLeaderIsNotifiedOfTheFirstEchoOfEachSession() {
        atOne.link.announceLeader(1);
        connectThroughProxy();
        quickly().until(() -> atOne.link.echoedMs(TWO) != Links.NEVER);
        quickly().until(() -> atOne.changes.get() == 2);
        proxy.reset();
        quickly().until(() -> atOne.changes.get() == 4);
        assertThat(atTwo.changes).as("a follower has no lease").hasValue(2);
    }
}
