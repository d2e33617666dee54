package barnabas.management.metrics;

import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * Metrics on the state of the cluster. If a partition's value is the same on every broker, only the partition's leader
 * reports it, so that scraping all brokers counts nothing twice. If a value differs between replicas, each broker
 * reports that of its own replica.
 */
record ClusterMetrics(
        ClusterView cluster,
        ReplicaDirectory replicas,
        ToIntFunction<TopicImage> minInSyncOf,
        BooleanSupplier serving) {
    private static final String REPLICA_MANAGER = "kafka_server_replicamanager_";
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";

    /** Sums over all partitions, for one scrape. */
    private static final class Totals {
        int here;
        int led;
        int underReplicated;
        int underMinIsr;
        int leaderless;
        int damaged;
        int partitions;
    }

    void add(Families families) {
        MetadataImage image = cluster.image();
        addBrokerGauges(families, image);
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        boolean controls = cluster.self().equals(cluster.controller());
        Totals totals = new Totals();
        for (TopicImage topic : image.topics().values()) {
            families.gauge(
                    "kafka_topic_partitions",
                    "Partitions of a topic.",
                    topic.partitions().size(),
                    "topic",
                    topic.name());
            int minInSync = minInSyncOf.applyAsInt(topic);
            for (PartitionImage partition : topic.partitions()) {
                // Only the controller reports on the partitions of other brokers.
                if (controls || partition.replicas().contains(cluster.self())) {
                    add(families, statuses, topic, partition, minInSync, totals);
                }
            }
        }
        add(families, image, totals, controls);
    }

    private void addBrokerGauges(Families families, MetadataImage image) {
        List<BrokerImage> alive = image.brokers().values().stream()
                .filter(broker -> cluster.leaders().isAlive(broker.id()))
                .toList();
        families.gauge("kafka_brokers", "Brokers that are online, as far as this one knows.", alive.size());
        for (BrokerImage broker : alive) {
            families.info(
                    "kafka_broker",
                    "A broker that is online, as far as this one knows.",
                    "id",
                    broker.id().toString(),
                    "address",
                    broker.host() + ":" + broker.port());
        }
    }

    private void add(
            Families families,
            PartitionStatuses statuses,
            TopicImage topic,
            PartitionImage partition,
            int minInSync,
            Totals totals) {
        PartitionStatus status = statuses.of(topic, partition);
        Leader leader = status.leader();
        Replica replica = replicas.find(new PartitionId(topic.name(), partition.partition(), topic.id()));
        Labels labels = Labels.of("topic", topic.name(), "partition", Integer.toString(partition.partition()));
        totals.partitions++;
        totals.leaderless += leader == null ? 1 : 0;
        if (replica != null) {
            totals.here++;
            totals.damaged += replica.damaged() ? 1 : 0;
            addReplicaGauges(families, replica, labels);
        }
        if (leader != null && leader.broker().equals(cluster.self())) {
            totals.led++;
            totals.underReplicated += status.isUnderReplicated(partition) ? 1 : 0;
            totals.underMinIsr += status.inSync().size() < minInSync ? 1 : 0;
            addLeaderGauges(families, leader, status, partition, labels);
            addMinIsrGauges(families, status.inSync().size(), minInSync, labels);
        }
    }

    private static void addReplicaGauges(Families families, Replica replica, Labels labels) {
        Replica.Snapshot snapshot = replica.snapshot();
        families.gauge("kafka_log_log_size", "Bytes of the log on this broker.", replica.sizeBytes(), labels);
        families.gauge("kafka_log_log_logstartoffset", "First offset.", snapshot.logStartOffset(), labels);
        families.gauge("kafka_log_log_logendoffset", "Next offset, committed or not.", snapshot.logEndOffset(), labels);
        families.gauge(
                "barnabas_partition_high_watermark",
                "High watermark: everything below this offset is committed.",
                snapshot.highWatermark(),
                labels);
        families.gauge("barnabas_partition_leader_epoch", "Leader epoch (Raft term).", snapshot.leaderEpoch(), labels);
        if (snapshot.leading()) {
            String partition = "kafka_topic_partition_";
            families.gauge(partition + "current_offset", "High watermark.", snapshot.latestOffset(), labels);
            families.gauge(partition + "oldest_offset", "First offset.", snapshot.earliestOffset(), labels);
        }
    }

    private static void addLeaderGauges(
            Families families, Leader leader, PartitionStatus status, PartitionImage partition, Labels labels) {
        int replicas = partition.replicas().size();
        int inSync = status.inSync().size();
        String topicPartition = "kafka_topic_partition_";
        families.gauge(
                topicPartition + "leader", "Id of the leader.", leader.broker().value(), labels);
        families.gauge(
                topicPartition + "leader_is_preferred",
                "1 if the leader is the preferred one.",
                partition.replicas().get(0).equals(leader.broker()) ? 1 : 0,
                labels);
        families.gauge(topicPartition + "replicas", "Replicas.", replicas, labels);
        families.gauge(topicPartition + "in_sync_replica", "Replicas in sync.", inSync, labels);
        families.gauge(
                topicPartition + "under_replicated_partition",
                "1 if a replica is not in sync.",
                status.isUnderReplicated(partition) ? 1 : 0,
                labels);
        families.gauge("kafka_cluster_partition_replicascount", "Replicas.", replicas, labels);
        families.gauge("kafka_cluster_partition_insyncreplicascount", "Replicas in sync.", inSync, labels);
        families.gauge(
                "kafka_cluster_partition_underreplicated",
                "1 if a replica is not in sync.",
                status.isUnderReplicated(partition) ? 1 : 0,
                labels);
    }

    private static void addMinIsrGauges(Families families, int inSync, int minInSync, Labels labels) {
        families.gauge(
                "kafka_cluster_partition_underminisr",
                "1 if fewer than min.insync.replicas are in sync, so that acks=all is refused.",
                inSync < minInSync ? 1 : 0,
                labels);
        families.gauge(
                "kafka_cluster_partition_atminisr",
                "1 if exactly min.insync.replicas are in sync.",
                inSync == minInSync ? 1 : 0,
                labels);
    }

    private void add(Families families, MetadataImage image, Totals totals, boolean controls) {
        families.gauge(REPLICA_MANAGER + "partitioncount", "Replicas on this broker.", totals.here);
        families.gauge(
                "barnabas_damaged_replicas",
                "Replicas on this broker with damaged data that has not been copied from another broker yet.",
                totals.damaged);
        families.gauge(REPLICA_MANAGER + "leadercount", "Partitions that this broker leads.", totals.led);
        families.gauge(
                REPLICA_MANAGER + "underreplicatedpartitions",
                "Partitions that this broker leads and that are under-replicated.",
                totals.underReplicated);
        families.gauge(
                REPLICA_MANAGER + "underminisrpartitioncount",
                "Partitions that this broker leads and that have fewer than min.insync.replicas in sync.",
                totals.underMinIsr);
        families.gauge(CONTROLLER + "activecontrollercount", "1 on the controller.", controls ? 1 : 0);
        families.gauge(
                CONTROLLER + "offlinepartitionscount",
                "Partitions without a leader; 0 on all brokers except the controller.",
                controls ? totals.leaderless : 0);
        if (controls) {
            families.gauge(CONTROLLER + "globalpartitioncount", "Partitions of the cluster.", totals.partitions);
            families.gauge(
                    CONTROLLER + "globaltopiccount",
                    "Topics of the cluster.",
                    image.topics().size());
        }
        families.counter(
                "kafka_controller_controllerstats_uncleanleaderelections",
                "Always 0: a replica that lacks committed records is never elected.",
                0);
        families.gauge("barnabas_serving", "1 while this broker serves its clients.", serving.getAsBoolean() ? 1 : 0);
    }
}
