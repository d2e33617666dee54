package barnabas.management.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.NotUsed;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.management.http.Api;
import barnabas.management.http.Json;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import barnabas.schema.Version;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.UUID;

/** Creates the registry's responses, in the form that Confluent's clients read (rules R7, R8). */
final class RegistryJson {
    static final ContentType.NonBinary CONTENT_TYPE = ContentTypes.create(
            MediaTypes.applicationWithFixedCharset("vnd.schemaregistry.v1+json", HttpCharsets.UTF_8));

    /** The items of a list are sent in chunks of about this size. */
    private static final int CHUNK_BYTES = 64 << 10;

    private RegistryJson() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Avro is the default, so its schemas have no {@code schemaType}. */
    static ObjectNode schema(Call call, Schema schema, UUID guid) {
        ObjectNode json = object().put("guid", guid.toString()).putPOJO("references", schema.references());
        if (schema.type() != SchemaType.AVRO) {
            json.put("schemaType", schema.type().name());
        }
        if (schema.metadata() != null) {
            json.putRawValue("metadata", new RawValue(schema.metadata()));
        }
        return json.put("schema", call.formOf(schema));
    }

    static ObjectNode version(Call call, Version version, Schema schema) {
        ObjectNode json = subjectAndNumber(version).put("id", version.id());
        json.setAll(schema(call, schema, schema.guid()));
        return version.deleted() ? json.put("deleted", true) : json;
    }

    static ObjectNode subjectAndNumber(Version version) {
        return object().put("subject", version.subject()).put("version", version.number());
    }

    static HttpResponse ok(Object body) {
        return HttpResponse.create().withEntity(HttpEntities.create(CONTENT_TYPE, Json.inPieces(body)));
    }

    /** A response whose body is JSON already. */
    static HttpResponse text(String json) {
        return HttpResponse.create().withEntity(HttpEntities.create(CONTENT_TYPE, json.getBytes(UTF_8)));
    }

    /** A list can be as large as the registry, so it is sent while it is read. If that fails, the response breaks off. */
    static HttpResponse array(Source<?, NotUsed> items) {
        Source<ByteString, NotUsed> json = items.map(item -> Json.inPieces(item))
                .intersperse(ByteString.fromString("["), ByteString.fromString(","), ByteString.fromString("]"))
                .groupedWeighted(CHUNK_BYTES, bytes -> (long) bytes.size())
                .map(chunk -> chunk.stream()
                        .reduce(ByteString.emptyByteString(), ByteString::concat)
                        .compact());
        return HttpResponse.create().withEntity(HttpEntities.createChunked(CONTENT_TYPE, json));
    }

    static HttpResponse error(SchemaRefusal refusal) {
        return error(refusal.error().code(), String.valueOf(refusal.getMessage()))
                .withStatus(refusal.error().status());
    }

    private static HttpResponse error(int code, String message) {
        return ok(object().put("error_code", code).put("message", message));
    }

    /** Rule R7: the refusals that this port shares with the management port get the registry's form too. */
    static HttpResponse withRegistryErrors(HttpResponse response) {
        if (response.status().isFailure()
                && response.entity() instanceof HttpEntity.Strict body
                && body.getContentType().equals(ContentTypes.APPLICATION_JSON)) {
            int status = response.status().intValue();
            String message = new Api.Answer(status, Api.object(body.getData().toArray())).error();
            int code = status == SchemaError.NOT_PERMITTED.status() ? SchemaError.NOT_PERMITTED.code() : status;
            return response.withEntity(error(code, message).entity());
        }
        return response;
    }
}
