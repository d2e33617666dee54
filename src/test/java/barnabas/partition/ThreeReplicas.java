package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.Membership;
import barnabas.model.BrokerId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Sets up a partition with three replicas. Each has its own actors, journal and disk. */
abstract class ThreeReplicas {
    static final int BROKERS = 3;

    @TempDir
    Path dir;

    final MemoryLinks links = new MemoryLinks();
    final AtomicReference<Membership> initialVoters = new AtomicReference<>(Membership.NONE);
    final List<ReplicaHost> hosts = new ArrayList<>();
    final Map<ReplicaHost, Replica> replicas = new HashMap<>();
    final Map<ReplicaHost, ActorRef<ReplicaCommand>> actors = new HashMap<>();

    @BeforeEach
    void open() {
        for (int i = 0; i < BROKERS; i++) {
            BrokerId broker = new BrokerId(i + 1);
            hosts.add(new ReplicaHost(dir.resolve("broker-" + broker), broker, links.of(broker), initialVoters));
        }
        initialVoters.set(new Membership(hosts.stream().map(ReplicaHost::self).toList()));
        hosts.forEach(host -> links.knows(host.self()));
        hosts.forEach(this::start);
    }

    static TopicSettings settings() {
        return ReplicaHost.settings(Flush.ACKED, Cleanup.DELETE, 2, 1 << 20);
    }

    void start(ReplicaHost host) {
        actors.put(host, host.start(settings()));
        replicas.put(host, ReplicaHost.next(host.opened));
    }

    @AfterEach
    void close() {
        hosts.forEach(ReplicaHost::close);
    }

    ReplicaHost leader() {
        return await("a leader")
                .until(
                        () -> hosts.stream()
                                .filter(host -> replicas.get(host).snapshot().leading())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    List<ReplicaHost> followers(ReplicaHost leader) {
        return hosts.stream().filter(host -> host != leader).toList();
    }

    void awaitHighWatermark(long offset) {
        await("all replicas know that it is committed")
                .until(() -> replicas.values().stream()
                        .allMatch(replica -> replica.snapshot().highWatermark() >= offset));
    }

    byte[] segments(ReplicaHost host) {
        return host.segments();
    }

    /** Produces these records, and repeats them until they are committed. */
    void commit(ReplicaHost leader, String... values) {
        await("a majority has it")
                .until(() ->
                        produce(replicas.get(leader), -1, Batches.of(values)).error() == Errors.NONE);
    }
}
