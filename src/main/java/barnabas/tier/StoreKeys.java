package barnabas.tier;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.ObjectStore;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Where the objects of one cluster are.
 *
 * <pre>
 * CLUSTER-ID/brokers/ID                                          empty; this broker sees this store
 * CLUSTER-ID/topics/NAME/TOPIC-ID/deleted                        empty; the topic was deleted
 * CLUSTER-ID/topics/NAME/TOPIC-ID/PARTITION/....segment          see {@link RemoteSegment}
 * CLUSTER-ID/topics/NAME/TOPIC-ID/PARTITION/start-OFFSET-EPOCH   empty; the log start, for a restore
 * CLUSTER-ID/topics/NAME/TOPIC-ID/PARTITION/generation-N         empty; no leader adopts an older segment
 * </pre>
 */
public record StoreKeys(String clusterId) {
    private static final String START = "start-";
    private static final Pattern START_NAME = Pattern.compile(START + "(\\d{1,18})-(\\d{1,9})");
    private static final String GENERATION = "generation-";
    private static final Pattern GENERATION_NAME = Pattern.compile(GENERATION + "([1-9]\\d{0,8})");
    private static final Pattern OF_TOPIC = Pattern.compile("([^/]+)/topics/([^/]+)/([\\w-]{22})/.*");
    private static final Pattern OF_PARTITION = Pattern.compile("(0|[1-9]\\d{0,5})/[^/]+");
    private static final Pattern OF_BROKER = Pattern.compile("[^/]+/brokers/\\d+");

    /** The folder of a topic. */
    record TopicFolder(StoreKeys cluster, String name, Uuid id) {
        /** The one that has this key, or contains it. Null if there is none. */
        static @Nullable TopicFolder of(String key) {
            Matcher parts = OF_TOPIC.matcher(key);
            if (!parts.matches()) {
                return null;
            }
            Uuid id = Uuid.fromString(parts.group(3));
            return id.toString().equals(parts.group(3))
                    ? new TopicFolder(new StoreKeys(parts.group(1)), parts.group(2), id)
                    : null;
        }

        String key() {
            return cluster.topics() + name + "/" + id + "/";
        }

        String deletionMark() {
            return key() + "deleted";
        }

        /** The partition of an object in this folder. Empty if no leader has written it. */
        OptionalInt partitionOf(ObjectStore.Listed object) {
            Matcher parts = OF_PARTITION.matcher(object.key().substring(key().length()));
            return parts.matches()
                            && (RemoteSegment.of(object) != null
                                    || startOf(object.key()).isPresent()
                                    || generationOf(object.key()).isPresent())
                    ? OptionalInt.of(Integer.parseInt(parts.group(1)))
                    : OptionalInt.empty();
        }
    }

    String topics() {
        return clusterId + "/topics/";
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
        return new TopicFolder(this, partition.topic(), partition.topicId()).key() + partition.partition() + "/";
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

    String generation(PartitionId partition, int generation) {
        return folder(partition) + GENERATION + generation;
    }

    /** The number in the key of a {@link #generation}. Empty for other keys. */
    static OptionalInt generationOf(String key) {
        Matcher name = GENERATION_NAME.matcher(name(key));
        return name.matches() ? OptionalInt.of(Integer.parseInt(name.group(1))) : OptionalInt.empty();
    }

    static String name(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }
}
