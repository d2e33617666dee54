package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The balancer's request to change the replicas of a partition, or the voters of the metadata log (rules W3, W4).
 *
 * @param topicId {@link Uuid#METADATA_TOPIC_ID} for the voters of the metadata log
 * @param epoch that of the {@link PartitionImage} for which the move was planned; 0 for the metadata log
 * @param from the {@link PartitionImage#target}, or the voters, for which the move was planned
 * @param to {@code from} with one replica added or replaced, or in another order. For a move of the balancer that is
 *     under way, its {@link PartitionImage#original} replicas, which cancels it (rule W15)
 * @param detail the figures behind the reason, for the event
 */
public record BalancerMove(
        Uuid topicId,
        int partition,
        int epoch,
        List<BrokerId> from,
        List<BrokerId> to,
        MoveReason reason,
        String detail) {
    public BalancerMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }
}
