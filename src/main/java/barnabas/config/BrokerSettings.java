package barnabas.config;

import java.time.Duration;
import java.util.Map;

/**
 * The settings of a broker that operators can change while it runs. Settings for this broker override those for the
 * whole cluster, which override those in the node's configuration file.
 *
 * @param connections limit for the connections from Kafka clients at the same time, on each listener
 * @param connectionsPerIp the same limit for one address
 * @param connectionsPerHost the names and addresses that have another limit than {@code connectionsPerIp}
 * @param cleanerInterval how often the broker checks whether logs need compaction
 * @param producerAge how long an idempotent producer is remembered after its last batch
 */
public record BrokerSettings(
        int connections,
        int connectionsPerIp,
        Map<String, Integer> connectionsPerHost,
        Cleaner cleaner,
        Duration cleanerInterval,
        Duration producerAge) {
    /**
     * The resources for compaction.
     *
     * @param threads at least 1
     * @param bufferBytes the memory for the keys of compacted logs, for all threads together
     * @param bytesPerSecond limit on what all threads together read and write
     */
    public record Cleaner(int threads, long bufferBytes, long bytesPerSecond) {}
}
