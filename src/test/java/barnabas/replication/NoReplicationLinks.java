package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** Links without any contact to other brokers. A test overrides the methods that it is about. */
public class NoReplicationLinks implements ReplicationLinks {
    @Override
    public long nowMs() {
        return 0;
    }

    @Override
    public RaftLink join(TopicIdPartition partition, RaftMember member) {
        throw new UnsupportedOperationException("join");
    }

    @Override
    public void setPeerAddress(BrokerId broker, InetSocketAddress address) {
        throw new UnsupportedOperationException("peer");
    }

    @Override
    public void forget(BrokerId broker) {}

    @Override
    public Set<BrokerId> relaysFor(BrokerId broker) {
        return Set.of();
    }

    @Override
    public void fence(BrokerId broker, long incarnation) {
        throw new UnsupportedOperationException("fence");
    }

    @Override
    public Optional<Liveness> liveness(BrokerId broker) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> ping(BrokerId broker) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void suspect(BrokerId broker) {
        throw new UnsupportedOperationException("suspect");
    }

    @Override
    public Optional<AnnouncedLeader> leader(TopicIdPartition partition) {
        return Optional.empty();
    }

    @Override
    public Optional<AnnouncedLeader> lastLeader(TopicIdPartition partition) {
        return leader(partition);
    }

    @Override
    public void topicDeleted(Uuid topic) {}

    @Override
    public boolean isReachable(BrokerId broker) {
        return false;
    }

    @Override
    public Map<BrokerId, Contact> contacts() {
        return Map.of();
    }

    @Override
    public Map<BrokerId, UUID> directories() {
        return Map.of();
    }

    @Override
    public CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
        return CompletableFuture.failedFuture(new NoResponseException("there is no link to broker-id=" + to));
    }

    @Override
    public void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> by) {}

    @Override
    public void addLeaderListener(Consumer<TopicIdPartition> listener) {}

    @Override
    public void addSilenceListener(BiConsumer<BrokerId, List<TopicIdPartition>> listener) {}
}
