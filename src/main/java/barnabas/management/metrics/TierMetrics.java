package barnabas.management.metrics;

import barnabas.broker.ReplicaDirectory;
import barnabas.partition.Replica;
import barnabas.tier.ReaderWait;
import barnabas.tier.RemoteStatus;
import barnabas.tier.StoreHealth;
import barnabas.tier.StoreTraffic;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Metrics on tiered storage. Only leaders report on a partition, so sums count nothing twice. */
record TierMetrics(ReplicaDirectory replicas, Supplier<StoreHealth> store) {
    private static final String KAFKA = "kafka_server_brokertopicmetrics_remote";
    private static final String TOPIC = "topic";

    void add(Families families) {
        StoreHealth health = store.get();
        if (health.store() == null && health.failure() == null) {
            return;
        }
        families.gauge(
                "barnabas_store_available",
                "0 while requests to the store of tiered topics fail.",
                health.failure() == null ? 1 : 0);
        families.gauge(
                "barnabas_store_unshared_brokers",
                "Brokers that do not see this broker's store.",
                health.notSharedWith().size());
        health.traffic().forEach((topic, traffic) -> addTraffic(families, topic, traffic));
        Map<String, List<RemoteStatus>> byTopic = new HashMap<>();
        for (Replica replica : replicas.all()) {
            RemoteStatus status = replica.store().status();
            if (status != null) {
                byTopic.computeIfAbsent(replica.topicPartition().topic(), first -> new ArrayList<>())
                        .add(status);
            }
        }
        byTopic.forEach((topic, led) -> addPartitions(families, topic, led));
    }

    private static void addTraffic(Families families, String topic, StoreTraffic traffic) {
        families.counter(KAFKA + "copybytes", "Bytes uploaded to the store.", traffic.copiedBytes(), TOPIC, topic);
        families.counter(KAFKA + "fetchbytes", "Bytes read from the store.", traffic.fetchedBytes(), TOPIC, topic);
        families.counter(KAFKA + "copyerrors", "Failed uploads.", traffic.copyErrors(), TOPIC, topic);
        families.counter(KAFKA + "fetcherrors", "Failed reads from the store.", traffic.fetchErrors(), TOPIC, topic);
        families.counter(
                KAFKA + "deleteerrors", "Failed deletions in the store.", traffic.deleteErrors(), TOPIC, topic);
    }

    private static void addPartitions(Families families, String topic, List<RemoteStatus> led) {
        Labels labels = Labels.of(TOPIC, topic);
        families.gauge(
                KAFKA + "logsizebytes",
                "Bytes of batches in the store.",
                led.stream().mapToLong(RemoteStatus::remoteBytes).sum(),
                labels);
        families.gauge(
                KAFKA + "copylagsegments",
                "Closed segments that wait for their upload.",
                led.stream().mapToLong(RemoteStatus::lagSegments).sum(),
                labels);
        families.gauge(
                KAFKA + "copylagbytes",
                "Bytes of closed segments that wait for their upload.",
                led.stream().mapToLong(RemoteStatus::lagBytes).sum(),
                labels);
        families.gauge(
                "barnabas_remote_lagging_partitions",
                "Partitions in which more than one segment waits for its upload.",
                led.stream().filter(RemoteStatus::lags).count(),
                labels);
        families.gauge(
                "barnabas_remote_damaged_partitions",
                "Partitions that lack an object in the store, or in which a reader has found a damaged one.",
                led.stream().filter(each -> each.damage() != null).count(),
                labels);
        for (ReaderWait.Cause cause : ReaderWait.Cause.values()) {
            families.gauge(
                    "barnabas_remote_waiting_partitions",
                    "Partitions in which a reader has waited for 5 s or more: for the store, the link to it, or the cache.",
                    led.stream()
                            .map(RemoteStatus::readerWait)
                            .filter(wait -> wait != null && wait.cause() == cause)
                            .count(),
                    Labels.of(TOPIC, topic, "cause", cause.label()));
        }
    }
}
