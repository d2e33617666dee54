package barnabas.gateway;

import barnabas.broker.Leaders;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the silence of a broker is a loss of which clients have to be told (rule C9): its partitions have other
 * leaders, and it is still silent. A broker whose links flap has lost its leaderships the first time, so it causes no
 * further loss. Thread-safe.
 */
public final class SilentBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(SilentBrokers.class);

    /**
     * A client asks once, and may ask the silent broker if it has to ask again. So the signal waits for all elections,
     * which take more than a second if there are thousands.
     */
    static final Duration ELECTIONS_MAX = Duration.ofSeconds(3);

    private final Supplier<MetadataImage> metadata;
    private final Leaders leaders;
    private final LeaderWaits leaderWaits;
    private final Losses losses;

    public SilentBrokers(Supplier<MetadataImage> metadata, Leaders leaders, LeaderWaits leaderWaits, Losses losses) {
        this.metadata = metadata;
        this.leaders = leaders;
        this.leaderWaits = leaderWaits;
        this.losses = losses;
    }

    /** A broker has fallen silent that has led these partitions until now. */
    public void onSilent(BrokerId broker, List<TopicIdPartition> led) {
        MetadataImage image = metadata.get();
        List<PartitionId> electing = new ArrayList<>();
        for (TopicIdPartition each : led) {
            TopicImage topic = image.topic(each.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(each.partition());
            if (topic != null && partition != null && leaderWaits.hasMajority(partition)) {
                electing.add(new PartitionId(topic.name(), each.partition(), topic.id()));
            }
        }
        leaderWaits
                .awaitLeaders(new ArrayDeque<>(electing), ELECTIONS_MAX)
                .thenRun(() -> afterElections(broker, electing));
    }

    private void afterElections(BrokerId broker, List<PartitionId> partitions) {
        List<Losses.Moved> moved = partitions.stream()
                .flatMap(partition ->
                        Stream.ofNullable(leaders.leader(partition)).map(leader -> new Losses.Moved(partition, leader)))
                .toList();
        if (!moved.isEmpty() && !leaders.isAlive(broker)) {
            LOG.info(
                    "clients are told that partitions={} of the silent broker={} have new leaders",
                    moved.size(),
                    broker);
            losses.add(moved);
        }
    }
}
