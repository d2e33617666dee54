package barnabas.management.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import akka.util.ByteString;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Creates responses in JSON. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** {@code error} is a message for people. {@code field} is what the request has to correct, if that is known. */
    record Failure(
            String error,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String field) {}

    private Json() {}

    public static HttpResponse ok(Object view) {
        return response(StatusCodes.OK, view);
    }

    public static Route respond(Object view) {
        return Directives.complete(ok(view));
    }

    /** If the stage fails with a {@link Refusal}, that is the response. */
    public static Route respondLater(CompletionStage<?> view) {
        return Directives.completeWithFuture(view.thenApply(Json::ok));
    }

    /** An error response with a message for people. */
    public static HttpResponse failure(StatusCode status, String sentence) {
        return response(status, new Failure(sentence, null));
    }

    /** An error response for a handler that returns a stage. */
    public static CompletionStage<HttpResponse> refuse(StatusCode status, String sentence) {
        return CompletableFuture.completedFuture(failure(status, sentence));
    }

    /** A response with a text that is JSON already. */
    public static HttpResponse raw(String json) {
        return HttpResponse.create()
                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, json.getBytes(StandardCharsets.UTF_8)));
    }

    /** Adds a field to a response that this class has created. */
    public static HttpResponse with(HttpResponse response, String field, Object value) {
        try {
            byte[] body = ((HttpEntity.Strict) response.entity()).getData().toArrayUnsafe();
            return response(
                    response.status(), MAPPER.readValue(body, ObjectNode.class).putPOJO(field, value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same bytes as {@link #text}, in small arrays. A large text would need many times its size while it is built. */
    public static ByteString inPieces(Object view) {
        List<ByteString> pieces = new ArrayList<>();
        OutputStream collector = new OutputStream() {
            @Override
            public void write(int one) {
                pieces.add(ByteString.fromInts(one));
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                pieces.add(ByteString.fromArray(bytes, offset, length));
            }
        };
        try {
            MAPPER.writeValue(new OutputStreamWriter(collector, StandardCharsets.UTF_8), view);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pieces.stream().reduce(ByteString.emptyByteString(), ByteString::concat);
    }

    public static String text(Object view) {
        try {
            return MAPPER.writeValueAsString(view);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("not JSON: view=" + view, e);
        }
    }

    public static HttpResponse response(StatusCode status, Object view) {
        try {
            byte[] body = MAPPER.writeValueAsBytes(view);
            return HttpResponse.create()
                    .withStatus(status)
                    .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, body));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("not JSON: view=" + view, e);
        }
    }
}
