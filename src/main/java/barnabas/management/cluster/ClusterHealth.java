package barnabas.management.cluster;

import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.balance.RecentUsage.Reports;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of the brokers and their partitions, as far as this broker knows. Each call checks every partition
 * of the cluster. Thread-safe.
 */
final class ClusterHealth {
    /**
     * How many under-replicated partitions are listed. The others are only counted. A partition without a leader is one
     * too.
     */
    static final int TROUBLED_MAX = 100;

    private static final Comparator<TopicImage> BY_NAME = Comparator.comparing(TopicImage::name);

    /** Counts of one broker's replicas. */
    private static final class Load {
        int leads;
        int replicas;
        int behind;
    }

    private final ClusterView cluster;
    private final Supplier<@Nullable String> waitsFor;

    ClusterHealth(ClusterView cluster, Supplier<@Nullable String> waitsFor) {
        this.cluster = cluster;
        this.waitsFor = waitsFor;
    }

    ClusterViews.Brokers brokers(Reports reports) {
        MetadataImage image = cluster.image();
        List<ClusterViews.Broker> brokers = image.brokers().values().stream()
                .map(broker -> new ClusterViews.Broker(
                        broker.id().value(),
                        broker.host(),
                        broker.port(),
                        broker.rack(),
                        cluster.leaders().isAlive(broker.id()),
                        ClusterViews.Disk.of(reports.disk(broker.id()))))
                .sorted(Comparator.comparingInt(ClusterViews.Broker::id))
                .toList();
        return new ClusterViews.Brokers(image.clusterId(), controller(), brokers, reports.silent());
    }

    ClusterViews.Cluster cluster() {
        MetadataImage image = cluster.image();
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        Map<BrokerId, Load> loads = new TreeMap<>();
        image.brokers().keySet().forEach(id -> loads.put(id, new Load()));
        List<ClusterViews.Troubled> troubled = new ArrayList<>();
        int partitions = 0;
        int underReplicated = 0;
        int leaderless = 0;
        for (TopicImage topic : image.topics().values().stream().sorted(BY_NAME).toList()) {
            for (PartitionImage partition : topic.partitions()) {
                PartitionStatus status = statuses.of(topic, partition);
                addToLoads(loads, partition, status);
                boolean missing = status.isUnderReplicated(partition);
                partitions++;
                underReplicated += missing ? 1 : 0;
                leaderless += status.leader() == null ? 1 : 0;
                if (missing && troubled.size() < TROUBLED_MAX) {
                    troubled.add(troubled(topic, partition, status));
                }
            }
        }
        return new ClusterViews.Cluster(
                image.clusterId(),
                controller(),
                cluster.self().value(),
                image.topics().size(),
                partitions,
                underReplicated,
                leaderless,
                image.brokers().values().stream()
                        .sorted(Comparator.comparing(BrokerImage::id))
                        .map(broker -> brokerState(broker, loads.getOrDefault(broker.id(), new Load())))
                        .toList(),
                troubled,
                waitsFor.get());
    }

    private static void addToLoads(Map<BrokerId, Load> loads, PartitionImage partition, PartitionStatus status) {
        Leader leader = status.leader();
        for (BrokerId replica : partition.replicas()) {
            Load load = loads.computeIfAbsent(replica, id -> new Load());
            load.replicas++;
            load.behind += status.inSync().contains(replica) ? 0 : 1;
            load.leads += leader != null && leader.broker().equals(replica) ? 1 : 0;
        }
    }

    private static ClusterViews.Troubled troubled(TopicImage topic, PartitionImage partition, PartitionStatus status) {
        return new ClusterViews.Troubled(
                topic.name(),
                partition.partition(),
                leader(status),
                BrokerId.numbers(partition.replicas()),
                BrokerId.numbers(status.lastInSync()),
                BrokerId.numbers(status.offline()));
    }

    /**
     * A broker and the first {@code limit} of its replicas behind {@code after}, in order of topic and partition.
     * {@code after} has the form {@code orders-3}. Null if the broker does not exist.
     */
    ClusterViews.@Nullable BrokerDetail broker(BrokerId id, int limit, String after, Reports reports) {
        MetadataImage image = cluster.image();
        BrokerImage broker = image.brokers().get(id);
        if (broker == null) {
            return null;
        }
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        Cursor from = Cursor.parse(after);
        Map<BrokerId, Load> loads = new TreeMap<>();
        List<ClusterViews.Hosted> hosted = new ArrayList<>();
        for (TopicImage topic : image.topics().values().stream().sorted(BY_NAME).toList()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.replicas().contains(id)) {
                    PartitionStatus status = statuses.of(topic, partition);
                    addToLoads(loads, partition, status);
                    if (from.isBefore(topic.name(), partition.partition()) && hosted.size() <= limit) {
                        hosted.add(hosted(topic, partition, status, id));
                    }
                }
            }
        }
        boolean more = hosted.size() > limit;
        List<ClusterViews.Hosted> page = more ? List.copyOf(hosted.subList(0, limit)) : hosted;
        ClusterViews.Hosted last = more ? page.get(limit - 1) : null;
        Map<String, String> listeners = new TreeMap<>();
        broker.listeners().forEach((name, place) -> listeners.put(name, place.host() + ":" + place.port()));
        listeners.remove(BrokerImage.INTER_BROKER_LISTENER);
        Integer controller = controller();
        return new ClusterViews.BrokerDetail(
                brokerState(broker, loads.getOrDefault(id, new Load())),
                controller != null && controller == id.value(),
                listeners,
                page,
                last == null ? null : last.topic() + "-" + last.partition(),
                ClusterViews.Disk.of(reports.disk(id)),
                reports.silent());
    }

    /** The last partition of the previous page. */
    private record Cursor(String topic, int partition) {
        static Cursor parse(String text) {
            int dash = text.lastIndexOf('-');
            return dash > 0 && text.substring(dash + 1).matches("\\d{1,9}")
                    ? new Cursor(text.substring(0, dash), Integer.parseInt(text.substring(dash + 1)))
                    : new Cursor("", -1);
        }

        boolean isBefore(String otherTopic, int otherPartition) {
            int order = otherTopic.compareTo(topic);
            return order > 0 || (order == 0 && otherPartition > partition);
        }
    }

    private static ClusterViews.Hosted hosted(
            TopicImage topic, PartitionImage partition, PartitionStatus status, BrokerId id) {
        Leader leader = status.leader();
        String role;
        if (leader != null && leader.broker().equals(id)) {
            role = "leader";
        } else if (status.offline().contains(id)) {
            role = "offline";
        } else {
            role = status.inSync().contains(id) ? "in-sync" : "behind";
        }
        return new ClusterViews.Hosted(topic.name(), partition.partition(), role, leader(status));
    }

    private ClusterViews.BrokerState brokerState(BrokerImage broker, Load load) {
        return new ClusterViews.BrokerState(
                broker.id().value(),
                broker.host(),
                broker.port(),
                broker.rack(),
                cluster.leaders().isAlive(broker.id()),
                load.leads,
                load.replicas,
                load.behind);
    }

    private @Nullable Integer controller() {
        BrokerId controller = cluster.controller();
        return controller == null ? null : controller.value();
    }

    private static @Nullable Integer leader(PartitionStatus status) {
        Leader leader = status.leader();
        return leader == null ? null : leader.broker().value();
    }
}
