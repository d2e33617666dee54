package barnabas.broker.schema;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaRequest.GetSchema;
import barnabas.schema.SchemaResponse;
import barnabas.schema.SchemaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SchemaCacheTest {
    private static final Schema SCHEMA = new Schema(SchemaType.AVRO, "\"int\"", List.of(), null);

    private final AtomicLong nanos = new AtomicLong();
    private final List<SchemaRequest> asked = new ArrayList<>();
    private @Nullable SchemaError error;

    /** It has room for two schemas. */
    private final SchemaCache cache = new SchemaCache(this::answer, 2100, nanos::get);

    private CompletionStage<SchemaResponse> answer(
            SchemaRequest request, Duration patience, Runnable onUnknownOutcome) {
        asked.add(request);
        return error == null
                ? CompletableFuture.completedFuture(new SchemaResponse.FoundSchema(1, SCHEMA, 1))
                : CompletableFuture.failedFuture(error.because("no"));
    }

    private void read(int... ids) {
        IntStream.of(ids)
                .forEach(id -> assertThat(
                                cache.get(id).toCompletableFuture().join().schema())
                        .isEqualTo(SCHEMA));
    }

    @Test
    void theSchemaThatWasReadLongestAgoGivesWay() {
        read(1, 2, 1, 3, 1, 2);

        assertThat(asked).containsExactly(new GetSchema(1), new GetSchema(2), new GetSchema(3), new GetSchema(2));
    }

    @Test
    void anOldEntryAnswersWhileThereIsNoCoordinator() {
        read(1);
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        error = SchemaError.UNAVAILABLE;

        read(1);

        assertThat(asked).hasSize(2);
        assertThat(cache.idOf(SCHEMA.guid())).isCompletedWithValue(1);
        assertThat(cache.get(2)).isCompletedExceptionally();
    }

    @Test
    void aRefreshKeepsTheSubjectsThroughWhichReadersWereAllowed() {
        cache.get(1).toCompletableFuture().join().addSubject("orders-value");
        nanos.addAndGet(Duration.ofHours(1).toNanos());

        assertThat(cache.get(1).toCompletableFuture().join().hasSubject("orders-value"::equals))
                .isTrue();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aDeletedSchemaIsGoneAfterAMinute() {
        read(1);
        error = SchemaError.UNKNOWN_SCHEMA;
        read(1);

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(cache.get(1)).isCompletedExceptionally();
        assertThat(cache.idOf(SCHEMA.guid())).isCompletedExceptionally();
    }
}
