package barnabas.management.emptying;

import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requires;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.RecordDeletion;
import barnabas.events.Events;
import barnabas.management.emptying.EmptyingViews.DeletedOffsets;
import barnabas.management.groups.GroupResponders;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.metadata.TopicImage;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicPartition;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.Errors;

/** {@code POST /api/topics/TOPIC/empty} deletes records as DeleteRecords does, whichever brokers lead the partitions. */
public final class EmptyingApi implements Subject {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    private final ClusterView cluster;
    private final RecordDeletion deletion;
    private final Events auditLog;
    private final GroupResponders offsets;
    private final BrokerService<EmptyingResponder.Command> service;

    public EmptyingApi(ClusterView cluster, RecordDeletion deletion, Events auditLog) {
        this.cluster = cluster;
        this.deletion = deletion;
        this.auditLog = auditLog;
        this.offsets = new GroupResponders(cluster);
        this.service =
                new BrokerService<>(cluster, EmptyingResponder.NAME, FeatureLevel.LAG_LISTS_AND_EMPTYING, ANSWER_MAX);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(EmptyingResponder.NAME, EmptyingResponder.create(deletion, auditLog));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(post(
                TOPIC_PATH.slash("empty"),
                topic -> requires(
                        DELETE,
                        TOPIC,
                        topic,
                        request -> new JsonPost(EmptyingRequest.FIELDS)
                                .route(request, body -> empty(request, topic, EmptyingRequest.parse(body))))));
    }

    private CompletionStage<HttpResponse> empty(HttpRequest request, String name, EmptyingRequest asked) {
        TopicImage topic = topicThatCanBeEmptied(name);
        List<TopicPartition> partitions = asked.partitions(topic);
        return offsets.extents(partitions, null)
                .thenApply(extents -> asked.plan(partitions, extents))
                .thenCompose(
                        plan -> asked.dryRun() ? CompletableFuture.completedFuture(plan) : delete(request, topic, plan))
                .thenApply(plan ->
                        Json.ok(new EmptyingViews.Emptied(name, topic.id().toString(), asked.dryRun(), plan)));
    }

    private TopicImage topicThatCanBeEmptied(String name) {
        TopicImage topic = cluster.image().topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        ControllerRequests.requireDone(topic.validateNotMirrored());
        Errors refusal = deletion.refusal(topic);
        if (refusal != Errors.NONE) {
            throw Refusal.badRequest(RecordDeletion.explain(name, refusal));
        }
        Refusal.requireLevel(cluster.image().featureLevel(), FeatureLevel.LAG_LISTS_AND_EMPTYING);
        return topic;
    }

    private CompletionStage<List<DeletedOffsets>> delete(
            HttpRequest request, TopicImage topic, List<DeletedOffsets> plan) {
        Map<Integer, Errors> outcomes = new ConcurrentHashMap<>();
        return GroupResponders.askLeaders(
                        plan,
                        each -> cluster.leaders().leader(topic, each.partition()),
                        (leader, asked) -> service.<EmptyingResponder.Deleted>ask(
                                        leader,
                                        replyTo -> new EmptyingResponder.Delete(
                                                topic.name(),
                                                topic.id().toString(),
                                                List.copyOf(asked),
                                                Visitor.requester(request),
                                                Visitor.name(request),
                                                replyTo))
                                .thenAccept(deleted -> {
                                    for (int i = 0; i < asked.size(); i++) {
                                        outcomes.put(
                                                asked.get(i).partition(),
                                                deleted.errors().get(i));
                                    }
                                }))
                .thenApply(answered -> requireAll(topic, plan, outcomes));
    }

    private static List<DeletedOffsets> requireAll(
            TopicImage topic, List<DeletedOffsets> plan, Map<Integer, Errors> outcomes) {
        for (DeletedOffsets each : plan) {
            Errors error = outcomes.getOrDefault(each.partition(), Errors.REQUEST_TIMED_OUT);
            if (error != Errors.NONE) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The leader of '" + topic.name() + "-" + each.partition() + "' has not confirmed the deletion ("
                                + error + "). " + Collections.frequency(outcomes.values(), Errors.NONE) + " of "
                                + plan.size() + " partitions are done. Try again.");
            }
        }
        return plan;
    }
}
