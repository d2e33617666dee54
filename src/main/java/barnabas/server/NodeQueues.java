package barnabas.server;

import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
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
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.AuditLog;
import barnabas.management.deadletters.DeadLettersApi;
import barnabas.management.groups.GroupsApi;
import barnabas.management.http.Subject;
import barnabas.management.messages.TopicRecords;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicIdPartition;
import barnabas.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.internals.Topic;

/** The share partitions that a broker leads, and what connects them with coordinators and other brokers. */
final class NodeQueues implements Capability {
    private final BrokerCore core;
    private final GroupCoordinators groups;

    private final Queues queues;
    private final ShareLeaders shareLeaders;

    NodeQueues(BrokerCore core, GroupCoordinators groups, Executor coldReads) {
        this.core = core;
        this.groups = groups;
        NodeConfig config = core.config();
        Map<String, String> brokerKeys = BrokerKeys.of(config);
        Leaders leaders = core.cluster().leaders();
        MetadataCache cache = core.cache();
        QueueConfigs configs = new QueueConfigs(brokerKeys, config.groups().shareMemoryBytes());
        ShareRequests requests = new ShareRequests(config.brokerId(), cache, core.links());
        ShareStore store = new ClusterShareStore(requests, cache, leaders, groups::openShare, groups::saveShare);
        DeadLetters deadLetters = new DeadLetterWriter(
                new DeadLetterTopics(config.brokerId(), brokerKeys, cache, leaders, core.metadata()::controller),
                core.replicas()::find,
                new TopicRecords(core.cluster())::append,
                coldReads,
                core.clock(),
                core.events());
        this.queues = new Queues(
                core.system(),
                new QueueContext(
                        cache,
                        core.replicas()::find,
                        configs,
                        store,
                        deadLetters,
                        core.clock(),
                        coldReads,
                        core.events(),
                        core.meters()));
        this.shareLeaders = new ClusterShareLeaders(requests, cache, leaders, queues);
        groups.afterShareResets(shareLeaders::drop, new RedeliveryCleanup(requests, cache, leaders, groups)::onDeleted);
        core.links().addLeaderListener(this::onLeaderAnnounced);
    }

    /** The routes for groups are here, because they also show share groups. */
    @Override
    public List<Subject> subjects() {
        AuditLog auditLog = core.metadata().auditLog();
        return List.of(
                new GroupsApi(core.cluster(), groups, core.replicas(), shareLeaders, auditLog, core.blocking()),
                new DeadLettersApi(core.cluster(), shareLeaders, auditLog, core.blocking()));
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
        TopicImage topic = core.cluster().image().topic(partition.topicId());
        if (topic != null && topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            queues.coordinatorFound();
        }
    }
}
