package barnabas.metadata;

import barnabas.broker.MetadataCache;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.FeatureLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Small clusters for tests. */
public final class Clusters {
    /** Nothing but the newest feature level. {@link MetadataImage#EMPTY} has the first one, which no new cluster has. */
    public static final MetadataImage EMPTY = atLevel(FeatureLevel.NEWEST, MetadataImage.EMPTY);

    private Clusters() {}

    /** The same cluster at another feature level, also a lower one. */
    public static MetadataImage atLevel(int level, MetadataImage image) {
        return image.replay(new MetadataRecord.FeatureLevelRaised(level));
    }

    /** A cache that begins with {@link #EMPTY}. */
    public static MetadataCache newCache() {
        MetadataCache cache = new MetadataCache();
        cache.publish(EMPTY);
        return cache;
    }

    /** A cluster at the newest feature level, as every new one is. */
    public static MetadataImage of(int... brokers) {
        MetadataImage image = EMPTY.replay(new MetadataRecord.ClusterFormed("cluster"));
        for (int broker : brokers) {
            image = image.replay(new MetadataRecord.BrokerRegistered(
                    new BrokerId(broker), 1, directory(broker), "host", 9092, null));
        }
        return image;
    }

    /** Sets a key for all brokers. */
    static MetadataImage withSetting(MetadataImage image, String key, String value) {
        return image.replay(new MetadataRecord.BrokerConfigChanged(null, Map.of(key, value)));
    }

    static BrokerImage broker(int id, @Nullable String rack) {
        return new BrokerImage(new BrokerId(id), 1, directory(id), "host", 9092, rack);
    }

    /** The directory id that {@link #of} and {@link #broker} give a broker. */
    static Uuid directory(int broker) {
        return new Uuid(5, broker);
    }

    /** A partition with the current directory ids of its brokers. */
    static PartitionImage partition(int number, int... brokers) {
        return new PartitionImage(
                number,
                brokers(brokers),
                Arrays.stream(brokers).mapToObj(Clusters::directory).toList());
    }

    static List<BrokerId> brokers(int... ids) {
        return Arrays.stream(ids).mapToObj(BrokerId::new).toList();
    }

    /** Adds a topic whose partitions are all on broker 1. */
    public static MetadataImage withTopic(
            MetadataImage image, String name, int partitions, Map<String, String> configs) {
        return image.replay(new MetadataRecord.TopicCreated(
                idOf(name),
                name,
                IntStream.range(0, partitions)
                        .mapToObj(p -> new PartitionImage(p, brokers(1)))
                        .toList(),
                configs));
    }

    /** Adds a mirrored topic with one partition on broker 1. */
    public static MetadataImage withMirroredTopic(MetadataImage image, Uuid id, String name, MirroredTopic mirrored) {
        return image.replay(new MetadataRecord.TopicCreated(
                id, name, List.of(partition(0, 1).inEra(Eras.FIRST_MIRRORED)), Map.of(), mirrored, 0));
    }

    /** The id that {@link #withTopic} gives a topic. */
    static Uuid idOf(String name) {
        return new Uuid(7, name.hashCode());
    }

    /** All brokers are online. */
    static Placement placement(long seed) {
        return new Placement(broker -> true, broker -> Integer.MAX_VALUE, new Random(seed));
    }

    static TopicCreation creation(MetadataImage image) {
        int[] next = {1};
        Supplier<Uuid> ids = () -> new Uuid(1, next[0]++);
        return new TopicCreation(image, new TopicDefaults(4, 3, 1), ids, placement(1), Map.of());
    }

    static <A> MetadataImage after(MetadataImage image, Decision<A> decision) {
        MetadataImage result = image;
        for (MetadataRecord record : decision.records()) {
            result = result.replay(record);
        }
        return result;
    }
}
