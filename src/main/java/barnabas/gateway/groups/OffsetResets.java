package barnabas.gateway.groups;

import barnabas.events.Events;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.RoutineAdvances;
import barnabas.model.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;

/**
 * Reports the resets among the commits of clients that are no members of their group. The protocol does not tell a
 * reset from the commit of a consumer that chooses its partitions itself. So each such commit counts as a reset, unless
 * it only continues the earlier ones of its connection. Thread-safe.
 */
final class OffsetResets {
    /** Java's Admin has this in its default client id, and so have most tools. They may keep their connections. */
    private static final String ADMIN = "admin";

    private final Events auditLog;
    private final RoutineAdvances commits = new RoutineAdvances();

    OffsetResets(Events auditLog) {
        this.auditLog = auditLog;
    }

    /** @param commit has the name and the id of each topic */
    void onCommitted(ApiRequest<?> request, OffsetCommitRequestData commit, Predicate<TopicPartition> isStored) {
        boolean isReset = request.clientId().contains(ADMIN);
        Map<TopicPartition, Long> stored = new HashMap<>();
        for (OffsetCommitRequestTopic topic : commit.topics()) {
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                TopicPartition at = new TopicPartition(topic.name(), partition.partitionIndex());
                if (isStored.test(at)) {
                    stored.put(at, partition.committedOffset());
                    isReset |= !commits.isRoutine(
                            request.session().number(),
                            commit.groupId(),
                            topic.topicId(),
                            at.partition(),
                            partition.committedOffset());
                }
            }
        }
        if (isReset) {
            request.changes(auditLog).offsetsReset(commit.groupId(), stored);
        }
    }
}
