package barnabas.transaction;

import barnabas.model.TopicPartition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Sends the markers of the transactions that are ending, until each partition has its own. */
final class Markers {
    /** So long after a takeover, the metadata may be behind (rule X18). */
    private static final long METADATA_TRUSTED_AFTER_MS = 10_000;

    private final int coordinatorEpoch;
    private final long metadataTrustedFromMs;
    private final Set<TransactionalId> ending = new LinkedHashSet<>();

    /** @param nowMs when the coordinator has taken over */
    Markers(int coordinatorEpoch, long nowMs) {
        this.coordinatorEpoch = coordinatorEpoch;
        this.metadataTrustedFromMs = nowMs + METADATA_TRUSTED_AFTER_MS;
    }

    /** Sends all markers of a transaction whose result was committed. */
    void begin(TransactionalId id, TransactionState state, StepBuilder out) {
        id.markers = new PendingMarkers(state.partitions());
        ending.add(id);
        state.partitions().forEach(partition -> send(id, partition, out));
    }

    private void send(TransactionalId id, TopicPartition partition, StepBuilder out) {
        TransactionState state = id.state();
        if (state != null) {
            EndRequest request = new EndRequest(
                    state.producerId(),
                    state.producerEpoch(),
                    state.status().isCommit(),
                    coordinatorEpoch,
                    state.isV2(),
                    state.startMs(),
                    EndRequest.UNKNOWN);
            out.addMarker(new End(id.name, partition, request));
        }
    }

    /** Handles a partition's response. It may be late, and belong to an earlier transaction or coordinator (rule X19). */
    void onResult(TransactionalId id, End end, Errors result, long nowMs) {
        TransactionState state = id.state();
        if (state == null
                || id.markers == null
                || end.request().transaction() != state.startMs()
                || end.request().coordinatorEpoch() != coordinatorEpoch) {
            return;
        }
        boolean isDone = switch (result) {
            // After the second error, the partition has data of a later transaction. So this one has ended.
            case NONE, INVALID_PRODUCER_EPOCH -> true;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> nowMs >= metadataTrustedFromMs;
            default -> false;
        };
        if (isDone) {
            id.markers.done(end.partition());
        } else {
            id.markers.scheduleRetry(end.partition(), nowMs);
        }
    }

    /** Sends the markers again whose time has come. */
    void retry(TransactionalId id, long nowMs, StepBuilder out) {
        if (id.markers != null) {
            id.markers.takeDue(nowMs).forEach(partition -> send(id, partition, out));
        }
    }

    void leaderChanged(TopicPartition partition, StepBuilder out) {
        for (TransactionalId id : ending) {
            if (id.markers != null && id.markers.takeIfFailed(partition)) {
                send(id, partition, out);
            }
        }
    }

    /**
     * Returns the transactional ids that may have waited for this topic only. Soon after a takeover, the metadata may
     * show the deletion of an earlier topic of this name. Then the markers are sent again, until the topic is either known
     * or believed to be deleted.
     */
    List<TransactionalId> topicDeleted(String topic, long nowMs) {
        if (nowMs < metadataTrustedFromMs) {
            return List.of();
        }
        for (TransactionalId id : ending) {
            if (id.markers != null) {
                id.markers.topicDeleted(topic);
            }
        }
        return List.copyOf(ending);
    }

    /** Whether all markers of a transaction have just become committed. */
    boolean removeIfAllCommitted(TransactionalId id) {
        return id.markers != null && id.markers.partitions().isEmpty() && ending.remove(id);
    }
}
