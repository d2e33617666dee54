package barnabas.tier;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The loads that have not begun. Topics take turns, so that the thousand partitions of one do not hold up the reader of
 * another. Within a topic, the loads keep their order. For one thread at a time.
 */
final class LoadQueue<E> {
    private final Map<String, Map<LoadCache.Key, E>> byTopic = new LinkedHashMap<>();
    private int size;

    int size() {
        return size;
    }

    @Nullable E get(LoadCache.Key key) {
        return byTopic.getOrDefault(key.partition().topic(), Map.of()).get(key);
    }

    /** The key must not be in the queue. */
    void add(LoadCache.Key key, E load) {
        byTopic.computeIfAbsent(key.partition().topic(), first -> new LinkedHashMap<>())
                .put(key, load);
        size++;
    }

    /** Null if the queue is empty. */
    @Nullable E first() {
        return size == 0
                ? null
                : byTopic.values().iterator().next().values().iterator().next();
    }

    /** Its topic goes to the end of the queue. */
    void removeFirst() {
        Map.Entry<String, Map<LoadCache.Key, E>> topic =
                byTopic.entrySet().iterator().next();
        Map<LoadCache.Key, E> loads = topic.getValue();
        loads.remove(loads.keySet().iterator().next());
        size--;
        byTopic.remove(topic.getKey());
        if (!loads.isEmpty()) {
            byTopic.put(topic.getKey(), loads);
        }
    }
}
