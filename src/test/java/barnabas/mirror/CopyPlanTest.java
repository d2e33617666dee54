package barnabas.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.CompactedBatch;
import barnabas.records.Fillers;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The cases that {@code CopySimulation} does not reach. */
class CopyPlanTest {
    private static final long SESSION = 1;

    private static ByteBuffer batch(long offset, String... keys) {
        return RecordBatches.build(
                BatchFields.at(offset, 0),
                Stream.of(keys)
                        .map(key -> LogRecord.of(1, UTF_8.encode(key), UTF_8.encode("value")))
                        .toList());
    }

    private static CopyPlan after(ByteBuffer last) {
        BatchHeader header = BatchHeader.read(last, 0);
        CopyPlan plan = new CopyPlan(header.nextOffset(), header, 1000);
        assertThat(plan.beginFetching()).isEqualTo(header.baseOffset());
        return plan;
    }

    @Test
    void aLastBatchThatTheSourceHasCompactedSinceIsTheSame() {
        ByteBuffer compacted = CompactedBatch.of(batch(5, "a", "b"), record -> record.offset() == 6, true, 0);
        CopyPlan plan = after(batch(5, "a", "b"));

        assertThat(plan.onResponse(SESSION, compacted, 0, 7).stop()).isNull();
        assertThat(plan.isCopying()).isTrue();
    }

    @Test
    void aSourceWhoseHighWatermarkLagsIsComparedWhenItHasCaughtUp() {
        CopyPlan plan = after(batch(5, "a"));
        ByteBuffer nothing = ByteBuffer.allocate(0);

        assertThat(plan.onResponse(SESSION, nothing, 3, 5))
                .isEqualTo(new CopyPlan.Step(null, OptionalLong.of(6), null));
        assertThat(plan.onResponse(SESSION, batch(6, "b"), 3, 7))
                .isEqualTo(new CopyPlan.Step(null, OptionalLong.of(5), null));
        assertThat(plan.onResponse(SESSION, batch(5, "other"), 3, 7).stop()).contains("differs from what was copied");
    }

    @Test
    void aBatchThatIsTooLargeOrTooFarStopsTheCopy() {
        assertThat(new CopyPlan(0, null, 70)
                        .onResponse(SESSION, batch(0, "a", "b"), 0, 2)
                        .stop())
                .contains("limits.request-bytes");
        CopyPlan.Step far =
                new CopyPlan(0, null, 1000).onResponse(SESSION, batch(CopyPlan.OFFSET_LIMIT, "a"), 0, Long.MAX_VALUE);
        assertThat(far.stop()).contains("copies only offsets below");
        assertThat(far.append()).isNull();
    }

    @Test
    void aDamagedBaseOffsetIsFetchedAgain() {
        CopyPlan.Step step = new CopyPlan(0, null, 1000).onResponse(SESSION, batch(1L << 40, "a"), 0, 1);

        assertThat(step).isEqualTo(new CopyPlan.Step(null, OptionalLong.of(0), null));
    }

    @Test
    void recordsAreAlsoMissedInAPartitionThatWasEmpty() {
        CopyPlan plan = new CopyPlan(0, null, 1000);
        plan.onResponse(SESSION, ByteBuffer.allocate(0), 0, 0);

        assertThat(plan.onResponse(SESSION, batch(10, "a"), 10, 11).append().missedOffsets())
                .isEqualTo(10);
    }

    @Test
    void onlyALaterGapBelowTheSourcesStartCountsAsMissed() {
        CopyPlan plan = new CopyPlan(0, null, 1000);

        assertThat(plan.onResponse(SESSION, batch(10, "a"), 10, 11).append().missedOffsets())
                .isZero();
        assertThat(plan.onResponse(SESSION, batch(20, "b"), 10, 21).append().missedOffsets())
                .isZero();
        assertThat(plan.onResponse(SESSION, batch(40, "c"), 30, 41).append().missedOffsets())
                .isEqualTo(9);
    }

    @Test
    void theBatchBeforeTheSourcesOwnEntriesIsCompared() {
        ByteBuffer election = RecordBatches.leaderChange(6, 0, 1, 1, Set.of(1));
        CopyPlan plan = new CopyPlan(5, null, 1000);
        plan.onResponse(SESSION, batch(5, "a"), 0, 7);
        plan.onResponse(SESSION, election, 0, 7);

        assertThat(plan.onResponse(SESSION + 1, batch(7, "b"), 0, 8))
                .isEqualTo(new CopyPlan.Step(null, OptionalLong.of(5), null));
        assertThat(plan.onResponse(SESSION + 1, batch(5, "a"), 0, 8).stop()).isNull();
        assertThat(plan.onResponse(SESSION + 1, election, 0, 8).stop()).isNull();

        plan.beginFetching();
        assertThat(plan.onResponse(SESSION + 1, batch(5, "a"), 0, 8).stop()).isNull();
        assertThat(plan.onResponse(SESSION + 1, batch(6, "other"), 0, 8).stop()).contains("has replaced records");
    }

    @Test
    void aPurgeOfTheSourceCountsAsMissedRecordsAndIsNotCopied() {
        CopyPlan plan = new CopyPlan(2, null, Integer.MAX_VALUE);
        plan.beginFetching();
        ByteBuffer purge = Fillers.between(2, 10).getFirst();
        Fillers.markAsPurge(purge);
        ByteBuffer next = RecordBatches.build(BatchFields.at(10, 0), List.of(LogRecord.of(0, null, null)));
        ByteBuffer response = ByteBuffer.allocate(purge.remaining() + next.remaining())
                .put(purge)
                .put(next)
                .flip();

        CopyPlan.Append append = plan.onResponse(0, response, 2, 11).append();

        assertThat(append.missedOffsets()).isPositive();
        assertThat(append.sourceStart()).isGreaterThan(2);
        assertThat(append.batches())
                .hasSize(2)
                .noneMatch(batch -> BatchHeader.read(batch, 0).isPurge());
    }

    @Test
    void gapsCountOnlyAboveTheSourcesStart() {
        ByteBuffer compacted = CompactedBatch.of(batch(7, "a", "b"), record -> record.offset() == 8, true, 0);
        for (ByteBuffer next : List.of(batch(8, "a"), compacted)) {
            CopyPlan plan = new CopyPlan(5, null, 1000);

            assertThat(plan.onResponse(SESSION, batch(6, "behind retention"), 6, 10)
                            .append()
                            .hasGaps())
                    .isFalse();
            assertThat(plan.onResponse(SESSION, next, 6, 10).append().hasGaps()).isTrue();
            assertThat(plan.onResponse(SESSION, batch(9, "c"), 6, 10).append().hasGaps())
                    .isFalse();
        }
    }
}
