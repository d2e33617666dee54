package barnabas.server;

import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Finds the topics that were deleted while this broker was offline (rule M4). If their deletion is no longer in the
 * metadata log, because a snapshot has replaced it, only the files on this broker's disk still show that they existed.
 *
 * <p>An image proves a deletion only if it contains this start of the broker. An earlier one may lack a topic that was
 * created later. Used by one thread.
 */
final class OfflineDeletions {
    private final BrokerId self;
    private final long incarnation;
    private Set<Uuid> onDisk;

    /** @param onDisk the topics of which this broker had partitions on its disk when it started */
    OfflineDeletions(BrokerId self, long incarnation, Set<Uuid> onDisk) {
        this.self = self;
        this.incarnation = incarnation;
        this.onDisk = Set.copyOf(onDisk);
    }

    /** The topics whose deletion this image is the first to prove. */
    List<Uuid> deletionsProvenBy(MetadataImage image) {
        BrokerImage registered = image.brokers().get(self);
        if (onDisk.isEmpty() || registered == null || registered.incarnation() != incarnation) {
            return List.of();
        }
        List<Uuid> deleted =
                onDisk.stream().filter(topic -> image.topic(topic) == null).toList();
        onDisk = Set.of();
        return deleted;
    }
}
