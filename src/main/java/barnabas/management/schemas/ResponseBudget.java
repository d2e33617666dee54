package barnabas.management.schemas;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaLimits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Limits the memory of large responses that clients have not read yet (rule R5). Thread-safe. */
final class ResponseBudget {
    /** Marks a list whose items are schemas. It holds some of them at a time. */
    static final AttributeKey<Boolean> HAS_SCHEMAS = AttributeKey.create("barnabas-has-schemas", Boolean.class);

    /** A smaller response fits into the buffers that its connection has anyway. Larger ones are sent in such pieces. */
    private static final int PIECE_BYTES = 64 << 10;

    private static final int LIST_BYTES = 512 << 10;
    private static final int LIST_OF_SCHEMAS_BYTES = 6 * SchemaLimits.SCHEMA_BYTES_MAX;
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(5);
    private static final Duration SENT_WITHIN = Duration.ofMinutes(2);

    private final Semaphore freeBytes = new Semaphore((int) Math.max(
            2L * LIST_OF_SCHEMAS_BYTES, Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 8)));

    /** The same response, which counts until it is sent. Throws a {@link barnabas.schema.SchemaRefusal} if there is no room. */
    HttpResponse admit(HttpResponse response) {
        HttpEntity entity = response.entity();
        int bytes = (int) entity.getContentLengthOption()
                .orElse(response.getAttribute(HAS_SCHEMAS).isPresent() ? LIST_OF_SCHEMAS_BYTES : LIST_BYTES);
        if (bytes <= PIECE_BYTES) {
            return response;
        }
        if (!freeBytes.tryAcquire(bytes)) {
            throw SchemaError.TOO_MANY_REQUESTS.because("Too many large responses are under way. Try again.");
        }
        return response.withEntity(HttpEntities.createChunked(entity.getContentType(), releasing(entity, bytes)));
    }

    /** Akka never asks for the body of a response whose client has gone. So a body is dropped unless that happens soon. */
    private Source<ByteString, ?> releasing(HttpEntity entity, int bytes) {
        AtomicReference<@Nullable HttpEntity> unsent = new AtomicReference<>(entity);
        CompletableFuture.delayedExecutor(BEGUN_WITHIN.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (unsent.getAndSet(null) != null) {
                        freeBytes.release(bytes);
                    }
                });
        return Source.lazySource(() -> Objects.requireNonNull(
                        unsent.getAndSet(null), "the client has not begun to read")
                .getDataBytes()
                .mapConcat(ResponseBudget::inPieces)
                .completionTimeout(SENT_WITHIN)
                .watchTermination((value, ended) -> ended.whenComplete((done, failure) -> freeBytes.release(bytes))));
    }

    private static List<ByteString> inPieces(ByteString bytes) {
        return IntStream.iterate(0, from -> from < bytes.size(), from -> from + PIECE_BYTES)
                .mapToObj(from -> bytes.slice(from, from + PIECE_BYTES).compact())
                .collect(Collectors.toList());
    }
}
