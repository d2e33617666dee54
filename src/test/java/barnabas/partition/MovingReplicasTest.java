package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.Membership;
import barnabas.model.BrokerId;
import barnabas.model.Starts;
import barnabas.records.BatchHeader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves the three replicas of a partition among four brokers (rules M1, M3, M4). */
class MovingReplicasTest {
    private static final Duration PATIENCE = Duration.ofSeconds(ReplicaHost.PATIENCE_SECONDS);

    @TempDir
    Path dir;

    private final MemoryLinks links = new MemoryLinks();
    private final AtomicReference<Membership> initialVoters = new AtomicReference<>(Membership.NONE);
    private final List<ReplicaHost> hosts = new ArrayList<>();
    private final Map<ReplicaHost, Replica> replicas = new HashMap<>();
    private final Map<ReplicaHost, ActorRef<ReplicaCommand>> actors = new HashMap<>();

    @BeforeEach
    void open() {
        for (int number = 1; number <= 4; number++) {
            BrokerId broker = new BrokerId(number);
            hosts.add(new ReplicaHost(dir.resolve("broker-" + broker), broker, links.of(broker), initialVoters));
        }
        initialVoters.set(new Membership(
                hosts.subList(0, 3).stream().map(ReplicaHost::self).toList()));
        hosts.forEach(host -> links.knows(host.self()));
        hosts.subList(0, 3).forEach(this::start);
    }

    @AfterEach
    void close() {
        hosts.forEach(ReplicaHost::close);
    }

    private void start(ReplicaHost host) {
        actors.put(host, host.start(ReplicaHost.settings(Flush.ACKED, Cleanup.DELETE, 2, 1 << 20)));
        replicas.put(host, ReplicaHost.next(host.opened));
    }

    private ReplicaHost host(int broker) {
        return hosts.get(broker - 1);
    }

    private ReplicaHost leader() {
        return await("a leader")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () -> hosts.stream()
                                .filter(host -> replicas.containsKey(host)
                                        && replicas.get(host).snapshot().leading())
                                .findFirst()
                                .orElse(null),
                        host -> host != null);
    }

    private void write(int values) {
        for (int i = 0; i < values; i++) {
            String value = "value " + i;
            await("the record is acknowledged")
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> produce(replicas.get(leader()), -1, Batches.of(value))
                                    .error()
                            == Errors.NONE);
        }
    }

    private void target(int... brokers) {
        ReplicaCommand.Retarget target = new ReplicaCommand.Retarget(
                Arrays.stream(brokers).mapToObj(broker -> host(broker).self()).toList(), Set.of());
        actors.values().forEach(actor -> actor.tell(target));
    }

    private Set<Integer> voters() throws Exception {
        return replicas
                .get(leader())
                .committedVoters()
                .toCompletableFuture()
                .get(ReplicaHost.PATIENCE_SECONDS, TimeUnit.SECONDS)
                .stream()
                .map(BrokerId::value)
                .collect(Collectors.toSet());
    }

    private void awaitVoters(Integer... brokers) {
        await("these brokers are the voters")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> voters().equals(Set.of(brokers)));
    }

    /** Waits until the logs of these brokers equal the leader's, byte for byte. */
    private void assertEqual(int... brokers) {
        ReplicaHost leader = leader();
        await("the logs are equal")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> {
                    for (int broker : brokers) {
                        assertThat(segments(host(broker))).isEqualTo(segments(leader));
                        assertThat(replicas.get(host(broker)).snapshot().highWatermark())
                                .isEqualTo(replicas.get(leader).snapshot().logEndOffset());
                    }
                });
    }

    private static byte[] segments(ReplicaHost host) {
        return host.segments();
    }

    @Test
    void aNewReplicaCatchesUpAndReplacesAnOldVoter() {
        write(20);
        start(host(4));
        target(1, 2, 4);
        write(20);
        awaitVoters(1, 2, 4);
        write(1);
        assertEqual(1, 2, 4);
    }

    /** Membership changes take offsets. A consumer that has read everything must not lag behind because of them. */
    @Test
    void clientsDoNotNoticeThatReplicasAreMoved() throws Exception {
        write(3);
        start(host(4));
        target(1, 2, 4);
        awaitVoters(1, 2, 4);
        Replica replica = replicas.get(leader());
        Replica.Snapshot moved = replica.snapshot();
        assertThat(moved.highWatermark()).isGreaterThan(moved.latestOffset());
        long latest = moved.latestOffset();
        assertThat(replica.listOffset(-1, -1).toCompletableFuture().get().offset())
                .isEqualTo(latest);
        FetchResult atEnd = replica.fetchToSend(latest, -1, 1 << 20, true, IsolationLevel.READ_UNCOMMITTED);
        assertThat(atEnd.error()).isEqualTo(Errors.NONE);
        assertThat(atEnd.batches().size()).isZero();
        assertThat(atEnd.highWatermark()).isEqualTo(latest);
        FetchResult behind =
                replica.fetchToSend(moved.highWatermark(), -1, 1 << 20, true, IsolationLevel.READ_UNCOMMITTED);
        assertThat(behind.error())
                .as("for a consumer that is at an offset after the membership changes")
                .isEqualTo(Errors.NONE);
        assertThat(behind.highWatermark()).isEqualTo(moved.highWatermark());

        write(1);
        FetchResult next =
                replicas.get(leader()).fetchToSend(latest, -1, 1 << 20, true, IsolationLevel.READ_UNCOMMITTED);
        assertThat(BatchHeader.read(next.records(), next.records().position()).isControl())
                .isFalse();
        assertThat(next.highWatermark()).isGreaterThan(moved.highWatermark());
    }

    @Test
    void aLeaderThatIsMovedAwayHandsOver() {
        write(20);
        ReplicaHost first = leader();
        start(host(4));
        int[] others = hosts.stream()
                .filter(host -> host != first)
                .mapToInt(host -> host.self().broker().value())
                .toArray();
        target(others);
        awaitVoters(Arrays.stream(others).boxed().toArray(Integer[]::new));
        assertThat(leader()).isNotSameAs(first);
        write(5);
        assertEqual(others);
    }

    @Test
    void threeReplicasBecomeOneAndThreeAgain() {
        write(5);
        target(2);
        awaitVoters(2);
        start(host(4));
        target(2, 1, 4);
        awaitVoters(1, 2, 4);
        write(5);
        assertEqual(1, 2, 4);
    }

    @Test
    void theNextLeaderCompletesAMoveWhenTheFirstOneIsCutOff() {
        write(5);
        start(host(4));
        ReplicaHost first = leader();
        hosts.forEach(host -> host.feedRate.set(1L));
        target(1, 2, 3, 4);
        links.cutOff(first.self().broker());
        await("another leads").atMost(PATIENCE).until(() -> leader() != first);
        write(5);
        hosts.forEach(host -> host.feedRate.set(FeedThrottle.UNLIMITED));
        awaitVoters(1, 2, 3, 4);
        links.heal();
        write(1);
        assertEqual(1, 2, 3, 4);
    }

    /** KIP-73. */
    @Test
    void aThrottledReplicaDoesNotVoteUntilItHasCaughtUp() throws Exception {
        write(50);
        hosts.forEach(host -> host.feedRate.set(100L));
        start(host(4));
        target(1, 2, 3, 4);
        Replica slow = replicas.get(host(4));
        await("it has received some records")
                .atMost(PATIENCE)
                .until(() -> slow.snapshot().logEndOffset() > 0);
        assertThat(slow.snapshot().logEndOffset()).isLessThan(50);
        write(1);
        assertThat(voters()).containsExactlyInAnyOrder(1, 2, 3);
        hosts.forEach(host -> host.feedRate.set(FeedThrottle.UNLIMITED));
        awaitVoters(1, 2, 3, 4);
    }

    @Test
    void aReplicaThatIsMovedAwayDeletesItsFilesAndKeepsItsEpoch() {
        write(5);
        start(host(4));
        target(2, 3, 4);
        awaitVoters(2, 3, 4);
        leave(host(1));
        assertThat(host(1).folder()).doesNotExist();
        assertThat(host(1).shared
                        .stateLog()
                        .state(ReplicaHost.ORDERS.topicIdPartition())
                        .term())
                .isPositive();
        assertThat(ReplicaHost.next(host(1).closed)).isSameAs(replicas.get(host(1)));
    }

    private void leave(ReplicaHost host) {
        ActorRef<ReplicaCommand> replica = actors.remove(host);
        replica.tell(new ReplicaCommand.Leave());
        host.awaitEnd(replica);
    }

    /**
     * The replica has lost what it acknowledged earlier. Until it has copied the log again, its vote must not count.
     */
    @Test
    void aReplicaThatReturnsToItsBrokerCountsAsANewOne() {
        write(5);
        start(host(4));
        target(2, 3, 4);
        awaitVoters(2, 3, 4);
        leave(host(1));
        replicas.remove(host(1));
        write(5);
        start(host(1));
        target(1, 2, 3);
        awaitVoters(1, 2, 3);
        await("it is sound again")
                .atMost(PATIENCE)
                .until(() -> !host(1).shared
                        .stateLog()
                        .state(ReplicaHost.ORDERS.topicIdPartition())
                        .damaged());
        write(5);
        assertEqual(1, 2, 3);
    }

    /** Rule L3. A broker can stop when {@code state.log} has a new log start, and {@code log-start} has the old one. */
    @Test
    void aReplicaThatStoppedWhileItDeletedTheChangeOfVotersKnowsThatItVotes() {
        write(5);
        ReplicaHost added = host(4);
        start(added);
        target(1, 2, 4);
        awaitVoters(1, 2, 4);
        leave(host(3));
        replicas.remove(host(3));
        write(1);
        assertEqual(1, 2, 4);
        long end = replicas.remove(added).snapshot().highWatermark();

        added.stop(actors.remove(added));
        result(added.storage.update(state -> state.withStarts(Starts.at(end))).toCompletableFuture());
        start(added);

        assertThat(replicas.get(added).snapshot().logStartOffset()).isEqualTo(end);
        await("the added replica takes over").atMost(PATIENCE).until(() -> {
            result(replicas.get(leader()).transfer(added.self().broker()).toCompletableFuture());
            return replicas.get(added).snapshot().leading();
        });
        awaitVoters(1, 2, 4);
    }

    @Test
    void aMoveCanBeCancelled() {
        write(5);
        start(host(4));
        target(2, 3, 4);
        target(1, 2, 3);
        write(5);
        awaitVoters(1, 2, 3);
        assertEqual(1, 2, 3);
    }
}
