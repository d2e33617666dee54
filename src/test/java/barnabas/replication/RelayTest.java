package barnabas.replication;

import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.THREE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks.AnnouncedLeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers 1 and 2 can be cut off from each other. Both stay connected to broker 3. */
class RelayTest {
    private static final byte ECHO = 1;

    private LinkedBroker one;
    private LinkedBroker two;
    private LinkedBroker three;
    private Proxy between;

    @BeforeEach
    void start() throws IOException {
        one = new LinkedBroker(ONE);
        two = new LinkedBroker(TWO);
        three = new LinkedBroker(THREE);
        between = new Proxy(two.address());
        three.knows(one, two);
    }

    @AfterEach
    void stop() throws IOException {
        one.close();
        two.close();
        three.close();
        between.close();
    }

    private void connect() {
        one.links.setPeerAddress(TWO, between.address());
        await().until(() -> one.connectedTo(two) && one.connectedTo(three) && two.connectedTo(three));
    }

    private void cut() {
        between.freeze();
        await("both have noticed it").until(() -> !one.connectedTo(two) && !two.connectedTo(one));
    }

    @Test
    void aThirdBrokerRelaysTheLeadersOfABrokerThatAnotherOneCannotReach() {
        TestMember leader = two.member(0, ONE, THREE);
        connect();
        leader.link.announceLeader(3);
        leader.link.announceInSync(3, Set.of(TWO, THREE));
        two.member(1, ONE).link.announceLeader(8);
        cut();

        await().until(() -> leader(one, 0).equals(Optional.of(new AnnouncedLeader(TWO, 3, Set.of(TWO, THREE)))));
        await().until(() -> leader(one, 1).equals(Optional.of(new AnnouncedLeader(TWO, 8, Set.of(TWO)))));
        assertThat(one.links.isReachable(TWO)).isTrue();
        assertThat(one.connectedTo(two)).isFalse();
    }

    @Test
    void changesOfRelayedLeadersAreRelayedToo() {
        TestMember leader = two.member(0, ONE, THREE);
        connect();
        leader.link.announceLeader(3);
        cut();
        await().until(() -> leader(one, 0).isPresent());

        leader.link.announceLeader(4);
        leader.link.announceInSync(4, Set.of(TWO, THREE));
        await().until(() -> leader(one, 0).equals(Optional.of(new AnnouncedLeader(TWO, 4, Set.of(TWO, THREE)))));
        leader.link.withdraw(4);
        await().until(() -> leader(one, 0).isEmpty());
    }

    @Test
    void replicasIgnoreRelayedLeaders() {
        TestMember follower = one.member(0, TWO);
        TestMember leader = two.member(0, ONE, THREE);
        connect();
        cut();
        int announced = follower.announced.size();
        leader.link.announceLeader(3);

        await().until(() -> leader(one, 0).isPresent());
        assertThat(follower.link.isAlive(TWO)).isFalse();
        assertThat(follower.announced).hasSize(announced);
    }

    @Test
    void aBrokerThatNoOtherOneReachesIsOutOfReach() {
        two.member(0, ONE, THREE).link.announceLeader(3);
        connect();
        cut();
        await().until(() -> leader(one, 0).isPresent());

        two.kill();
        await().until(() -> !one.links.isReachable(TWO));
        assertThat(leader(one, 0)).isEmpty();
    }

    @Test
    void aBrokerThatIsCutOffWhenItStartsLearnsTheLeadersToo() {
        two.member(0, ONE, THREE).link.announceLeader(3);
        between.freeze();
        one.links.setPeerAddress(TWO, between.address());

        await().until(() -> leader(one, 0).equals(Optional.of(new AnnouncedLeader(TWO, 3, Set.of(TWO)))));
    }

    /** Broker 1 asks brokers 4 and 5 first. */
    @Test
    void moreBrokersAreAskedIfTheFirstOnesDoNotReachTheMissingOne() {
        try (LinkedBroker four = new LinkedBroker(new BrokerId(4));
                LinkedBroker five = new LinkedBroker(new BrokerId(5));
                LinkedBroker six = new LinkedBroker(new BrokerId(6))) {
            two.member(0, ONE, THREE).link.announceLeader(3);
            one.knows(four, five, six);
            await().until(() -> Stream.of(three, four, five, six).allMatch(one::connectedTo));
            between.freeze();

            one.links.setPeerAddress(TWO, between.address());

            await().until(() -> leader(one, 0).equals(Optional.of(new AnnouncedLeader(TWO, 3, Set.of(TWO)))));
        }
    }

    @Test
    void afterAReconnectionOnlyTheBrokersOwnAnnouncementsCount() {
        TestMember leader = two.member(0, ONE, THREE);
        connect();
        leader.link.announceLeader(3);
        cut();
        await().until(() -> leader(one, 0).isPresent());

        between.thaw();
        between.reset();
        await().until(() -> one.connectedTo(two) && two.connectedTo(one));
        leader.link.withdraw(3);
        await().until(() -> leader(one, 0).isEmpty());
    }

    @Test
    void aRequestToABrokerThatIsCutOffTravelsOverAThirdOne() throws Exception {
        two.links.registerHandler(
                ECHO, body -> CompletableFuture.completedFuture(body.put(0, (byte) (body.get(0) + 1))));
        connect();
        cut();
        await().until(() -> one.links.isReachable(TWO));

        assertThat(ask(ECHO, new byte[] {7, 1, 2}).get(10, TimeUnit.SECONDS))
                .isEqualTo(ByteBuffer.wrap(new byte[] {8, 1, 2}));
        byte[] longest = new byte[ReplicationLinks.REQUEST_MAX];
        assertThat(ask(ECHO, longest).get(10, TimeUnit.SECONDS).remaining()).isEqualTo(longest.length);
        assertThat(one.connectedTo(two)).isFalse();
    }

    @Test
    void aForwardedRequestFailsAtOnceWhenItsReceiverDies() {
        CompletableFuture<ByteBuffer> arrived = new CompletableFuture<>();
        two.links.registerHandler(ECHO, body -> {
            arrived.complete(body);
            return new CompletableFuture<>();
        });
        connect();
        cut();
        await().until(() -> one.links.isReachable(TWO));
        CompletableFuture<ByteBuffer> response = ask(ECHO, new byte[1]);
        await().until(arrived::isDone);

        two.kill();

        assertThatThrownBy(() -> response.get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(NoResponseException.class)
                .hasMessageContaining("the link's session has ended");
    }

    private CompletableFuture<ByteBuffer> ask(byte kind, byte[] body) {
        return one.links
                .ask(TWO, kind, ByteBuffer.wrap(body), Duration.ofMinutes(1))
                .toCompletableFuture();
    }

    private static Optional<AnnouncedLeader> leader(LinkedBroker at, int partition) {
        return at.links.leader(partition(partition));
    }
}
