package barnabas.client.consume;

import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Metadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides what a consumer does about topics that do not exist: it logs each of them once and waits, or it fails. */
final class MissingTopics {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** How long a topic may be missing in any case. Another broker may have created it a moment ago. */
    private static final long MISSING_MAX_MS = 2000;

    private final Set<String> topics = new HashSet<>();
    private final boolean waits;
    private final Map<String, Long> sinceMs = new HashMap<>();

    MissingTopics(Subscribed subscribed, boolean waits) {
        if (subscribed.topics() != null) {
            topics.addAll(subscribed.topics());
        } else if (waits) { // otherwise the fetcher fails, which can name the partition
            subscribed.assigned().keySet().forEach(partition -> topics.add(partition.topic()));
        }
        this.waits = waits;
    }

    /** Returns the reason why the consumer fails, or null. */
    @Nullable Failure update(Metadata metadata, long nowMs) {
        for (String topic : topics) {
            if (metadata.error(topic) != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                sinceMs.remove(topic);
                continue;
            }
            Long since = sinceMs.putIfAbsent(topic, nowMs);
            if (waits && since == null) {
                LOG.warn("topic={} does not exist, so the consumer waits for it", topic);
            } else if (!waits && since != null && nowMs - since > MISSING_MAX_MS) {
                String message = "topic=" + topic + " does not exist";
                return Failure.of(Remedy.GIVE_UP, message, new UnknownTopicOrPartitionException(message));
            }
        }
        return null;
    }

    /** Whether the consumer fails unless newer metadata has all topics. */
    boolean areAboutToFail() {
        return !waits && !sinceMs.isEmpty();
    }
}
