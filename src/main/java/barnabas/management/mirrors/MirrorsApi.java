package barnabas.management.mirrors;

import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.delete;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.PathMatchers;
import barnabas.broker.BrokerService;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.RunningMirrors;
import barnabas.controller.ControllerApi;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.model.FeatureLevel;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates, describes, promotes and deletes mirrors (rule Y23). A mirror creates any topic, so it needs the cluster's ACLs. */
public final class MirrorsApi implements Subject {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    private final MirrorParts parts;
    private final MirrorResponder responder;
    private final BrokerService<MirrorResponder.Command> brokers;
    private final ControllerRequests controller;

    /** @param controller null until this broker has registered */
    public MirrorsApi(MirrorParts parts, RunningMirrors running, Supplier<@Nullable ControllerApi> controller) {
        this.parts = parts;
        this.responder = new MirrorResponder(parts, running);
        this.brokers = new BrokerService<>(parts.cluster(), MirrorResponder.NAME, FeatureLevel.MIRRORS, ANSWER_MAX);
        this.controller = new ControllerRequests(controller);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(MirrorResponder.NAME, responder.behavior());
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> mirror = api("mirrors").slash(PathMatchers.segment());
        return List.of(
                get(api("mirrors"), requiresOnCluster(DESCRIBE, request -> respond(list()))),
                post(api("mirrors"), requiresOnCluster(ALTER, request -> new JsonPost(MirrorCreation.FIELDS)
                        .route(request, body -> create(request, body)))),
                get(mirror, name -> requiresOnCluster(DESCRIBE, request -> respondLater(describe(name)))),
                delete(mirror, name -> requiresOnCluster(ALTER, request -> respondLater(remove(request, name)))),
                post(
                        mirror.slash("promotion"),
                        name -> requiresOnCluster(ALTER, request -> new JsonPost("topics", "force")
                                .route(request, body -> promote(request, name, body)))));
    }

    private MirrorViews.Mirrors list() {
        MetadataImage image = parts.cluster().image();
        return new MirrorViews.Mirrors(image.mirrors().values().stream()
                .sorted(Comparator.comparing(MirrorImage::name))
                .map(mirror -> MirrorDescription.summary(image, mirror))
                .toList());
    }

    private CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        Refusal.requireLevel(parts.cluster().image().featureLevel(), FeatureLevel.MIRRORS);
        return new MirrorCreation(parts, brokers, controller).create(request, body);
    }

    private MirrorImage find(String name) {
        MirrorImage mirror = parts.cluster().image().mirrors().get(name);
        if (mirror == null) {
            throw new Refusal(StatusCodes.NOT_FOUND, "There is no mirror '" + name + "'.");
        }
        return mirror;
    }

    private CompletionStage<MirrorViews.Mirror> describe(String name) {
        MirrorImage mirror = find(name);
        return brokers.<MirrorResponder.Report>askAll(
                        parts.cluster().registered(), replyTo -> new MirrorResponder.Describe(name, replyTo))
                .thenApplyAsync(
                        reports -> MirrorDescription.of(parts.cluster().image(), mirror, reports), parts.blocking());
    }

    private CompletionStage<MirrorViews.DeletedMirror> remove(HttpRequest request, String name) {
        return change(controller, request, new MirrorChange.Delete(find(name).name()))
                .thenApply(done -> new MirrorViews.DeletedMirror(name));
    }

    /** Rule Y20. The response does not wait for the promotion batches. */
    private CompletionStage<HttpResponse> promote(HttpRequest request, String name, JsonNode body) {
        // A misspelt field must not promote all topics, because a promotion is final.
        if (body.properties().stream()
                        .anyMatch(field -> !Set.of("topics", "force").contains(field.getKey()))
                || request.getUri().rawQueryString().isPresent()) {
            throw Refusal.badRequest("A promotion has only the fields 'topics' and 'force', in its body.");
        }
        Set<String> topics = topics(body.path("topics"));
        if (!body.path("force").booleanValue()) {
            throw Refusal.badField(
                    "force",
                    "A promotion does not wait for the source, so it needs --force. Stop the source's producers, and"
                            + " wait until the lag is 0.");
        }
        return describe(name)
                .thenCompose(before -> change(controller, request, new MirrorChange.Promote(name, List.copyOf(topics)))
                        .thenApply(done -> Json.ok(new MirrorViews.Promotion(
                                name,
                                before.partitions().stream()
                                        .filter(partition -> topics.isEmpty() || topics.contains(partition.topic()))
                                        .toList()))));
    }

    private static Set<String> topics(JsonNode names) {
        if (!names.isMissingNode() && !(names.isArray() && names.valueStream().allMatch(JsonNode::isTextual))) {
            throw Refusal.badField("topics", "'topics' must be a list of names. Without it, all topics are promoted.");
        }
        return names.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    static CompletionStage<?> change(ControllerRequests controller, HttpRequest request, MirrorChange change) {
        return controller
                .ask(request, api -> api.changeMirrors(List.of(change), ControllerRequests.TIMEOUT))
                .thenAccept(ControllerRequests::requireDone);
    }
}
