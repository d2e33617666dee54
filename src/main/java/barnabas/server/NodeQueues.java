package barnabas.server;

import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.queue.ClusterShareLeaders;
import barnabas.broker.queue.ClusterShareStore;
import barnabas.broker.queue.QueueConfigs;
import barnabas.broker.queue.Queues;
import barnabas.broker.queue.RedeliveryCleanup;
import barnabas.broker.queue.ShareLeaders;
import barnabas.broker.queue.ShareRequests;
import barnabas.broker.queue.ShareStore;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicIdPartition;
import barnabas.replication.ReplicationLinks;
import barnabas.server.config.NodeConfig;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;

/** The share partitions that a broker leads, and what connects them with coordinators and other brokers. */
final class NodeQueues {
    private final MetadataCache cache;
    private final QueueConfigs configs;
    private final ShareStore store;
    private final Queues queues;
    private final ShareLeaders shareLeaders;

    NodeQueues(
            NodeConfig config,
            Map<String, String> brokerKeys,
            MetadataCache cache,
            Leaders leaders,
            ReplicationLinks links,
            GroupCoordinators groups) {
        this.cache = cache;
        this.configs = new QueueConfigs(brokerKeys, config.groups().shareMemoryBytes());
        ShareRequests requests = new ShareRequests(config.brokerId(), cache, links);
        this.store = new ClusterShareStore(requests, cache, leaders, groups::openShare, groups::saveShare);
        this.queues = new Queues();
        this.shareLeaders = new ClusterShareLeaders(requests, cache, leaders, queues);
        groups.afterShareResets(shareLeaders::drop, new RedeliveryCleanup(requests, cache, leaders, groups)::onDeleted);
        links.addLeaderListener(this::onLeaderAnnounced);
    }

    /** The share partitions of this broker. */
    Queues queues() {
        return queues;
    }

    /** The share partitions of all brokers. */
    ShareLeaders leaders() {
        return shareLeaders;
    }

    QueueConfigs configs() {
        return configs;
    }

    ShareStore store() {
        return store;
    }

    /** A failed save need not wait for its next attempt if there is a new coordinator (rule Q18). */
    private void onLeaderAnnounced(TopicIdPartition partition) {
        TopicImage topic = cache.image().topic(partition.topicId());
        if (topic != null && topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            queues.coordinatorFound();
        }
    }
}
