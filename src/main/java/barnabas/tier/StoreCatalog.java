package barnabas.tier;

import barnabas.model.PartitionId;
import barnabas.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What a store has, for commands that need no cluster (rule U28).
 *
 * @param topics by cluster, name and id
 * @param unknown the objects that no broker has written
 */
public record StoreCatalog(List<Topic> topics, List<ObjectStore.Listed> unknown) {
    /**
     * A topic, with its partitions from 0 to the highest one that has a folder.
     *
     * @param deleted when it was marked as deleted (rule U19)
     */
    public record Topic(
            String clusterId,
            String name,
            Uuid id,
            List<StoredPartition> partitions,
            @Nullable Instant deleted) {}

    /** Lists the whole store. Blocks. */
    public static StoreCatalog read(ObjectStore store) throws IOException {
        return of(store, store.list(""));
    }

    /** Lists only the topics of this name, in all clusters. Blocks. */
    public static StoreCatalog read(ObjectStore store, String topic) throws IOException {
        List<ObjectStore.Listed> objects = new ArrayList<>();
        for (String cluster : store.children("").folders()) {
            objects.addAll(store.list(new StoreKeys(cluster.replace("/", "")).topics() + topic + "/"));
        }
        return of(store, objects);
    }

    /** Lists only the topics of one cluster. Blocks. */
    public static StoreCatalog readCluster(ObjectStore store, String clusterId) throws IOException {
        return of(store, store.list(new StoreKeys(clusterId).topics()));
    }

    private static StoreCatalog of(ObjectStore store, List<ObjectStore.Listed> objects) throws IOException {
        Map<StoreKeys.TopicFolder, NavigableMap<Integer, List<ObjectStore.Listed>>> byTopic = new LinkedHashMap<>();
        Map<StoreKeys.TopicFolder, Instant> deleted = new HashMap<>();
        List<ObjectStore.Listed> unknown = new ArrayList<>();
        for (ObjectStore.Listed object : objects) {
            StoreKeys.TopicFolder topic = StoreKeys.TopicFolder.of(object.key());
            OptionalInt partition = topic == null ? OptionalInt.empty() : topic.partitionOf(object);
            if (partition.isPresent()) {
                byTopic.computeIfAbsent(topic, first -> new TreeMap<>())
                        .computeIfAbsent(partition.getAsInt(), first -> new ArrayList<>())
                        .add(object);
            } else if (topic != null && object.key().equals(topic.deletionMark())) {
                deleted.put(topic, Instant.ofEpochMilli(object.storedMs()));
            } else if (!StoreKeys.isOfBroker(object.key())) {
                unknown.add(object);
            }
        }
        List<Topic> topics = new ArrayList<>();
        for (var folders : byTopic.entrySet()) {
            StoreKeys.TopicFolder topic = folders.getKey();
            List<StoredPartition> partitions = new ArrayList<>();
            for (int number = 0; number <= folders.getValue().lastKey(); number++) {
                partitions.add(StoredPartition.of(
                        new RemoteReader(store, topic.cluster(), new PartitionId(topic.name(), number, topic.id())),
                        PartitionListing.of(folders.getValue().getOrDefault(number, List.of()))));
            }
            topics.add(
                    new Topic(topic.cluster().clusterId(), topic.name(), topic.id(), partitions, deleted.get(topic)));
        }
        return new StoreCatalog(topics, unknown);
    }
}
