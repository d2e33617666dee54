package barnabas.broker;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.replication.ReplicationLinks;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Learns the leaders from the replication links. Leaders announce themselves there, and withdraw the announcement (rule
 * T1). If this broker has no connection to a leader's broker, other brokers relay its announcements.
 */
public final class ClusterLeaders implements Leaders {
    /** Apache Kafka takes this long to notice that a broker is offline ({@code broker.session.timeout.ms}). */
    static final long OFFLINE_GRACE_MS = 9_000;

    private static final long JUST_LOST_MS = 1_000;

    private final ReplicationLinks links;

    public ClusterLeaders(ReplicationLinks links) {
        this.links = links;
    }

    @Override
    public @Nullable Leader leader(PartitionId partition) {
        return links.leader(partition.topicIdPartition())
                .map(led -> new Leader(led.broker(), led.epoch(), led.inSync()))
                .orElse(null);
    }

    @Override
    public Set<BrokerId> lastInSync(PartitionId partition) {
        return links.lastLeader(partition.topicIdPartition())
                .map(ReplicationLinks.AnnouncedLeader::inSync)
                .orElse(Set.of());
    }

    @Override
    public boolean isAlive(BrokerId broker) {
        return links.isReachable(broker);
    }

    @Override
    public boolean isRelayed(BrokerId broker) {
        return !links.relaysFor(broker).isEmpty();
    }

    @Override
    public Set<BrokerId> justLost() {
        Set<BrokerId> lost = new HashSet<>();
        links.contacts().forEach((broker, contact) -> {
            if (!contact.connected() && links.nowMs() - contact.sinceMs() < JUST_LOST_MS) {
                lost.add(broker);
            }
        });
        return lost;
    }

    @Override
    public CompletionStage<Void> ping(BrokerId broker) {
        return links.ping(broker);
    }

    @Override
    public boolean wasAliveLately(BrokerId broker) {
        ReplicationLinks.Contact contact = links.contacts().get(broker);
        return isAlive(broker) || (contact != null && links.nowMs() - contact.sinceMs() < OFFLINE_GRACE_MS);
    }
}
