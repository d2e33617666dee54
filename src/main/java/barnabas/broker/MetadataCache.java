package barnabas.broker;

import barnabas.metadata.MetadataImage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/**
 * The newest committed metadata that this broker has applied. Only the replayer writes it, and any thread can read it.
 */
public final class MetadataCache {
    /** Within this time, the partitions of a new topic elect their first leaders. */
    private static final Duration NEW_FOR = Duration.ofSeconds(1);

    /** On a busy machine, a topic with many partitions can take longer. */
    private static final Duration FIRST_LEADERS_WAIT = Duration.ofSeconds(5);

    /** When the new topics were created. */
    private final Map<Uuid, Long> createdNanos = new ConcurrentHashMap<>();

    private final Map<Uuid, Long> partitionsAddedNanos = new ConcurrentHashMap<>();

    private volatile MetadataImage image = MetadataImage.EMPTY;

    public MetadataImage image() {
        return image;
    }

    /** Publishes a newer image. Only the replayer calls this. */
    public void publish(MetadataImage newer) {
        publish(newer, List.of());
    }

    /** Publishes a newer image, with the topics that were created since the previous one. */
    public void publish(MetadataImage newer, Collection<Uuid> created) {
        long now = System.nanoTime();
        createdNanos.values().removeIf(at -> now - at > FIRST_LEADERS_WAIT.toNanos());
        // This comes BEFORE the image, so that readers who find the topic there also find that it is new.
        created.forEach(topic -> createdNanos.put(topic, now));
        image = newer;
    }

    /** Call this BEFORE the image with the added partitions is published. */
    public void markPartitionsAdded(Collection<Uuid> topics) {
        long now = System.nanoTime();
        partitionsAddedNanos.values().removeIf(at -> now - at > NEW_FOR.toNanos());
        topics.forEach(topic -> partitionsAddedNanos.put(topic, now));
    }

    /** Whether a topic is new, or has got further partitions so recently that they may not have leaders yet. */
    public boolean hasNewPartitions(Uuid topic) {
        Long at = partitionsAddedNanos.get(topic);
        return isNew(topic) || (at != null && System.nanoTime() - at <= NEW_FOR.toNanos());
    }

    /** Whether a topic was created so recently that it may not have leaders yet. */
    public boolean isNew(Uuid topic) {
        Long at = createdNanos.get(topic);
        return at != null && System.nanoTime() - at <= NEW_FOR.toNanos();
    }

    /**
     * Whether a topic was created in the last seconds, and {@link #markLeadersElected} was not called for it.
     *
     * @param sinceNanos a topic that this broker knew before then does not count. A start replays the creation of all
     */
    public boolean awaitsFirstLeaders(Uuid topic, long sinceNanos) {
        Long at = createdNanos.get(topic);
        return at != null && at - sinceNanos >= 0 && System.nanoTime() - at <= FIRST_LEADERS_WAIT.toNanos();
    }

    /** All partitions of a new topic have leaders. */
    public void markLeadersElected(Uuid topic) {
        createdNanos.remove(topic);
    }
}
