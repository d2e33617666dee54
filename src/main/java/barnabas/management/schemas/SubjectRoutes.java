package barnabas.management.schemas;

import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import akka.http.javadsl.model.HttpResponse;
import barnabas.broker.schema.RegistryApi;
import barnabas.broker.schema.SchemaCache;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaRequest.Check;
import barnabas.schema.SchemaRequest.DeleteSubject;
import barnabas.schema.SchemaRequest.DeleteVersion;
import barnabas.schema.SchemaRequest.GetVersion;
import barnabas.schema.SchemaRequest.Import;
import barnabas.schema.SchemaRequest.ListByPrefix;
import barnabas.schema.SchemaRequest.ListConfigured;
import barnabas.schema.SchemaRequest.ListOfSubject;
import barnabas.schema.SchemaRequest.ListReferrers;
import barnabas.schema.SchemaRequest.LookUp;
import barnabas.schema.SchemaRequest.Register;
import barnabas.schema.SchemaResponse.Checked;
import barnabas.schema.SchemaResponse.Deleted;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.SchemaResponse.Registered;
import barnabas.schema.Version;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The routes below {@code /subjects} and {@code /compatibility}. */
record SubjectRoutes(RegistryApi registry, SchemaCache cache, Changes changes) {
    List<Route> routes() {
        return List.of(
                Route.of("GET /subjects", this::subjects),
                Route.of("POST /subjects/{subject}", this::lookUp),
                Route.of("DELETE /subjects/{subject}", this::deleteSubject),
                Route.of("GET /subjects/{subject}/versions", this::versions),
                Route.of("POST /subjects/{subject}/versions", this::register),
                Route.of(
                        "GET /subjects/{subject}/versions/{version}",
                        call -> version(call).thenApply(found -> respond(call, found))),
                Route.of("DELETE /subjects/{subject}/versions/{version}", this::deleteVersion),
                Route.of(
                        "GET /subjects/{subject}/versions/{version}/schema",
                        call -> version(call).thenApply(found -> RegistryJson.text(call.formOf(found.schema())))),
                Route.of("GET /subjects/{subject}/versions/{version}/referencedby", this::referrers),
                Route.of("POST /compatibility/subjects/{subject}/versions", call -> check(call, null)),
                Route.of(
                        "POST /compatibility/subjects/{subject}/versions/{version}",
                        call -> check(call, call.version().number())));
    }

    /** The parameter {@code configured} is this registry's own. An export finds the settings of all subjects with it. */
    private CompletionStage<HttpResponse> subjects(Call call) {
        return new VersionLists(registry)
                .readVisible(
                        call,
                        after -> call.flag("configured")
                                ? new ListConfigured(after)
                                : new ListByPrefix(call.subjectPrefix(), call.visibilityOfList(), true, after))
                .thenApply(latest -> RegistryJson.array(call.slice(latest).map(Version::subject)));
    }

    private CompletionStage<HttpResponse> versions(Call call) {
        call.acls().require(DESCRIBE, call.subject());
        return new VersionLists(registry)
                .read(after -> new ListOfSubject(call.subject(), call.visibilityOfList(), after))
                .thenApply(versions -> RegistryJson.array(call.slice(versions).map(Version::number)));
    }

    private CompletionStage<FoundVersion> version(Call call) {
        call.acls().require(DESCRIBE, call.subject());
        return registry.read(new GetVersion(call.version(), call.visibility()), FoundVersion.class);
    }

    private static HttpResponse respond(Call call, FoundVersion found) {
        return RegistryJson.ok(RegistryJson.version(call, found.version(), found.schema()));
    }

    private CompletionStage<HttpResponse> referrers(Call call) {
        call.acls().require(DESCRIBE, call.subject());
        return new VersionLists(registry)
                .readVisible(call, after -> new ListReferrers(call.version(), after))
                .thenApply(
                        versions -> RegistryJson.array(call.slice(VersionLists.distinct(versions.map(Version::id)))));
    }

    private static Schema schemaIn(Call call) {
        Schema schema = call.body().schema();
        call.acls().requireToSend(call.subject(), schema);
        return schema;
    }

    private CompletionStage<HttpResponse> lookUp(Call call) {
        return registry.read(new LookUp(call.subject(), schemaIn(call), call.visibility()), FoundVersion.class)
                .thenApply(found -> respond(call, found));
    }

    private CompletionStage<HttpResponse> check(Call call, @Nullable Integer against) {
        return registry.read(new Check(call.subject(), schemaIn(call), against), Checked.class)
                .thenApply(checked -> {
                    ObjectNode json = RegistryJson.object()
                            .put("is_compatible", checked.incompatibilities().isEmpty());
                    return RegistryJson.ok(
                            call.flag("verbose") ? json.putPOJO("messages", checked.incompatibilities()) : json);
                });
    }

    private CompletionStage<HttpResponse> register(Call call) {
        String subject = call.subject();
        Schema schema = schemaIn(call);
        Integer id = call.body().positive("id", SchemaError.INVALID_SCHEMA);
        CompletionStage<Registered> registered;
        if (id == null) {
            Register request = new Register(
                    subject, schema, call.flag("normalize"), call.acls().may(WRITE, subject));
            registered = call.acls()
                    .requireAfterwards(
                            WRITE,
                            subject,
                            changes.make(call, subject, request, Registered.class, SubjectRoutes::details),
                            Registered::added);
        } else {
            call.acls().requireAlterConfigsOnCluster();
            Import request =
                    new Import(subject, schema, id, call.body().positive("version", SchemaError.INVALID_VERSION));
            registered = changes.make(call, subject, request, Registered.class, SubjectRoutes::details);
        }
        return registered.thenApply(answer -> {
            ObjectNode json = RegistryJson.version(call, answer.version(), answer.schema());
            return RegistryJson.ok(answer.warnings().isEmpty() ? json : json.putPOJO("warnings", answer.warnings()));
        });
    }

    private static Map<String, ?> details(Registered answer) {
        return answer.added()
                ? Map.of(
                        "registered",
                        answer.version().number(),
                        "id",
                        answer.version().id())
                : Map.of();
    }

    private CompletionStage<HttpResponse> deleteSubject(Call call) {
        return delete(call, new DeleteSubject(call.subject(), call.flag("permanent")))
                .thenApply(deleted -> RegistryJson.ok(deleted.versions()));
    }

    private CompletionStage<HttpResponse> deleteVersion(Call call) {
        return delete(call, new DeleteVersion(call.version(), call.flag("permanent")))
                .thenApply(deleted -> RegistryJson.ok(deleted.versions().get(0)));
    }

    private CompletionStage<Deleted> delete(Call call, SchemaRequest.Deletion deletion) {
        call.acls().require(DELETE, call.subject());
        boolean isPermanent = call.flag("permanent");
        return changes.make(
                        call,
                        call.subject(),
                        deletion,
                        Deleted.class,
                        deleted -> Map.of(isPermanent ? "deleted" : "soft-deleted", deleted.versions()))
                .whenComplete((deleted, failure) -> {
                    if (isPermanent && deleted != null) {
                        cache.clear();
                    }
                });
    }
}
