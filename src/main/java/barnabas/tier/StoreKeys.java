package barnabas.tier;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Where the objects of one cluster are.
 *
 * <pre>
 * CLUSTER-ID/brokers/ID                                        empty; this broker sees this store
 * CLUSTER-ID/topics/NAME/TOPIC-ID/PARTITION/....segment          see {@link RemoteSegment}
 * CLUSTER-ID/topics/NAME/TOPIC-ID/PARTITION/start-OFFSET-EPOCH   empty; the log start, for a restore
 * </pre>
 */
public record StoreKeys(String clusterId) {
    private static final String START = "start-";
    private static final Pattern START_NAME = Pattern.compile(START + "(\\d{1,18})-(\\d{1,9})");
    private static final Pattern OF_PARTITION =
            Pattern.compile("([^/]+)/topics/([^/]+)/([\\w-]{22})/(0|[1-9]\\d{0,5})/[^/]+");

    private static final Pattern OF_BROKER = Pattern.compile("[^/]+/brokers/\\d+");

    /** The partition in whose folder an object is. */
    record Owner(StoreKeys cluster, PartitionId partition) {}

    /** Null if the key is not in the folder of a partition. */
    static @Nullable Owner owner(String key) {
        Matcher parts = OF_PARTITION.matcher(key);
        if (!parts.matches()) {
            return null;
        }
        Uuid topicId = Uuid.fromString(parts.group(3));
        return topicId.toString().equals(parts.group(3))
                ? new Owner(
                        new StoreKeys(parts.group(1)),
                        new PartitionId(parts.group(2), Integer.parseInt(parts.group(4)), topicId))
                : null;
    }

    String brokers() {
        return clusterId + "/brokers/";
    }

    String broker(BrokerId broker) {
        return brokers() + broker.value();
    }

    static boolean isOfBroker(String key) {
        return OF_BROKER.matcher(key).matches();
    }

    String folder(PartitionId partition) {
        return clusterId + "/topics/" + partition.topic() + "/" + partition.topicId() + "/" + partition.partition()
                + "/";
    }

    /** @param start the log start, with the epoch of the leader that notes it */
    String start(PartitionId partition, Position start) {
        return folder(partition) + START + start.endOffset() + "-" + start.epoch();
    }

    /** The offset and the epoch in the key of a {@link #start}. Empty for other keys. */
    static Optional<Position> startOf(String key) {
        Matcher name = START_NAME.matcher(name(key));
        return name.matches()
                ? Optional.of(new Position(Integer.parseInt(name.group(2)), Long.parseLong(name.group(1))))
                : Optional.empty();
    }

    static String name(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }
}
