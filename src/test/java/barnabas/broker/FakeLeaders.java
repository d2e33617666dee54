package barnabas.broker;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Returns the leaders that a test sets, and otherwise those of this broker's replicas. By default all brokers are
 * online.
 */
public final class FakeLeaders implements Leaders {
    private final LocalLeaders local;
    private final Map<PartitionId, Optional<Leader>> set = new ConcurrentHashMap<>();
    private final Map<PartitionId, Set<BrokerId>> inSyncLast = new ConcurrentHashMap<>();
    private final Set<BrokerId> offline = ConcurrentHashMap.newKeySet();
    private final Set<BrokerId> lost = ConcurrentHashMap.newKeySet();
    private final Set<BrokerId> relayed = ConcurrentHashMap.newKeySet();

    private final Map<BrokerId, CompletableFuture<Void>> echoes = new ConcurrentHashMap<>();
    private final AtomicInteger lookups = new AtomicInteger();

    public FakeLeaders(BrokerId self, ReplicaDirectory replicas) {
        this.local = new LocalLeaders(self, replicas);
    }

    public void leads(PartitionId partition, int broker, int epoch, Integer... inSync) {
        set.put(
                partition,
                Optional.of(new Leader(
                        new BrokerId(broker),
                        epoch,
                        Arrays.stream(inSync).map(BrokerId::new).collect(Collectors.toSet()))));
    }

    public void leaderless(PartitionId partition) {
        Optional<Leader> last = set.put(partition, Optional.empty());
        if (last != null) {
            last.ifPresent(leader -> inSyncLast.put(partition, leader.inSync()));
        }
    }

    public void offline(int broker) {
        offline.add(new BrokerId(broker));
    }

    /** The broker has been offline for less than a second. */
    public void lost(int broker) {
        offline(broker);
        lost.add(new BrokerId(broker));
    }

    /** Exactly these brokers are reached only through a third one. */
    public void relayed(Integer... brokers) {
        relayed.clear();
        Arrays.stream(brokers).map(BrokerId::new).forEach(relayed::add);
    }

    /** A ping of this broker ends only when the test completes the result. */
    public CompletableFuture<Void> holdEcho(int broker) {
        return echoes.computeIfAbsent(new BrokerId(broker), id -> new CompletableFuture<>());
    }

    public void online(int broker) {
        offline.remove(new BrokerId(broker));
    }

    /** Removes all leaders that were set. */
    public void forget() {
        set.clear();
        inSyncLast.clear();
        offline.clear();
        lost.clear();
        echoes.clear();
        relayed.clear();
    }

    @Override
    public @Nullable Leader leader(PartitionId partition) {
        lookups.incrementAndGet();
        Optional<Leader> leader = set.get(partition);
        return leader == null ? local.leader(partition) : leader.orElse(null);
    }

    @Override
    public Set<BrokerId> lastInSync(PartitionId partition) {
        Leader leader = leader(partition);
        return leader == null ? inSyncLast.getOrDefault(partition, Set.of()) : leader.inSync();
    }

    @Override
    public boolean isAlive(BrokerId broker) {
        return !offline.contains(broker);
    }

    @Override
    public boolean wasAliveLately(BrokerId broker) {
        return isAlive(broker) || lost.contains(broker);
    }

    @Override
    public Set<BrokerId> justLost() {
        return Set.copyOf(lost);
    }

    @Override
    public CompletionStage<Void> ping(BrokerId broker) {
        return echoes.getOrDefault(broker, CompletableFuture.completedFuture(null));
    }

    @Override
    public boolean isRelayed(BrokerId broker) {
        return relayed.contains(broker);
    }

    /** How often a leader was asked for. */
    public int lookups() {
        return lookups.get();
    }
}
