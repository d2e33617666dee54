package barnabas.transaction;

import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The markers of one transaction that are not committed yet, and when those that failed are sent again. */
final class PendingMarkers {
    private static final long RETRY_MIN_MS = 50;
    private static final long RETRY_MAX_MS = 1000;

    private static final class Marker {
        long backOffMs = RETRY_MIN_MS;
        /** {@link Long#MAX_VALUE} while the marker is under way. */
        long retryMs = Long.MAX_VALUE;
    }

    private final Map<TopicPartition, Marker> markers = new LinkedHashMap<>();

    /** All markers are under way. */
    PendingMarkers(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> markers.put(partition, new Marker()));
    }

    Set<TopicPartition> partitions() {
        return markers.keySet();
    }

    void done(TopicPartition partition) {
        markers.remove(partition);
    }

    void topicDeleted(String topic) {
        markers.keySet().removeIf(partition -> partition.topic().equals(topic));
    }

    void scheduleRetry(TopicPartition partition, long nowMs) {
        Marker marker = markers.get(partition);
        if (marker != null) {
            marker.retryMs = nowMs + marker.backOffMs;
            marker.backOffMs = Math.min(RETRY_MAX_MS, 2 * marker.backOffMs);
        }
    }

    /** Whether a marker that has failed has to be sent now, because its partition has a new leader (rule X17). */
    boolean takeIfFailed(TopicPartition partition) {
        Marker marker = markers.get(partition);
        if (marker == null || marker.retryMs == Long.MAX_VALUE) {
            return false;
        }
        marker.retryMs = Long.MAX_VALUE;
        marker.backOffMs = RETRY_MIN_MS;
        return true;
    }

    /** The markers that have to be sent again. From now on, they are under way. */
    List<TopicPartition> takeDue(long nowMs) {
        List<TopicPartition> due = new ArrayList<>();
        markers.forEach((partition, marker) -> {
            if (marker.retryMs <= nowMs) {
                marker.retryMs = Long.MAX_VALUE;
                due.add(partition);
            }
        });
        return due;
    }

    long dueMs() {
        long due = Long.MAX_VALUE;
        for (Marker marker : markers.values()) {
            due = Math.min(due, marker.retryMs);
        }
        return due;
    }
}
