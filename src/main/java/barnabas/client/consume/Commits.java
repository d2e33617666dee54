package barnabas.client.consume;

import barnabas.client.net.Failure;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits the offsets of a consumer, with one OffsetCommit request at a time. All offsets that arrive meanwhile share
 * the next request. So the retry of an older offset never overwrites a newer one.
 */
final class Commits {
    private final GroupOffsets offsets;
    private final Duration timeout;
    private final Consumer<Map<TopicPartition, OffsetAndMetadata>> committed;
    private Map<TopicPartition, OffsetAndMetadata> gathered = new HashMap<>();
    private List<Reply<Map<TopicPartition, OffsetAndMetadata>>> waiting = new ArrayList<>();
    private final Map<TopicPartition, OffsetAndMetadata> latest = new HashMap<>();
    private boolean requestPending;

    /** @param committed called with the committed offsets, before the replies to those who committed them */
    Commits(GroupOffsets offsets, Duration timeout, Consumer<Map<TopicPartition, OffsetAndMetadata>> committed) {
        this.offsets = offsets;
        this.timeout = timeout;
        this.committed = committed;
    }

    void commit(Map<TopicPartition, OffsetAndMetadata> more, Reply<Map<TopicPartition, OffsetAndMetadata>> reply) {
        gathered.putAll(more);
        latest.putAll(more);
        waiting.add(reply);
        if (!requestPending) {
            sendCommit();
        }
    }

    /**
     * Commits the latest offset of each partition again. A failure does not matter, because the next refresh follows.
     */
    void refresh() {
        if (!requestPending && !latest.isEmpty()) {
            gathered.putAll(latest);
            sendCommit();
        }
    }

    /** The consumer no longer owns these partitions. */
    void forget(Set<TopicPartition> partitions) {
        latest.keySet().removeAll(partitions);
    }

    private void sendCommit() {
        requestPending = true;
        Map<TopicPartition, OffsetAndMetadata> asked = gathered;
        List<Reply<Map<TopicPartition, OffsetAndMetadata>>> replies = waiting;
        gathered = new HashMap<>();
        waiting = new ArrayList<>();
        offsets.commit(asked, timeout, new Reply<>() {
            @Override
            public void done(Map<TopicPartition, OffsetAndMetadata> some) {
                onCommitEnded();
                committed.accept(some);
                replies.forEach(reply -> reply.done(some));
            }

            @Override
            public void failed(Failure failure) {
                onCommitEnded();
                replies.forEach(reply -> reply.failed(failure));
            }
        });
    }

    private void onCommitEnded() {
        requestPending = false;
        if (!waiting.isEmpty()) {
            sendCommit();
        }
    }
}
