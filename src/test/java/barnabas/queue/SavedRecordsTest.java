package barnabas.queue;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.ShareState;
import barnabas.replication.ReplicationLinks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The bytes of a save (rules Q6, Q26). */
class SavedRecordsTest {
    @Test
    void theFormatStays() {
        List<SavedRange> ranges = List.of(
                new SavedRange(5, 5, SavedRange.State.AVAILABLE, 1, 0),
                new SavedRange(8, 10, SavedRange.State.WAITING, 2, 1000),
                new SavedRange(11, 11, SavedRange.State.REJECTED, 1, 0),
                new SavedRange(12, 12, SavedRange.State.OUT_OF_ATTEMPTS, 5, 0));
        SavedDelays delays = new SavedDelays(3, new DueTime(20, 4), List.of(new OffsetRange(2, 7)));
        byte[] head = HexFormat.of().parseHex("0004" + "0a09" + "050412d00f" + "000b" + "002c" + "060828" + "050a");

        assertThat(SavedRecords.encode(SavedRecords.encode(ranges), delays)).isEqualTo(ByteBuffer.wrap(head));
        assertThat(SavedRecords.of(new ShareState(1, 1, 2, 13, 9, ByteBuffer.wrap(head), ByteBuffer.allocate(0))))
                .isEqualTo(new SavedRecords(ranges, List.of(), delays, List.of()));
    }

    @Test
    void aHeadOverItsBaseIsTheStateThatWasSaved() {
        Random random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            List<SavedRange> base = someRanges(random, 0);
            long start = random.nextInt(30);
            List<SavedRange> open = someRanges(random, start);
            ByteBuffer head = SavedRecords.encode(SavedRange.difference(base, open, start));

            assertThat(SavedRecords.of(new ShareState(1, 1, start, 100, 0, head, SavedRecords.encode(base)))
                            .open())
                    .isEqualTo(open);
        }
    }

    private static List<SavedRange> someRanges(Random random, long from) {
        List<Run> runs = new ArrayList<>();
        for (long first = from + random.nextInt(3); first < 60; first += random.nextInt(3)) {
            Run run = new Run(first, first + random.nextInt(4));
            run.failedAttempts = random.nextInt(2);
            runs.add(run);
            first = run.last + 1;
        }
        return SavedRange.of(runs);
    }

    @Test
    void theLargestStateFitsIntoARequestBetweenBrokers() {
        long dayMs = Duration.ofDays(1).toMillis();
        List<SavedRange> scattered = LongStream.range(0, QueueLimits.DEFAULT.openMax())
                .mapToObj(n -> new SavedRange(
                        n * 100_000_000, n * 100_000_000, SavedRange.State.WAITING, 24, (1L << 41) + n % 2 * dayMs))
                .toList();
        List<OffsetRange> intervals = LongStream.range(0, QueueLimits.DEFAULT.intervalsMax())
                .mapToObj(n -> new OffsetRange(n << 32, (n << 32) + (1L << 31)))
                .toList();
        int base = SavedRecords.encode(scattered).remaining();
        int head = SavedRecords.encode(ByteBuffer.allocate(0), new SavedDelays(1_000_000, null, intervals))
                .remaining();

        assertThat(head).isLessThan(3000);
        assertThat(base + head)
                .as("beside the longest name of a group")
                .isLessThan(ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS - 2048);
        List<OffsetRange> failed = LongStream.rangeClosed(0, QueueLimits.DEFAULT.failedRangesMax())
                .mapToObj(n -> new OffsetRange(n << 33, (n << 33) + (1L << 32)))
                .toList();
        assertThat(SavedRecords.encodeBase(scattered, failed).remaining() + head)
                .isLessThan(ReplicationLinks.REQUEST_MAX - 2048);
    }
}
