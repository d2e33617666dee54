package barnabas.management.topics;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.onSuccess;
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
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.RecentUsage;
import barnabas.broker.balance.Transfers;
import barnabas.controller.ControllerApi;
import barnabas.events.Events;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Endpoint;
import barnabas.management.http.ListOrder;
import barnabas.management.http.NameSearch;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.management.topics.TopicViews.TopicStanding;
import barnabas.management.topics.TopicViews.TopicUsage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.InternalTopicNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** {@code /api/topics}: lists, describes, creates and deletes topics, and moves the leaders and replicas of partitions. */
public final class TopicsApi implements Subject {
    private static final Map<String, Comparator<TopicStanding>> COLUMNS = Map.of(
            "name", Comparator.comparing(TopicStanding::name),
            "partitions", Comparator.comparingInt(TopicStanding::partitions),
            "replicationFactor", Comparator.comparingInt(TopicStanding::replicationFactor),
            "records", byUsage(TopicUsage::records),
            "sizeBytes", byUsage(TopicUsage::sizeBytes),
            "bytesInPerSecond", byUsage(TopicUsage::bytesInPerSecond),
            "bytesOutPerSecond", byUsage(TopicUsage::bytesOutPerSecond));

    private final TopicsReader reader;
    private final MetadataCache metadata;
    private final RecentUsage usage;
    private final TopicChanges changes;
    private final LeaderRoute leader;

    /** @param controller sends requests to the controller; null until this broker has registered */
    public TopicsApi(
            ClusterView cluster,
            ReplicaDirectory replicas,
            RecentUsage usage,
            Supplier<@Nullable ControllerApi> controller,
            Transfers transfers,
            Events auditLog) {
        this.reader = new TopicsReader(cluster, replicas);
        this.metadata = cluster.metadata();
        this.usage = usage;
        this.changes = new TopicChanges(cluster.metadata(), new ControllerRequests(controller));
        this.leader = new LeaderRoute(cluster.metadata(), transfers, auditLog);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("topics"), checksEachResource(this::list)),
                post(api("topics"), checksEachResource(changes::create)),
                get(TOPIC_PATH, name -> requires(DESCRIBE, TOPIC, name, request -> describe(request, name))),
                delete(
                        TOPIC_PATH,
                        name -> requires(
                                DELETE, TOPIC, name, request -> completeWithFuture(changes.delete(request, name)))),
                post(
                        TOPIC_PATH.slash("partitions"),
                        name -> requires(ALTER, TOPIC, name, request -> changes.addPartitions(request, name))),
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
        boolean hidesInternal = Parameters.isTrue(parameters, "hideInternal");
        Visitor visitor = Visitor.of(request);
        Predicate<String> wanted = NameSearch.of(parameters)
                .and(name ->
                        !(hidesInternal && InternalTopicNames.isInternal(name)) && visitor.mayDescribe(TOPIC, name));
        Optional<ListOrder<TopicStanding>> order = ListOrder.of(parameters, COLUMNS);
        TopicsReader.Page page = order.isPresent()
                ? reader.all(wanted)
                : reader.page(RequestLimits.pageSize(parameters), parameters.getOrDefault("after", ""), wanted);
        return onSuccess(usage.of(TopicsReader.brokers(page.topics())), reports -> {
            TopicViews.Topics topics = reader.topics(page, reports);
            return respond(order.map(by -> by.page(topics.topics(), false, parameters))
                    .map(sorted -> new TopicViews.Topics(sorted.items(), sorted.next(), topics.silent()))
                    .orElse(topics));
        });
    }

    private static Comparator<TopicStanding> byUsage(ToLongFunction<TopicUsage> figure) {
        return ListOrder.byNumber(topic -> topic.usage() == null ? null : figure.applyAsLong(topic.usage()));
    }

    private Route describe(HttpRequest request, String name) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        int after = (int) Parameters.number(parameters, "after", 0, Integer.MAX_VALUE, -1);
        MetadataImage image = metadata.image();
        TopicImage topic = image.topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        boolean showsConfigs = Visitor.of(request).permissions().mayKnowOf(DESCRIBE_CONFIGS, TOPIC, name);
        return onSuccess(usage.of(TopicsReader.brokers(List.of(topic))), reports -> {
            TopicViews.Topic view = reader.topic(image, topic, limit, after, reports);
            return respond(showsConfigs ? view : view.withoutConfigs());
        });
    }
}
