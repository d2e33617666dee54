package barnabas.management.topics;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static barnabas.management.http.Endpoint.PARTITION_PATH;
import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.delete;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.checksEachResource;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Transfers;
import barnabas.controller.ControllerApi;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code /api/topics}: lists, describes, creates and deletes topics, and moves the leaders and replicas of partitions. */
public final class TopicsApi implements Subject {

    private final TopicsReader reader;
    private final TopicChanges changes;
    private final LeaderRoute leader;

    /** @param controller sends requests to the controller; null until this broker has registered */
    public TopicsApi(
            ClusterView cluster,
            ReplicaDirectory replicas,
            Supplier<@Nullable ControllerApi> controller,
            Transfers transfers) {
        this.reader = new TopicsReader(cluster, replicas);
        this.changes = new TopicChanges(cluster.metadata(), controller);
        this.leader = new LeaderRoute(cluster.metadata(), transfers);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("topics"), checksEachResource(this::list)),
                post(api("topics"), checksEachResource(changes::create)),
                get(TOPIC_PATH, name -> requires(DESCRIBE, TOPIC, name, request -> describe(request, name))),
                delete(
                        TOPIC_PATH,
                        name -> requires(DELETE, TOPIC, name, request -> completeWithFuture(changes.delete(name)))),
                post(
                        PARTITION_PATH.slash("leader"),
                        (topic, partition) ->
                                requiresOnCluster(ALTER, request -> leader.transfer(request, topic, partition))),
                post(
                        PARTITION_PATH.slash("replicas"),
                        (topic, partition) ->
                                requiresOnCluster(ALTER, request -> changes.move(request, topic, partition))));
    }

    private Route list(HttpRequest request) {
        Map<String, String> parameters = Parameters.of(request);
        String part = parameters.getOrDefault("contains", "");
        Visitor visitor = Visitor.of(request);
        return respond(reader.topics(
                RequestLimits.pageSize(parameters),
                parameters.getOrDefault("after", ""),
                name -> name.contains(part) && visitor.mayDescribe(TOPIC, name)));
    }

    private Route describe(HttpRequest request, String name) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        TopicViews.Topic topic =
                reader.topic(name, limit, (int) Parameters.number(parameters, "after", 0, Integer.MAX_VALUE, -1));
        if (topic == null) {
            throw new Refusal(StatusCodes.NOT_FOUND, "There is no topic '" + name + "'.");
        }
        return respond(
                Visitor.of(request).permissions().mayKnowOf(DESCRIBE_CONFIGS, TOPIC, name)
                        ? topic
                        : topic.withoutConfigs());
    }
}
