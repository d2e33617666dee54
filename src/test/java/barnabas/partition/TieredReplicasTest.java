package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Tiering.Mode;
import barnabas.model.FeatureLevel;
import barnabas.store.DirectoryStore;
import barnabas.store.StoreFiles;
import barnabas.tier.RemoteStatus;
import barnabas.tier.StoreCatalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tiered partition with three replicas. Tiering is switched off and on, and the log compacted (rules U32, U34). */
class TieredReplicasTest extends ThreeReplicas {
    private static final String SECRET = "secret";

    private Path store;
    private ReplicaHost leader;

    @Override
    void start(ReplicaHost host) {
        actors.put(host, host.start(tiering(Mode.OFF)));
        replicas.put(host, ReplicaHost.next(host.opened));
    }

    private static TopicSettings tiering(Mode mode) {
        return ReplicaHost.withRetention(-1, TopicSettings.Tiering.keepingAll(mode));
    }

    @BeforeEach
    void uploadASecret() throws IOException {
        store = Files.createDirectory(ReplicaHost.storeOf(dir.resolve("broker")));
        leader = leader();
        put(Batches.keyed("alice", SECRET));
        put(Batches.keyed("alice", "harmless"));
        for (int i = 0; i < 40; i++) {
            put(Batches.keyed("key " + i, "value"));
        }
        hosts.forEach(host -> configure(host, tiering(Mode.COPYING)));
        awaitUploads(leader);
        assertThat(restoredValues()).contains(SECRET);
    }

    private void put(ByteBuffer batch) {
        await("a majority has it")
                .pollDelay(Duration.ZERO)
                .until(() -> ReplicaHost.produce(replicas.get(leader), -1, batch.duplicate())
                                .error()
                        == Errors.NONE);
    }

    private void configure(ReplicaHost host, TopicSettings settings) {
        actors.get(host).tell(new ReplicaCommand.Reconfigure(settings));
    }

    private RemoteStatus awaitStatus(ReplicaHost host) {
        return await("the leader has compared the store with its log")
                .until(replicas.get(host).store()::status, status -> status != null && status.remoteEnd() != null);
    }

    private void awaitUploads(ReplicaHost host) {
        await("nothing waits").until(() -> awaitStatus(host).lagSegments() == 0);
    }

    private CompletableFuture<Boolean> switchOff() {
        configure(leader, tiering(Mode.SWITCHED_OFF));
        return await("the leader asks the controller").until(leader.switchOffQuestions::poll, Objects::nonNull);
    }

    private void compact(ReplicaHost host) {
        long before = replicas.get(host).sizeBytes();
        configure(host, ReplicaHost.compacted(1, 1000));
        actors.get(host).tell(new ReplicaCommand.Compact());
        await("the log shrinks").until(() -> replicas.get(host).sizeBytes() < before);
    }

    private ReplicaHost successor() {
        Callable<List<ReplicaHost>> leading = () -> followers(leader).stream()
                .filter(host -> replicas.get(host).snapshot().leading())
                .toList();
        return await("another replica leads")
                .until(leading, found -> !found.isEmpty())
                .get(0);
    }

    private List<String> objects(String part) throws IOException {
        try (Stream<Path> all = StoreFiles.in(store)) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(part))
                    .toList();
        }
    }

    private List<String> restoredValues() throws IOException {
        List<String> values = new ArrayList<>();
        var stored = StoreCatalog.read(new DirectoryStore(store))
                .topics()
                .get(0)
                .partitions()
                .get(0);
        assertThat(stored.histories()).hasSize(1);
        assertThat(stored.newest()
                        .forEachCommitted(record -> values.add(
                                StandardCharsets.UTF_8.decode(record.value()).toString())))
                .isEmpty();
        return values;
    }

    @Test
    void switchingOffDeletesTheCopiesAndTheNextUploadsHaveOtherNames() throws IOException {
        List<String> before = objects(".segment");

        switchOff().complete(true);

        await("the copies are gone")
                .ignoreExceptions()
                .until(() -> objects(".segment").isEmpty());
        configure(leader, tiering(Mode.COPYING));
        await("all is uploaded again")
                .ignoreExceptions()
                .until(() -> objects(".segment").size() == before.size());
        assertThat(objects(".segment")).doesNotContainAnyElementsOf(before);
    }

    /** The replica that is away may have a higher local start, which the next leader would inherit. */
    @Test
    void theCopiesStayWhileAVoterIsAway() {
        links.cutOff(followers(leader).get(0).shared.brokerId());

        configure(leader, tiering(Mode.SWITCHED_OFF));
        put(Batches.of("after the switch"));

        await("the leader does not begin").during(Duration.ofMillis(300)).until(leader.switchOffQuestions::isEmpty);
        links.heal();
        await("the leader asks the controller").until(() -> !leader.switchOffQuestions.isEmpty());
    }

    @Test
    void aDeposedLeaderDeletesNothing() throws IOException {
        List<String> before = objects(".segment");
        CompletableFuture<Boolean> question = switchOff();
        links.cutOff(leader.shared.brokerId());
        awaitUploads(successor());

        question.complete(true);

        await("the former leader has stepped down")
                .until(() -> replicas.get(leader).store().status() == null);
        assertThat(objects(".segment")).containsAll(before);
    }

    @Test
    void copiesThatAreLeftFromBeforeACompactionAreReplaced() {
        compact(leader);

        configure(leader, tiering(Mode.COPYING));

        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(restoredValues()).contains("harmless").doesNotContain(SECRET));
        assertThat(awaitStatus(leader).damage()).isNull();
    }

    @Test
    void duringAnUpgradeSuchCopiesStopTheirLeaderAndTheNextOneReplacesThem() {
        hosts.forEach(host -> host.levelOfStore = FeatureLevel.TIERING);
        hosts.forEach(this::compact);

        hosts.forEach(host -> configure(host, tiering(Mode.COPYING)));

        assertThat(awaitStatus(leader).damage()).contains("before the log was compacted");
        links.cutOff(leader.shared.brokerId());
        awaitUploads(successor());
        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(restoredValues()).contains("harmless").doesNotContain(SECRET));
    }

    /** Rule U10. */
    @Test
    void aFollowerRefersClientsToTheLeaderForRecordsThatOnlyTheStoreHas() throws IOException {
        for (ReplicaHost host : hosts) {
            Path mark = store.resolve("cluster/brokers/" + host.shared.brokerId());
            Files.createDirectories(mark.getParent());
            Files.write(mark, new byte[0]);
        }
        configure(leader, ReplicaHost.withRetention(-1, new TopicSettings.Tiering(Mode.COPYING, 1, -1)));
        Replica follower = replicas.get(followers(leader).get(0));

        await("the local start has moved").until(() -> {
            actors.get(leader).tell(new ReplicaCommand.ApplyRetention(true));
            return follower.store().hasOnlyCopyOf(0);
        });

        assertThat(follower.fetchToSend(0, -1, 1000, true, IsolationLevel.READ_UNCOMMITTED)
                        .error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
