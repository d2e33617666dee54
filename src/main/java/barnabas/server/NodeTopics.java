package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.ClusterView;
import barnabas.broker.ProduceGate;
import barnabas.broker.RecordDeletion;
import barnabas.broker.Scrubber;
import barnabas.broker.balance.RecentUsage;
import barnabas.controller.ControllerApi;
import barnabas.management.configs.ConfigsApi;
import barnabas.management.emptying.EmptyingApi;
import barnabas.management.http.Subject;
import barnabas.management.messages.MessagesApi;
import barnabas.management.schemas.RecordConversions;
import barnabas.management.topics.TopicsApi;
import java.util.List;
import java.util.Map;

/** What a broker offers for topics besides the Kafka protocol: their routes, and the scrubbing of their logs. */
record NodeTopics(BrokerCore core, NodeBalancing balancing, NodeSchemas schemas, ProduceGate gate)
        implements Capability {
    @Override
    public List<Subject> subjects() {
        ClusterView cluster = core.cluster();
        NodeMetadata metadata = core.metadata();
        RecentUsage usage = balancing.recentUsage();
        Map<String, String> brokerKeys = BrokerKeys.of(core.config());
        return List.of(
                new TopicsApi(
                        cluster,
                        core.replicas(),
                        usage,
                        metadata::controller,
                        balancing.transfers(),
                        metadata.auditLog()),
                new ConfigsApi(cluster, brokerKeys, metadata.topicDefaults(), usage, metadata::controller),
                new MessagesApi(
                        cluster,
                        core.replicas(),
                        gate,
                        core.meters(),
                        new RecordConversions(schemas.registry()),
                        core.system(),
                        core.blocking()),
                new EmptyingApi(
                        cluster,
                        new RecordDeletion(cluster.self(), core.cache(), core.replicas(), brokerKeys),
                        metadata.auditLog()));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        Scrubber scrubber =
                Scrubber.start(core.config().log().scrubber(), core.replicas()::all, core.meters()::scrubbed);
        core.system().getWhenTerminated().thenRun(scrubber::close);
    }
}
