package barnabas.cli.records;

import barnabas.cli.common.ClientConfigs;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.TopicMetadata;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/**
 * The number of partitions of a topic. It is refreshed regularly, because partitions can be added. Used by one thread.
 */
final class PartitionCount {
    /** With these settings, a metadata request creates the topic if the brokers allow it. */
    static final Map<String, String> AUTO_CREATE_CONFIG =
            Map.of(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "true");

    /** The refresh interval of kafka-clients' producer ({@code metadata.max.age.ms}). */
    private static final Duration AGE_MAX = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final TopicMetadata metadata;
    private final String topic;
    private int count;
    private long askedNanos;

    PartitionCount(TopicMetadata metadata, String topic) {
        this.metadata = metadata;
        this.topic = topic;
    }

    /**
     * The number of partitions, at most five minutes old. Waits for a topic that is being created.
     *
     * @throws CommandFailure if the topic does not exist
     */
    int getOrRefresh(long nanos) throws InterruptedException {
        if (count > 0 && nanos - askedNanos < AGE_MAX.toNanos()) {
            return count;
        }
        askedNanos = nanos;
        int found = metadata.partitionCount(topic);
        long triesLeft = ClientConfigs.TIMEOUT_MS / PAUSE.toMillis();
        while (found == 0 && triesLeft-- > 0) {
            Thread.sleep(PAUSE.toMillis());
            found = metadata.partitionCount(topic);
        }
        if (found == 0) {
            throw CommandFailure.failed("Nothing was written: " + LineSender.describeMissingTopic(topic) + ".");
        }
        count = found;
        return count;
    }
}
