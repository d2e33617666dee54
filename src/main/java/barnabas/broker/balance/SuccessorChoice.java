package barnabas.broker.balance;

import barnabas.broker.Leaders;
import barnabas.broker.Leaders.Leader;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the new leader for each partition of a broker that stops. The best choice is an in-sync broker that already
 * leads other partitions of the topic, because the topic's producers are connected to it.
 *
 * <p>If there is none, the producers must open new connections. Then all partitions of the topic go to the same broker,
 * so that one connection is enough. It should not be one that has just started, because its JVM has not compiled the
 * code yet.
 *
 * <p>A broker that may not lead (rule W9) is chosen only if no other one is in sync.
 *
 * <p>For each topic, the choice depends on the leaders as they were at the first call. Thread-safe.
 */
public final class SuccessorChoice {
    /** Brokers that have run for this long are equally fast. */
    private static final long WARM_MS = 60_000;

    private final BrokerId self;
    private final MetadataImage image;
    private final Leaders leaders;
    private final BalancePolicy policy;
    private final long nowMs;
    private final Map<Uuid, SortedSet<BrokerId>> leadersByTopic = new HashMap<>();

    /** @param nowMs the current time by the clock from which brokers take their incarnations */
    public SuccessorChoice(BrokerId self, MetadataImage image, Leaders leaders, long nowMs) {
        this.self = self;
        this.image = image;
        this.leaders = leaders;
        this.policy = BalancePolicy.of(image);
        this.nowMs = nowMs;
    }

    /**
     * The new leader of a partition. If several brokers lead other partitions of the topic, they take turns. Null if no
     * other broker is known to be in sync.
     */
    public synchronized @Nullable BrokerId of(Uuid topicId, int partition) {
        TopicImage topic = image.topic(topicId);
        Leader own = topic == null ? null : leaders.leader(topic, partition);
        if (topic == null || own == null) {
            return null;
        }
        List<BrokerId> candidates = leadersByTopic.computeIfAbsent(topic.id(), id -> othersThatLead(topic)).stream()
                .filter(own.inSync()::contains)
                .filter(policy::mayLead)
                .toList();
        return candidates.isEmpty() ? chooseNonLeader(topic, own) : candidates.get(partition % candidates.size());
    }

    /** Chooses the same broker for all partitions of the topic that have the same in-sync brokers. */
    private @Nullable BrokerId chooseNonLeader(TopicImage topic, Leader own) {
        List<BrokerId> others = own.inSync().stream()
                .filter(broker -> !broker.equals(self))
                .sorted()
                .toList();
        List<BrokerId> allowed = others.stream().filter(policy::mayLead).toList();
        List<BrokerId> inSync = allowed.isEmpty() ? others : allowed;
        long longest = inSync.stream().mapToLong(this::uptimeMs).max().orElse(0);
        List<BrokerId> candidates =
                inSync.stream().filter(broker -> uptimeMs(broker) == longest).toList();
        return candidates.isEmpty()
                ? null
                : candidates.get(Math.floorMod(topic.id().hashCode(), candidates.size()));
    }

    private long uptimeMs(BrokerId broker) {
        BrokerImage known = image.brokers().get(broker);
        return known == null ? 0 : Math.min(WARM_MS, nowMs - known.incarnation());
    }

    private SortedSet<BrokerId> othersThatLead(TopicImage topic) {
        SortedSet<BrokerId> others = new TreeSet<>();
        for (PartitionImage partition : topic.partitions()) {
            Leader leader = leaders.leader(topic, partition.partition());
            if (leader != null && !leader.broker().equals(self)) {
                others.add(leader.broker());
            }
        }
        return others;
    }
}
