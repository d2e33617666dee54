package barnabas.management.schemas;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.PathMatchers;
import akka.stream.javadsl.Sink;
import barnabas.broker.ClusterView;
import barnabas.broker.schema.RegistryApi;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Guarded;
import barnabas.management.http.Json;
import barnabas.management.http.Parameters;
import barnabas.management.http.PathNames;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaRequest.GetSettings;
import barnabas.schema.SchemaRequest.GetVersion;
import barnabas.schema.SchemaRequest.ListByPrefix;
import barnabas.schema.SchemaRequest.ListOfSubject;
import barnabas.schema.SchemaResponse.FoundSettings;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.Version;
import barnabas.schema.VersionKey;
import barnabas.schema.Visibility;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** {@code /api/schemas} shows the subjects of the registry to operators. It works also on a broker without the registry's port. */
public record SchemasApi(RegistryApi registry, ClusterView cluster, ActorSystem<?> system) implements Subject {
    private static final int VERSIONS_MAX = 1000;

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> one = Endpoint.api("schemas").slash(PathNames.name());
        return List.of(
                Endpoint.get(Endpoint.api("schemas"), Guarded.checksEachResource(request -> respond(list(request)))),
                Endpoint.get(one, subject -> guarded(subject, () -> describe(subject))),
                Endpoint.get(
                        one.slash("versions").slash(PathMatchers.integerSegment()),
                        (subject, number) -> guarded(subject, () -> version(new VersionKey(subject, number)))));
    }

    private static Guarded guarded(String subject, Supplier<CompletionStage<?>> view) {
        return Guarded.requires(
                AclOperation.DESCRIBE,
                ResourceType.TOPIC,
                SubjectAcls.topicOf(subject),
                request -> respond(view.get()));
    }

    private static akka.http.javadsl.server.Route respond(CompletionStage<?> view) {
        return Json.respondLater(view.exceptionallyCompose(failure -> CompletableFuture.failedStage(
                failure.getCause() instanceof SchemaRefusal refusal
                        ? new Refusal(StatusCodes.get(refusal.error().status()), String.valueOf(refusal.getMessage()))
                        : failure)));
    }

    private CompletionStage<SchemaViews.Subjects> list(HttpRequest request) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        String after = parameters.getOrDefault("after", "");
        String part = parameters.getOrDefault("contains", "");
        SubjectAcls acls = new SubjectAcls(request);
        return new VersionLists(registry)
                .read(key -> new ListByPrefix("", Visibility.LIVE, true, key))
                .thenCompose(latest -> latest.filter(
                                version -> version.subject().compareTo(after) > 0
                                        && version.subject().contains(part)
                                        && acls.maySee(version.subject()))
                        .take(limit + 1L)
                        .map(version -> new SchemaViews.SubjectSummary(
                                version.subject(), version.number(), version.id(), topicOf(version.subject())))
                        .runWith(Sink.seq(), system))
                .thenApply(found -> found.size() <= limit
                        ? new SchemaViews.Subjects(found, null)
                        : new SchemaViews.Subjects(
                                found.subList(0, limit), found.get(limit - 1).name()));
    }

    private @Nullable String topicOf(String subject) {
        String topic = SubjectAcls.topicOf(subject);
        return topic.equals(subject) || cluster.image().topic(topic) == null ? null : topic;
    }

    private CompletionStage<SchemaViews.SubjectDetails> describe(String subject) {
        return new VersionLists(registry)
                .read(key -> new ListOfSubject(subject, Visibility.LIVE, key))
                .thenCompose(versions -> versions.map(Version::number).runWith(Sink.takeLast(VERSIONS_MAX), system))
                .thenCompose(numbers -> registry.read(new GetSettings(subject), FoundSettings.class)
                        .thenApply(FoundSettings::settings)
                        .thenApply(settings -> new SchemaViews.SubjectDetails(
                                subject,
                                topicOf(subject),
                                settings.level(),
                                settings.own().level() != null,
                                settings.mode(),
                                numbers)));
    }

    private CompletionStage<SchemaViews.SubjectVersion> version(VersionKey key) {
        return registry.read(new GetVersion(key, Visibility.ALL), FoundVersion.class)
                .thenApply(found -> new SchemaViews.SubjectVersion(
                        found.version().number(),
                        found.version().id(),
                        found.schema().type(),
                        found.schema().references(),
                        found.schema().text()));
    }
}
