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

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.PathMatchers;
import akka.http.javadsl.server.Route;
import barnabas.broker.mirror.MirrorBrokers;
import barnabas.broker.mirror.MirrorParts;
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
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.FiniteDuration;

/** Creates, describes, changes, promotes and deletes mirrors (rule Y23). A mirror creates any topic, so it needs the cluster's ACLs. */
public final class MirrorsApi implements Subject {
    /** Longer than all waits of an attempt. The server's own limit would hide what was found after the promotion. */
    public static final Duration PROMOTION_MAX = Duration.ofMinutes(2);

    private final MirrorParts parts;
    private final ControllerRequests controller;

    /** @param controller null until this broker has registered */
    public MirrorsApi(MirrorParts parts, Supplier<@Nullable ControllerApi> controller) {
        this.parts = parts;
        this.controller = new ControllerRequests(controller);
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> mirror = api("mirrors").slash(PathMatchers.segment());
        return List.of(
                get(api("mirrors"), requiresOnCluster(DESCRIBE, request -> respond(list()))),
                post(
                        api("mirrors"),
                        requiresOnCluster(
                                ALTER,
                                request -> new JsonPost(MirrorCreation.FIELDS)
                                        .route(request, body -> create(request, body)))),
                get(mirror, name -> requiresOnCluster(DESCRIBE, request -> respondLater(describe(name)))),
                delete(mirror, name -> requiresOnCluster(ALTER, request -> respondLater(remove(request, name)))),
                Endpoint.patch(
                        mirror,
                        name -> requiresOnCluster(
                                ALTER,
                                request -> new JsonPost(MirrorFields.NAMES)
                                        .route(request, body -> update(request, name, MirrorFields.parse(body))))),
                post(mirror.slash("promotion"), name -> requiresOnCluster(ALTER, request -> promote(request, name))));
    }

    private Route promote(HttpRequest request, String name) {
        FiniteDuration timeout = FiniteDuration.fromNanos(PROMOTION_MAX.toNanos());
        return Directives.withRequestTimeout(
                timeout,
                () -> new JsonPost(PromotionRequest.FIELDS)
                        .route(
                                request,
                                body -> new MirrorPromotion(parts, controller, find(name), PromotionRequest.parse(body))
                                        .promote(request)));
    }

    private MirrorViews.Mirrors list() {
        MetadataImage image = parts.cluster().image();
        return new MirrorViews.Mirrors(image.mirrors().values().stream()
                .sorted(Comparator.comparing(MirrorImage::name))
                .map(mirror -> MirrorDescription.summary(parts, mirror))
                .toList());
    }

    private CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        Refusal.requireLevel(parts.cluster().image().featureLevel(), FeatureLevel.MIRRORS);
        return new MirrorCreation(parts, controller).create(request, body);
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
        return new MirrorBrokers(parts)
                .reports(name)
                .thenApplyAsync(
                        reports -> new MirrorDescription(parts, mirror, reports).describe(reports), parts.blocking());
    }

    private CompletionStage<MirrorViews.DeletedMirror> remove(HttpRequest request, String name) {
        return change(controller, request, new MirrorChange.Delete(find(name).name()))
                .thenApply(done -> new MirrorViews.DeletedMirror(name));
    }

    private CompletionStage<HttpResponse> update(HttpRequest request, String name, MirrorFields fields) {
        MirrorChange update =
                new MirrorChange.Update(find(name).name(), fields.topics(), fields.exclude(), fields.throttle());
        return change(controller, request, update)
                .thenApply(done -> Json.ok(MirrorDescription.summary(parts, find(name))));
    }

    static CompletionStage<?> change(ControllerRequests controller, HttpRequest request, MirrorChange change) {
        return controller
                .ask(request, api -> api.changeMirrors(List.of(change), ControllerRequests.TIMEOUT))
                .thenAccept(ControllerRequests::requireDone);
    }
}
