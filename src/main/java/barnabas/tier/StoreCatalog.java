package barnabas.tier;

import barnabas.model.PartitionId;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * All that a store has, for commands that need no cluster (rule U28).
 *
 * @param topics by cluster, name and id
 * @param unknown the objects that no broker has written
 */
public record StoreCatalog(List<Topic> topics, List<ObjectStore.Listed> unknown) {

    /** A topic, with its partitions from 0 to the highest one that has a folder. */
    public record Topic(String clusterId, String name, Uuid id, List<StoredPartition> partitions) {}

    /** Lists the whole store. Blocks. */
    public static StoreCatalog read(ObjectStore store) throws StoreException {
        Map<StoreKeys.Owner, NavigableMap<Integer, List<ObjectStore.Listed>>> byTopic = new LinkedHashMap<>();
        List<ObjectStore.Listed> unknown = new ArrayList<>();
        for (ObjectStore.Listed object : store.list("")) {
            StoreKeys.Owner owner = StoreKeys.owner(object.key());
            if (owner != null
                    && (RemoteSegment.of(object) != null
                            || StoreKeys.startOf(object.key()).isPresent())) {
                byTopic.computeIfAbsent(
                                new StoreKeys.Owner(owner.cluster(), numbered(owner.partition(), 0)),
                                first -> new TreeMap<>())
                        .computeIfAbsent(owner.partition().partition(), first -> new ArrayList<>())
                        .add(object);
            } else if (!StoreKeys.isOfBroker(object.key())) {
                unknown.add(object);
            }
        }
        List<Topic> topics = new ArrayList<>();
        byTopic.forEach((first, folders) -> topics.add(new Topic(
                first.cluster().clusterId(),
                first.partition().topic(),
                first.partition().topicId(),
                IntStream.rangeClosed(0, folders.lastKey())
                        .mapToObj(number -> new StoredPartition(
                                new RemoteReader(store, first.cluster(), numbered(first.partition(), number)),
                                PartitionListing.of(folders.getOrDefault(number, List.of()))))
                        .toList())));
        return new StoreCatalog(topics, unknown);
    }

    private static PartitionId numbered(PartitionId other, int number) {
        return new PartitionId(other.topic(), number, other.topicId());
    }
}
