package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.consensus.Message;
import barnabas.events.Event;
import barnabas.events.EventKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The events that the three replicas of a partition report. */
class RaftEventsTest extends ThreeReplicas {
    @Test
    void afterAFailoverEveryBrokerReportsWhatItDidAndWhy() {
        ReplicaHost first = leader();
        commit(first, "first");
        links.cutOff(first.self().broker());
        await("another leads").until(() -> leader() != first);
        ReplicaHost second = leader();
        ReplicaHost third = followers(second).stream()
                .filter(host -> host != first)
                .findFirst()
                .orElseThrow();
        String lost = "broker " + first.self().broker() + ", the former leader, does not answer";

        Event elected = told(second, EventKind.LEADER_ELECTED);
        assertThat(elected.cause()).isEqualTo(lost);
        assertThat(elected.topic()).isEqualTo("orders");
        assertThat(elected.partition()).isZero();
        assertThat(elected.tookMs()).isBetween(0L, 10_000L);
        assertThat(elected.details())
                .containsEntry("before", first.self().broker().toString())
                .containsEntry(
                        "epoch",
                        Integer.toString(replicas.get(second).snapshot().leaderEpoch()));

        await("the third follows")
                .untilAsserted(
                        () -> assertThat(told(third, EventKind.LEADER_CHANGED).details())
                                .containsEntry("leader", second.self().broker().toString()));
        await("the former leader notices that it has no majority")
                .untilAsserted(
                        () -> assertThat(told(first, EventKind.LEADER_RESIGNED).cause())
                                .isEqualTo("it had no connection to a majority of the voters"));
    }

    @Test
    void theDurationOfAFailoverLeavesOutAnEarlierCut() throws InterruptedException {
        ReplicaHost first = leader();
        commit(first, "first");
        ReplicaHost returned = followers(first).get(0);
        AtomicBoolean isCandidate = new AtomicBoolean();
        links.whenSent(message -> {
            if (message instanceof Message.VoteRequest && message.from().equals(returned.self())) {
                isCandidate.set(true);
            }
        });
        links.cutOff(returned.self().broker());
        await("the follower asks for votes").untilTrue(isCandidate);
        Thread.sleep(1_000); // This time must not count.
        links.heal();
        commit(first, "second");
        awaitHighWatermark(replicas.get(first).snapshot().highWatermark());
        int earlierEvents = returned.happened.size();

        long cutNanos = System.nanoTime();
        links.cutOff(first.self().broker());
        Event failover = await("the follower knows the next leader")
                .until(
                        () -> returned.happened.stream()
                                .skip(earlierEvents)
                                .filter(event -> event.kind() == EventKind.LEADER_ELECTED
                                        || event.kind() == EventKind.LEADER_CHANGED)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();

        assertThat(failover.tookMs()).isLessThanOrEqualTo(Math.ceilDiv(System.nanoTime() - cutNanos, 1_000_000));
    }

    @Test
    void aHandOverIsReportedAsTheReasonForANewLeader() {
        ReplicaHost first = leader();
        commit(first, "first");
        ReplicaHost successor = followers(first).get(0);
        await("it has taken over").until(() -> {
            Errors outcome = ReplicaHost.result(
                    replicas.get(first).transfer(successor.self().broker()).toCompletableFuture());
            return outcome == Errors.NONE || outcome == Errors.NOT_LEADER_OR_FOLLOWER;
        });

        await("both have reported it").untilAsserted(() -> {
            assertThat(told(first, EventKind.LEADER_RESIGNED).cause())
                    .isEqualTo(
                            "it is handing over to broker " + successor.self().broker());
            assertThat(told(successor, EventKind.LEADER_ELECTED).cause())
                    .isEqualTo("broker " + first.self().broker() + " handed over the leadership");
        });
    }

    @Test
    void changesOfTheInSyncReplicasAreReported() {
        ReplicaHost leader = leader();
        commit(leader, "first");
        ReplicaHost lost = followers(leader).get(1);
        await("all are in sync").until(() -> links.inSync().size() == BROKERS);
        links.cutOff(lost.self().broker());
        await("it is out of sync").until(() -> links.inSync().size() == BROKERS - 1);

        assertThat(told(leader, EventKind.IN_SYNC_CHANGED).cause())
                .isEqualTo("broker " + lost.self().broker() + " does not answer");

        links.heal();
        await("it is in sync again")
                .untilAsserted(
                        () -> assertThat(told(leader, EventKind.IN_SYNC_CHANGED).cause())
                                .contains("broker " + lost.self().broker() + " has caught up"));
    }

    /** The last event of this kind that the broker reported. */
    private static Event told(ReplicaHost host, EventKind kind) {
        List<Event> told =
                host.happened.stream().filter(event -> event.kind() == kind).toList();
        assertThat(told).as("%s of broker %s", kind, host.self().broker()).isNotEmpty();
        return told.getLast();
    }
}
