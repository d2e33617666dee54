package barnabas.replication;

import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.THREE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests between brokers over their links. */
class BrokerRequestsTest {
    private static final byte ECHO = 1;
    private static final byte SLOW = 2;
    private static final byte UNKNOWN = 3;
    private static final Duration LONG = Duration.ofMinutes(1);

    private LinkedBroker one;
    private LinkedBroker two;
    /** The requests of the kind {@link #SLOW} that broker 2 has not answered yet. */
    private final Queue<CompletableFuture<ByteBuffer>> slow = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void start() {
        one = new LinkedBroker(ONE);
        two = answering(new LinkedBroker(TWO));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    private LinkedBroker answering(LinkedBroker broker) {
        broker.links.registerHandler(
                ECHO, body -> CompletableFuture.completedFuture(bytes(broker.id + " got " + text(body))));
        broker.links.registerHandler(SLOW, body -> {
            CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
            slow.add(response);
            return response;
        });
        return broker;
    }

    private void connect() {
        one.knows(two);
        await().until(() -> one.connectedTo(two) && two.connectedTo(one));
    }

    private CompletableFuture<ByteBuffer> ask(byte kind, String body, Duration within) {
        return ask(TWO, kind, body, within);
    }

    private CompletableFuture<ByteBuffer> ask(BrokerId to, byte kind, String body, Duration within) {
        return one.links.ask(to, kind, bytes(body), within).toCompletableFuture();
    }

    private static String response(CompletionStage<ByteBuffer> to) throws Exception {
        return text(to.toCompletableFuture().get(10, TimeUnit.SECONDS));
    }

    private static void requireFailure(CompletableFuture<ByteBuffer> response, String reason) {
        assertThatThrownBy(() -> response.get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(NoResponseException.class)
                .cause()
                .hasMessageContaining(reason);
    }

    @Test
    void eachRequestGetsItsOwnResponse() throws Exception {
        try (LinkedBroker three = answering(new LinkedBroker(THREE))) {
            connect();
            three.knows(one);
            await().until(() -> one.connectedTo(three));
            List<CompletableFuture<ByteBuffer>> responses = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                responses.add(ask(i % 2 == 0 ? TWO : THREE, ECHO, "request " + i, LONG));
            }
            for (int i = 0; i < 1000; i++) {
                assertThat(response(responses.get(i))).isEqualTo((i % 2 == 0 ? "2" : "3") + " got request " + i);
            }
        }
    }

    @Test
    void aSlowResponseDelaysNoOther() throws Exception {
        connect();
        CompletableFuture<ByteBuffer> late = ask(SLOW, "", LONG);
        assertThat(response(ask(ECHO, "a", LONG))).isEqualTo("2 got a");
        assertThat(late).isNotDone();

        slow.remove().complete(bytes("at last"));

        assertThat(response(late)).isEqualTo("at last");
    }

    @Test
    void aRequestToTheBrokerItselfNeedsNoLink() throws Exception {
        answering(one);
        assertThat(response(ask(ONE, ECHO, "a", LONG))).isEqualTo("1 got a");
        requireFailure(ask(ONE, SLOW, "a", Duration.ofMillis(10)), "did not respond in time");
        CompletableFuture<ByteBuffer> waits = ask(ONE, SLOW, "a", LONG);
        one.links.close();
        requireFailure(waits, "ended");
    }

    @Test
    void withoutALinkARequestFailsAtOnce() {
        assertThat(ask(ECHO, "a", LONG)).isCompletedExceptionally();
        requireFailure(ask(ECHO, "a", LONG), "there is no link to the broker");
    }

    @Test
    void aRequestFailsWhenItsTimeIsOverAndALateResponseDoesNoHarm() throws Exception {
        connect();
        requireFailure(ask(SLOW, "a", Duration.ofMillis(100)), "did not respond in time");
        CompletableFuture<ByteBuffer> next = ask(SLOW, "b", LONG);
        await().until(() -> slow.size() == 2);

        slow.remove().complete(bytes("too late"));
        slow.remove().complete(bytes("in time"));

        assertThat(response(next)).isEqualTo("in time");
        assertThat(one.member(0, TWO).link.session(TWO)).isEqualTo(1);
    }

    @Test
    void aRequestFailsAtOnceWhenTheOtherBrokerDies() {
        connect();
        CompletableFuture<ByteBuffer> response = ask(SLOW, "a", LONG);
        await().until(() -> slow.size() == 1);

        two.kill();

        requireFailure(response, "the link's session has ended");
        requireFailure(ask(ECHO, "a", LONG), "");
    }

    @Test
    void aResponseNeverReachesTheNextSession() throws Exception {
        try (Proxy proxy = new Proxy(two.address())) {
            one.links.setPeerAddress(TWO, proxy.address());
            await().until(() -> one.connectedTo(two));
            CompletableFuture<ByteBuffer> first = ask(SLOW, "a", LONG);
            await().until(() -> slow.size() == 1);

            proxy.reset();

            requireFailure(first, "the link's session has ended");
            // The old session fails its requests a moment before it ceases to count as connected.
            CompletableFuture<ByteBuffer> second = await().until(() -> ask(SLOW, "a", LONG), request -> {
                await().until(() -> request.isDone() || slow.size() == 2);
                return !request.isDone();
            });
            slow.remove().complete(bytes("first"));
            slow.remove().complete(bytes("second"));
            assertThat(response(second)).isEqualTo("second");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aSecondProcessOfTheOtherBrokerGetsRequestsWhenTheFirstHasEnded() throws Exception {
        connect();
        try (LinkedBroker next = new LinkedBroker(TWO)) {
            next.links.registerHandler(ECHO, body -> CompletableFuture.completedFuture(bytes("the new process")));
            next.links.setPeerAddress(ONE, one.address());
            await().during(Duration.ofMillis(500)).until(() -> !next.connectedTo(one));
            assertThat(response(ask(ECHO, "a", LONG))).isEqualTo("2 got a");

            two.close();

            await().until(() -> next.connectedTo(one) && one.connectedTo(next));
            assertThat(response(ask(ECHO, "a", LONG))).isEqualTo("the new process");
        }
    }

    @Test
    void aRequestThatCannotBeAnsweredIsRefusedWithAReasonAndTheLinkContinues() throws Exception {
        two.links.registerHandler((byte) 4, body -> {
            throw new IllegalArgumentException("thrown on purpose");
        });
        two.links.registerHandler(
                (byte) 5, body -> CompletableFuture.failedFuture(new IllegalStateException("on purpose")));
        two.links.registerHandler(
                (byte) 6,
                body -> CompletableFuture.completedFuture(ByteBuffer.allocate(ReplicationLinks.REQUEST_MAX + 1)));
        connect();
        requireFailure(ask(UNKNOWN, "a", LONG), "requests of kind=3 are not known");
        requireFailure(ask((byte) 4, "a", LONG), "thrown on purpose");
        requireFailure(ask((byte) 5, "a", LONG), "on purpose");
        requireFailure(ask((byte) 6, "a", LONG), "the response is too long: bytes=245761");
        requireFailure(ask(ECHO, "a".repeat(ReplicationLinks.REQUEST_MAX + 1), LONG), "the request is too long");
        String longest = "a".repeat(ReplicationLinks.REQUEST_MAX - "2 got ".length());
        assertThat(response(ask(ECHO, longest, LONG))).isEqualTo("2 got " + longest);
        assertThat(one.member(0, TWO).link.session(TWO)).isEqualTo(1);
    }

    @Test
    void aFloodOfRequestsIsRefused() throws Exception {
        connect();
        List<CompletableFuture<ByteBuffer>> waiting = new ArrayList<>();
        for (int i = 0; i < RequestBudget.COUNT_MAX; i++) {
            waiting.add(ask(SLOW, "a", LONG));
        }
        requireFailure(ask(SLOW, "a", LONG), "too many requests");
        await().until(() -> slow.size() == RequestBudget.COUNT_MAX);
        slow.forEach(request -> request.complete(bytes("answered")));
        for (CompletableFuture<ByteBuffer> request : waiting) {
            assertThat(response(request)).isEqualTo("answered");
        }
        assertThat(response(ask(ECHO, "a", LONG))).isEqualTo("2 got a");
    }

    @Test
    void requestsThatTheirSenderHasGivenUpStillCount() {
        connect();
        List<CompletableFuture<ByteBuffer>> givenUp = new ArrayList<>();
        for (int i = 0; i < RequestBudget.COUNT_MAX; i++) {
            givenUp.add(ask(SLOW, "a", Duration.ZERO));
        }
        await().until(() -> givenUp.stream().allMatch(CompletableFuture::isDone) && slow.size() == givenUp.size());
        requireFailure(ask(SLOW, "a", LONG), "too many requests of this broker wait for a response");
    }

    @Test
    void requestsDoNotWaitForReplicatedDataThatTheOtherBrokerCannotTake() throws Exception {
        connect();
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE); // it never releases what it gets
        for (int i = 0; i < 60; i++) {
            leader.link.send(one.append(two, i), ByteBuffer.allocate(1 << 20));
        }
        await().until(() -> follower.got.size() > 7);
        assertThat(response(ask(ECHO, "a", LONG))).isEqualTo("2 got a");
        assertThat(follower.got.size()).isLessThan(60);
    }

    @Test
    void aBrokerOfFeatureLevel1SendsNoRequests() throws Exception {
        one.close();
        one = answering(new LinkedBroker(ONE, settings -> LinkedBroker.atLevel(1, settings)));
        connect();
        requireFailure(ask(ECHO, "a", LONG), "the cluster has not reached feature level 2");
        assertThat(response(ask(ONE, ECHO, "a", LONG)))
                .as("to the broker itself")
                .isEqualTo("1 got a");
        assertThat(response(two.links.ask(ONE, ECHO, bytes("b"), LONG)))
                .as("the other broker has recorded the level earlier")
                .isEqualTo("1 got b");
    }

    @Test
    void listenersLearnOfEachLeaderThatAnnouncesItself() {
        List<TopicIdPartition> atOne = new CopyOnWriteArrayList<>();
        List<TopicIdPartition> atTwo = new CopyOnWriteArrayList<>();
        one.links.addLeaderListener(atOne::add);
        two.links.addLeaderListener(partition -> {
            throw new IllegalStateException("thrown on purpose");
        });
        two.links.addLeaderListener(atTwo::add);
        one.member(0, TWO).link.announceLeader(1);
        assertThat(atOne).containsExactly(partition(0));
        connect();
        await().until(() -> atTwo.equals(List.of(partition(0))));
        TestMember second = one.member(1, TWO);
        second.link.announceLeader(1);
        await().until(() -> atTwo.equals(List.of(partition(0), partition(1))));
        second.link.announceLeader(2);
        await().until(() -> atTwo.equals(List.of(partition(0), partition(1), partition(1))));
        second.link.withdraw(2);
        await().until(() -> two.links.leader(partition(1)).isEmpty());
        assertThat(atTwo).hasSize(3);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
