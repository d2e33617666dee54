package barnabas.broker;

import akka.actor.typed.ActorRef;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.partition.ReplicaCommand;
import barnabas.partition.ReplicaRegistry;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The replicas that run on this broker, by partition. Thread-safe. */
public final class ReplicaDirectory implements ReplicaRegistry {
    private final ConcurrentMap<TopicPartition, Replica> replicas = new ConcurrentHashMap<>();
    private final ConcurrentMap<PartitionId, ActorRef<ReplicaCommand>> started = new ConcurrentHashMap<>();
    private final AtomicLong leadershipChanges = new AtomicLong();
    private volatile @Nullable ActorRef<BrokerEntity.Command> broker;

    /** The replica of a partition, null if none is open on this broker. */
    public @Nullable Replica find(TopicPartition partition) {
        return replicas.get(partition);
    }

    /**
     * The replica of a partition. The topic's id must match, so this never returns a replica of a deleted topic with
     * the same name.
     */
    public @Nullable Replica find(PartitionId partition) {
        Replica replica = replicas.get(partition.topicPartition());
        return replica != null && replica.topicId().equals(partition.topicId()) ? replica : null;
    }

    /** The replica of a partition of the topic that has this name in the image. */
    public @Nullable Replica find(MetadataImage image, String name, int partition) {
        TopicImage topic = image.topic(name);
        return topic == null ? null : find(new PartitionId(name, partition, topic.id()));
    }

    public Collection<Replica> all() {
        return replicas.values();
    }

    /** Registers the broker entity. It hears of each replica that starts, and of those that have started before. */
    void setListener(ActorRef<BrokerEntity.Command> entity) {
        broker = entity;
        started.forEach((partition, replica) -> entity.tell(new BrokerEntity.ReplicaStarting(partition, replica)));
    }

    @Override
    public void starting(PartitionId partition, ActorRef<ReplicaCommand> replica) {
        started.put(partition, replica);
        ActorRef<BrokerEntity.Command> listener = broker;
        if (listener != null) {
            listener.tell(new BrokerEntity.ReplicaStarting(partition, replica));
        }
    }

    @Override
    public void opened(Replica replica) {
        replicas.put(replica.topicPartition(), replica);
        leadershipChanged();
    }

    @Override
    public void leadershipChanged() {
        leadershipChanges.incrementAndGet();
    }

    /** While this number stays, the same replicas lead in the same epochs. Read it BEFORE looking at them. */
    public long leadershipChanges() {
        return leadershipChanges.get();
    }

    /** Removes exactly this replica. A later incarnation stays. */
    @Override
    public void closed(Replica replica) {
        replicas.remove(replica.topicPartition(), replica);
    }

    /** Removes an actor that has ended. A later incarnation stays. */
    void remove(PartitionId partition, ActorRef<ReplicaCommand> replica) {
        started.remove(partition, replica);
    }
}
