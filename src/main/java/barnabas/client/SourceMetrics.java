package barnabas.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** Counts what a source does, and reports it under the names that Kafka's consumer uses. No clock, no I/O. */
final class SourceMetrics {
    private static final String FETCHING = "consumer-fetch-manager-metrics";
    private static final String GROUP = "consumer-coordinator-metrics";

    private record Value(MetricName metricName, Object metricValue) implements Metric {}

    private final String clientId;
    private long recordsOfRetiredFeeds;
    private long bytes;
    private long commits;
    private long rebalances;

    SourceMetrics(String clientId) {
        this.clientId = clientId;
    }

    void recordFetch(int more) {
        bytes += more;
    }

    /** The feed is closed, and no longer belongs to an owned partition. */
    void retire(PartitionFeed feed) {
        recordsOfRetiredFeeds += feed.emittedRecords();
    }

    void recordCommit() {
        commits++;
    }

    void recordRebalance() {
        rebalances++;
    }

    Map<MetricName, Metric> snapshot(Collection<OwnedPartition> owned) {
        Map<MetricName, Metric> all = new HashMap<>();
        Map<String, String> client = Map.of("client-id", clientId);
        long records = recordsOfRetiredFeeds;
        long lagMax = 0;
        for (OwnedPartition each : owned) {
            records += each.feed().emittedRecords();
            lagMax = Math.max(lagMax, each.lag());
            Map<String, String> tags = new HashMap<>(client);
            tags.put("topic", each.partition().topic());
            tags.put("partition", String.valueOf(each.partition().partition()));
            put(all, new MetricName("records-lag", FETCHING, "Offsets not emitted yet", tags), each.lag());
        }
        put(all, new MetricName("records-lag-max", FETCHING, "The largest lag of a partition", client), lagMax);
        put(all, new MetricName("records-consumed-total", FETCHING, "Records emitted", client), records);
        put(all, new MetricName("bytes-consumed-total", FETCHING, "Bytes of fetched batches", client), bytes);
        put(all, new MetricName("assigned-partitions", GROUP, "Partitions owned", client), owned.size());
        put(all, new MetricName("commit-total", GROUP, "Successful commits", client), commits);
        put(all, new MetricName("rebalance-total", GROUP, "Assignments and revocations", client), rebalances);
        return Map.copyOf(all);
    }

    /** A share source knows no lag, and commits nothing. */
    Map<MetricName, Metric> ofShareSource(long records, long fetchedBytes, int partitions) {
        Map<MetricName, Metric> all = new HashMap<>();
        Map<String, String> client = Map.of("client-id", clientId);
        put(all, new MetricName("records-consumed-total", FETCHING, "Records emitted", client), records);
        put(all, new MetricName("bytes-consumed-total", FETCHING, "Bytes of fetched batches", client), fetchedBytes);
        put(all, new MetricName("assigned-partitions", GROUP, "Partitions assigned", client), partitions);
        return Map.copyOf(all);
    }

    private static void put(Map<MetricName, Metric> all, MetricName name, long value) {
        all.put(name, new Value(name, (double) value));
    }
}
