package barnabas.management.schemas;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.broker.schema.RegistryApi;
import barnabas.broker.schema.SchemaCache;
import barnabas.format.JsonText;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaRequest.GetSchema;
import barnabas.schema.SchemaRequest.ListByPrefix;
import barnabas.schema.SchemaRequest.ListOfSchema;
import barnabas.schema.SchemaRequest.ListWithEqualSchema;
import barnabas.schema.SchemaResponse.FoundSchema;
import barnabas.schema.SchemaType;
import barnabas.schema.Version;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;

/** The routes below {@code /schemas}, and the search by metadata. Consumers read by id, so the {@link SchemaCache} answers that. */
record SchemaRoutes(RegistryApi registry, SchemaCache cache, ActorSystem<?> system) {
    /** How many schemas of a list are read at the same time. */
    private static final int READS_AHEAD = 4;

    List<Route> routes() {
        return List.of(
                Route.of("GET /schemas/ids/{id}", this::byId),
                Route.of(
                        "GET /schemas/ids/{id}/schema",
                        call -> permitted(call, call.id())
                                .thenApply(entry -> RegistryJson.text(call.formOf(entry.schema())))),
                Route.of(
                        "GET /schemas/ids/{id}/subjects",
                        call -> versionsOf(call)
                                .thenApply(versions -> RegistryJson.array(
                                        call.slice(VersionLists.distinct(versions.map(Version::subject)))))),
                Route.of(
                        "GET /schemas/ids/{id}/versions",
                        call -> versionsOf(call)
                                .thenApply(versions ->
                                        RegistryJson.array(call.slice(versions).map(RegistryJson::subjectAndNumber)))),
                Route.of("GET /schemas/guids/{guid}", this::byGuid),
                Route.of("GET /schemas", this::all),
                Route.of("GET /subjects/{subject}/metadata", this::latestWithMetadata),
                Route.constant("GET /schemas/types", SchemaType.values()));
    }

    private CompletionStage<HttpResponse> byId(Call call) {
        CompletionStage<ObjectNode> json =
                permitted(call, call.id()).thenApply(entry -> RegistryJson.schema(call, entry.schema(), entry.guid()));
        if (call.flag("fetchMaxId")) {
            json = json.thenCompose(schema -> registry.read(new GetSchema(call.id()), FoundSchema.class)
                    .thenApply(found -> schema.put("maxId", found.highestId())));
        }
        return json.thenApply(RegistryJson::ok);
    }

    private CompletionStage<HttpResponse> byGuid(Call call) {
        return cache.idOf(call.guid())
                .thenCompose(id -> permitted(call, id)
                        .thenApply(entry -> RegistryJson.ok(RegistryJson.schema(call, entry.schema(), entry.guid())
                                .put("id", id))));
    }

    /** Rule R19: the user needs DESCRIBE on one subject that has the schema. */
    private CompletionStage<SchemaCache.Entry> permitted(Call call, int id) {
        SubjectAcls acls = call.acls();
        return cache.get(id).thenCompose(entry -> {
            if (acls.areUnlimited() || entry.hasSubject(acls::maySee)) {
                return CompletableFuture.completedFuture(entry);
            }
            return new VersionLists(registry)
                    .readVisible(call, after -> new ListWithEqualSchema(id, after))
                    .thenCompose(visible -> visible.runWith(Sink.headOption(), system))
                    .thenApply(version -> {
                        entry.addSubject(version.orElseThrow(() -> acls.refusalOfSchema(id))
                                .subject());
                        return entry;
                    });
        });
    }

    private CompletionStage<Source<Version, NotUsed>> versionsOf(Call call) {
        return permitted(call, call.id())
                .thenCompose(entry -> new VersionLists(registry)
                        .readVisible(call, after -> new ListOfSchema(call.id(), call.visibility(), after)));
    }

    /** Serializers with {@code use.latest.with.metadata} ask for the newest version that has some properties. */
    private CompletionStage<HttpResponse> latestWithMetadata(Call call) {
        call.acls().require(AclOperation.DESCRIBE, call.subject());
        Map<String, String> wanted = call.keysWithValues();
        return new VersionLists(registry)
                .read(after -> new SchemaRequest.ListOfSubject(call.subject(), call.visibility(), after))
                .thenCompose(versions -> versions.mapAsync(
                                READS_AHEAD,
                                version ->
                                        cache.get(version.id()).thenApply(entry -> Map.entry(version, entry.schema())))
                        .filter(each -> JsonText.propertiesOf(each.getValue())
                                .entrySet()
                                .containsAll(wanted.entrySet()))
                        .runWith(Sink.lastOption(), system))
                .thenApply(newest -> newest.map(
                                found -> RegistryJson.ok(RegistryJson.version(call, found.getKey(), found.getValue())))
                        .orElseThrow(() -> SchemaError.UNKNOWN_SCHEMA.because(
                                "The subject '" + call.subject() + "' has no version with these properties.")));
    }

    private CompletionStage<HttpResponse> all(Call call) {
        return new VersionLists(registry)
                .readVisible(
                        call,
                        after -> new ListByPrefix(
                                call.subjectPrefix(), call.visibilityOfList(), call.flag("latestOnly"), after))
                .thenApply(versions -> RegistryJson.array(call.slice(versions)
                                .mapAsync(
                                        READS_AHEAD,
                                        version -> cache.get(version.id())
                                                .thenApply(
                                                        entry -> RegistryJson.version(call, version, entry.schema()))))
                        .addAttribute(ResponseBudget.HAS_SCHEMAS, true));
    }
}
