package barnabas.management.tiering;

import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.server.Route;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.management.tiering.TieringViews.TieredPartition;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TieringConfigs;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.tier.StoreHealth;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code GET /api/tiering} describes each broker's store, and {@code /api/topics/TOPIC/tiering} a topic in it. */
public final class TieringApi implements Subject {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private final ClusterView cluster;
    private final BrokerService<TieringResponder.Command> brokers;
    private final TieringResponder responder;

    public TieringApi(ClusterView cluster, ReplicaDirectory replicas, Supplier<StoreHealth> store, Executor blocking) {
        this.cluster = cluster;
        this.brokers = new BrokerService<>(cluster, TieringResponder.NAME, FeatureLevel.TIERING, ANSWER_MAX);
        this.responder = new TieringResponder(cluster.self(), replicas, store, blocking);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(TieringResponder.NAME, responder.behavior());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("tiering"), requiresOnCluster(DESCRIBE, request -> stores())),
                get(
                        TOPIC_PATH.slash("tiering"),
                        name -> requires(DESCRIBE, TOPIC, name, request -> topic(request, name))));
    }

    private Route stores() {
        return respondLater(brokers.askAll(cluster.registered(), TieringResponder.DescribeStore::new)
                .thenApply(answers -> new TieringViews.Tiering(
                        answers.received().values().stream()
                                .map(TieringResponder.StoreReport::broker)
                                .toList(),
                        BrokerId.numbers(answers.silent()))));
    }

    private Route topic(HttpRequest request, String name) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        int after = (int) Parameters.number(parameters, "after", 0, Integer.MAX_VALUE, -1);
        MetadataImage image = cluster.image();
        TopicImage topic = image.topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        if (!TieringConfigs.isTiered(image, topic)) {
            return respond(new TieringViews.TieredTopic(false, List.of(), null, List.of()));
        }
        int last = (int) Math.min((long) after + limit, topic.partitions().size() - 1L);
        Integer next = last < topic.partitions().size() - 1 ? (Integer) last : null;
        Set<BrokerId> hosts = topic.partitions().stream()
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.toSet());
        return respondLater(brokers.<TieringResponder.TopicReport>askAll(
                        hosts, replyTo -> new TieringResponder.DescribeTopic(name, after, last, replyTo))
                .thenApply(answers -> new TieringViews.TieredTopic(
                        true, merged(answers.received().values()), next, BrokerId.numbers(answers.silent()))));
    }

    /** Around an election, two brokers can report the same partition. */
    private static List<TieredPartition> merged(Collection<TieringResponder.TopicReport> reports) {
        SortedMap<Integer, TieredPartition> partitions = new TreeMap<>();
        reports.forEach(report -> report.partitions().forEach(each -> partitions.put(each.partition(), each)));
        return List.copyOf(partitions.values());
    }
}
