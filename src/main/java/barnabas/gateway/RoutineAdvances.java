package barnabas.gateway;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * Recognizes a program that moves an offset forwards again and again on one connection. It sends the same requests as
 * an operator's tool, but an event for each of them would push all other events out of the log. Thread-safe.
 */
public final class RoutineAdvances {
    /** What was forgotten costs one more event. */
    static final int REMEMBERED_MAX = 50_000;

    /** A group's name can be very long, so only its hash is kept. */
    private record Key(long connection, int groupHash, Uuid topicId, int partition) {}

    private final Map<Key, Long> lastOffsets = new LinkedHashMap<>();

    /**
     * Notes an offset. Returns whether the connection has sent this one or a lower one before.
     *
     * @param group empty if the offset belongs to no group
     */
    public synchronized boolean isRoutine(long connection, String group, Uuid topicId, int partition, long offset) {
        Key key = new Key(connection, group.hashCode(), topicId, partition);
        Long last = lastOffsets.remove(key);
        lastOffsets.put(key, offset);
        if (lastOffsets.size() > REMEMBERED_MAX) {
            lastOffsets.remove(lastOffsets.keySet().iterator().next());
        }
        return last != null && last <= offset;
    }
}
