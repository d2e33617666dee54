package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.queue.ClusterShareLeaders;
import barnabas.broker.queue.ClusterShareStore;
import barnabas.broker.queue.DeadLetterTopics;
import barnabas.broker.queue.DeadLetterWriter;
import barnabas.broker.queue.DeadLetters;
import barnabas.broker.queue.QueueConfigs;
import barnabas.broker.queue.QueueContext;
import barnabas.broker.queue.Queues;
import barnabas.broker.queue.RedeliveryCleanup;
import barnabas.broker.queue.ShareLeaders;
import barnabas.broker.queue.ShareRequests;
import barnabas.broker.queue.ShareStore;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.management.messages.TopicRecords;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.model.TopicIdPartition;
import barnabas.replication.ReplicationLinks;
import barnabas.server.config.NodeConfig;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The share partitions that a broker leads, and what connects them with coordinators and other brokers. */
final class NodeQueues {
    private final MetadataCache cache;

    private final Queues queues;
    private final ShareLeaders shareLeaders;

    NodeQueues(
            ActorSystem<?> system,
            NodeConfig config,
            ClusterView cluster,
            ReplicaDirectory replicas,
            ReplicationLinks links,
            GroupCoordinators groups,
            Supplier<@Nullable ControllerApi> controller,
            Executor coldReads,
            WallClock clock,
            Events events,
            Meters meters) {
        Map<String, String> brokerKeys = BrokerKeys.of(config);
        Leaders leaders = cluster.leaders();
        this.cache = cluster.metadata();
        QueueConfigs configs = new QueueConfigs(brokerKeys, config.groups().shareMemoryBytes());
        ShareRequests requests = new ShareRequests(config.brokerId(), cache, links);
        ShareStore store = new ClusterShareStore(requests, cache, leaders, groups::openShare, groups::saveShare);
        DeadLetters deadLetters = new DeadLetterWriter(
                new DeadLetterTopics(config.brokerId(), brokerKeys, cache, leaders, controller),
                replicas::find,
                new TopicRecords(cluster)::append,
                coldReads,
                clock,
                events);
        this.queues = new Queues(
                system,
                new QueueContext(cache, replicas::find, configs, store, deadLetters, clock, coldReads, events, meters));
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

    /** A failed save need not wait for its next attempt if there is a new coordinator (rule Q18). */
    private void onLeaderAnnounced(TopicIdPartition partition) {
        TopicImage topic = cache.image().topic(partition.topicId());
        if (topic != null && topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            queues.coordinatorFound();
        }
    }
}
