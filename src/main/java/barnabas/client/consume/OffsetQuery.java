package barnabas.client.consume;

import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.client.net.RequestFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** Asks the leaders for the offset of each partition at a timestamp. A partition that does not exist is reported. */
final class OffsetQuery extends Query<Map<TopicPartition, Locator.Found>> implements Locator.Listener {
    /** How long a topic may be missing. Another broker may have created it a moment ago. */
    private static final long UNKNOWN_TOPIC_MS = 2000;

    private final Loop loop;
    private final Brokers brokers;
    private final Locator locator;
    private final Map<TopicPartition, Locator.Found> found = new HashMap<>();
    private final Set<TopicPartition> missing;
    private final Map<TopicPartition, Long> timestamps;
    private final long updatesBefore;
    private final long missingUntilMs;
    private int awaited;
    private String reason = "";

    OffsetQuery(
            Loop loop,
            Brokers brokers,
            ConnectionOptions connection,
            Duration timeout,
            Locator locator,
            Map<TopicPartition, Long> timestamps,
            Reply<Map<TopicPartition, Locator.Found>> reply) {
        super(loop, brokers, timeout, connection.newRetryBackoff(), reply);
        this.loop = loop;
        this.brokers = brokers;
        this.locator = locator;
        this.updatesBefore = brokers.metadata().updateCount();
        this.missingUntilMs = loop.nowMs() + Math.min(UNKNOWN_TOPIC_MS, timeout.toMillis() / 2);
        this.missing = new HashSet<>(timestamps.keySet());
        this.timestamps = timestamps;
    }

    @Override
    void attempt() {
        brokers.addTopics(topics());
        awaited = missing.size() + 1;
        Map<TopicPartition, Long> asked = new HashMap<>(timestamps);
        asked.keySet().retainAll(missing);
        locator.offsets(asked, this);
        onAnswered();
    }

    private Set<String> topics() {
        return missing.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    @Override
    public void found(TopicPartition partition, Locator.Found place) {
        Errors error = place.error();
        if (error == Errors.NONE) {
            found.put(partition, place);
            missing.remove(partition);
        } else if (error.exception() instanceof RetriableException) {
            reason = "partition=" + partition + " error=" + error;
        } else {
            failPartition(partition, error);
        }
        onAnswered();
    }

    private void failPartition(TopicPartition partition, Errors error) {
        String message = "the offset of partition=" + partition + " cannot be determined: error=" + error;
        fail(message, error.exception(message));
    }

    @Override
    public void failed(TopicPartition partition, RequestFailure failure) {
        reason = String.valueOf(failure.getMessage());
        if (failure.isFatal()) {
            fail(reason, null);
        }
        onAnswered();
    }

    private void onAnswered() {
        if (--awaited > 0) {
            return;
        }
        if (missing.isEmpty()) {
            complete(found);
            return;
        }
        missing.forEach(this::failIfAbsent);
        retry(reason);
    }

    /** Only metadata that is newer than the question decides, because the topic may be new. */
    private void failIfAbsent(TopicPartition partition) {
        String topic = partition.topic();
        Errors error = brokers.metadata().error(topic);
        int partitions = brokers.metadata().partitionCount(topic);
        if (error == Errors.NONE && partitions > 0 && partition.partition() >= partitions) {
            error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        boolean absent = error == Errors.UNKNOWN_TOPIC_OR_PARTITION && loop.nowMs() >= missingUntilMs;
        boolean refused = error != Errors.NONE && !(error.exception() instanceof RetriableException);
        if (brokers.metadata().updateCount() > updatesBefore && (absent || refused)) {
            failPartition(partition, error);
            if (partitions == 0) {
                brokers.removeTopic(topic);
            }
        }
    }
}
