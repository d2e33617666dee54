package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The path through a listing (rules U3, U4). */
class RemoteLogTest {
    private static final int HISTORIES = 2_000;

    /** One version of a log: the epoch of each offset. */
    private record History(List<Integer> epochs) {
        Position at(long offset) {
            return offset == 0 ? Position.START : new Position(epochs.get((int) offset - 1), offset);
        }

        int end() {
            return epochs.size();
        }

        /** Keeps the first offsets, and continues with elections in between. */
        History continued(int kept, int firstEpoch, Random random) {
            List<Integer> all = new ArrayList<>(epochs.subList(0, kept));
            int epoch = firstEpoch;
            for (int left = 10 + random.nextInt(60); left > 0; left--) {
                all.add(epoch);
                epoch += random.nextInt(10) == 0 ? 1 : 0;
            }
            return new History(all);
        }

        /** Uploads from one offset to another, with a replica's own cuts. */
        List<RemoteSegment> upload(long from, long to, Random random) {
            List<RemoteSegment> segments = new ArrayList<>();
            for (long base = from; base < to; ) {
                long end = Math.min(to, base + 1 + random.nextInt(12));
                segments.add(segment(at(base), at(end), at(end).epoch() + random.nextInt(3)));
                base = end;
            }
            return segments;
        }

        boolean has(RemoteSegment segment) {
            return segment.endOffset() <= end() && at(segment.endOffset()).equals(segment.end());
        }

        /** What a leader knows whose log begins at an offset. */
        LeaderEpochs from(long localStart) {
            NavigableMap<Long, Integer> starts = new TreeMap<>();
            for (long offset = localStart; offset < end(); offset++) {
                starts.put(offset, epochs.get((int) offset));
            }
            return new LeaderEpochs(at(localStart), starts, epochs.get(end() - 1));
        }
    }

    /** A store after a forced recovery, with the objects of the lost history, and late uploads of both. */
    private record Story(History lost, History surviving, List<RemoteSegment> path, List<RemoteSegment> listed) {
        static Story draw(Random random) {
            History lost = new History(List.of()).continued(0, 1, random);
            int kept = random.nextInt(lost.end());
            History surviving = lost.continued(kept, lost.at(kept).epoch() + 1 + Position.EPOCHS_PER_RECOVERY, random);
            List<RemoteSegment> path = surviving.upload(0, kept + 1 + random.nextInt(surviving.end() - kept), random);
            List<RemoteSegment> listed = new ArrayList<>(path);
            listed.addAll(lost.upload(0, random.nextInt(lost.end() + 1), random));
            for (int late = random.nextInt(4); late > 0; late--) {
                long from = path.get(random.nextInt(path.size())).baseOffset();
                listed.add(surviving.upload(from, surviving.end(), random).get(0));
            }
            Collections.shuffle(listed, random);
            return new Story(lost, surviving, path, listed);
        }

        Difference compare(RemoteSegment one, RemoteSegment other) {
            long end = Math.min(one.endOffset(), other.endOffset());
            return historyOf(one).at(end).equals(historyOf(other).at(end)) ? Difference.NONE : Difference.EPOCH;
        }

        private History historyOf(RemoteSegment segment) {
            return surviving.has(segment) ? surviving : lost;
        }

        long uploadedEnd() {
            return path.getLast().endOffset();
        }
    }

    private static RemoteSegment segment(Position base, Position end, int uploader) {
        return new RemoteSegment(base, end, 0, 1, uploader, 0, 1, 0);
    }

    private static RemoteSegment segment(long base, long end) {
        return segment(base == 0 ? Position.START : new Position(1, base), new Position(1, end), 1);
    }

    private static RemoteLog ofLeader(LogOffsets offsets, RemoteSegment... listed) {
        return RemoteLog.ofLeader(
                List.of(listed), new History(Collections.nCopies(100, 1)).from(offsets.localStart()), offsets);
    }

    @Test
    void aLeaderFindsAllThatWasUploadedAndNothingOfALostHistory() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            Story story = Story.draw(random);
            long localStart =
                    story.path().get(random.nextInt(story.path().size())).endOffset();
            long logStart = random.nextLong(localStart + 1);

            RemoteLog log = RemoteLog.ofLeader(
                    story.listed(),
                    story.surviving().from(localStart),
                    new LogOffsets(
                            logStart,
                            localStart,
                            story.surviving().end(),
                            story.surviving().end()));

            assertThat(log.segments()).as("seed %d", seed).allMatch(story.surviving()::has);
            assertThat(log.gaps(logStart, story.uploadedEnd()))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void lostObjectsBecomeGapsAndAreNeverReplacedByALostHistory() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            Story story = Story.draw(random);
            List<RemoteSegment> left = story.listed().stream()
                    .filter(each -> random.nextInt(5) > 0)
                    .toList();
            long localStart = story.uploadedEnd();

            RemoteLog log = RemoteLog.ofLeader(
                    left,
                    story.surviving().from(localStart),
                    new LogOffsets(
                            0,
                            localStart,
                            story.surviving().end(),
                            story.surviving().end()));

            assertThat(log.segments()).as("seed %d", seed).allMatch(story.surviving()::has);
        }
    }

    /** Rule U29. */
    @Test
    void aRestoreFindsBothHistoriesWithoutAGapAndTheSurvivingOneIsTheNewest() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Story story = Story.draw(new Random(seed));
            List<RemoteSegment> lost = story.listed().stream()
                    .filter(each -> !story.surviving().has(each))
                    .toList();

            List<RemoteLog> paths = new Histories(story.listed(), 0, story::compare).paths();

            assertThat(paths).as("seed %d", seed).hasSize(lost.isEmpty() ? 1 : 2);
            RemoteLog newest = paths.getLast();
            assertThat(newest.segments()).as("seed %d", seed).allMatch(story.surviving()::has);
            assertThat(newest.gaps(0, Math.max(newest.endOffset(), story.uploadedEnd())))
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(paths.get(0).segments()).as("seed %d", seed).containsAll(lost);
            assertThat(paths.get(0).gaps(0, paths.get(0).endOffset()))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void segmentsBelowAGapStayReadable() {
        RemoteLog log = ofLeader(new LogOffsets(0, 30, 50, 50), segment(0, 10), segment(20, 30));

        assertThat(log.segments()).hasSize(2);
        assertThat(log.gaps(0, 30)).containsExactly(new RemoteLog.Gap(10, 20));
    }

    @Test
    void whatTheStoreLacksAndTheLeaderHasIsUploadedAgain() {
        RemoteLog log = ofLeader(new LogOffsets(0, 0, 50, 50), segment(0, 10), segment(20, 30));

        assertThat(log.nextUpload(0)).isEqualTo(10);
    }

    /** Rule U32. The older segments reach farther, but the first of them was replaced after a compaction. */
    @Test
    void thePathGoesThroughTheSegmentThatEndsAtTheLocalStart() {
        RemoteSegment replacement = segment(Position.START, new Position(1, 25), 2);

        RemoteLog log = ofLeader(new LogOffsets(0, 25, 50, 50), segment(0, 20), segment(20, 30), replacement);

        assertThat(log.segments()).containsExactly(replacement);
    }

    @Test
    void aFormerLeaderIgnoresWhatItHasNotCommitted() {
        assertThat(ofLeader(new LogOffsets(0, 0, 15, 15), segment(0, 10), segment(10, 20))
                        .endOffset())
                .isEqualTo(10);
    }

    /** Segments of ten offsets and 100 bytes, whose newest timestamps are their end offsets. 30 is the local start. */
    private static long startDue(long bytes, long oldestMs, long localDue, long... bases) {
        RemoteLog log = new RemoteLog(Arrays.stream(bases)
                .mapToObj(base -> new RemoteSegment(
                        new Position(1, base), new Position(1, base + 10), base + 10, 100, 1, 0, 200, 0))
                .toList());
        return log.startDue(
                new RemoteLog.Retention(bytes, oldestMs),
                new LogOffsets(0, 30, 50, 50),
                200,
                localDue,
                segment -> false);
    }

    /** Rule U17. */
    @Test
    void bytesInBothTiersCountOnce() {
        assertThat(startDue(401, -1, 30, 0, 10, 20, 30)).isZero();
        assertThat(startDue(400, -1, 30, 0, 10, 20, 30)).isEqualTo(10);
        assertThat(startDue(100, -1, 40, 0, 10, 20, 30)).isEqualTo(40);
    }

    /** Rule U17. */
    @Test
    void anOldLocalSegmentWaitsForTheRemoteOnesBeforeIt() {
        assertThat(startDue(-1, 21, 40, 0, 10, 20, 30)).isEqualTo(20);
        assertThat(startDue(-1, 41, 40, 0, 10, 20, 30)).isEqualTo(40);
    }

    /** Rule U17. */
    @Test
    void aGapGoesWithTheNextSegmentAndAnEmptyStoreShortensNothing() {
        assertThat(startDue(-1, 25, 30, 0, 20)).isEqualTo(10);
        assertThat(startDue(-1, 31, 30, 0, 20)).isEqualTo(30);
        assertThat(startDue(1000, 1000, 30)).isZero();
    }

    /** Rule U17. The store was copied at the time 1000, and the first segment has no timestamp. */
    @ParameterizedTest
    @CsvSource({"true, 25, 20", "true, 15, 0", "false, 25, 0"})
    void aSegmentWithOnlyMarkersGoesWithTheNextOne(boolean hasOnlyMarkers, long oldestMs, long due) {
        RemoteLog log = new RemoteLog(List.of(
                new RemoteSegment(new Position(1, 0), new Position(1, 10), -1, 100, 1, 0, 200, 1000),
                new RemoteSegment(new Position(1, 10), new Position(1, 20), 20, 100, 1, 0, 200, 1000),
                new RemoteSegment(new Position(1, 20), new Position(1, 30), 30, 100, 1, 0, 200, 1000)));

        assertThat(log.startDue(
                        new RemoteLog.Retention(-1, oldestMs),
                        new LogOffsets(0, 30, 50, 50),
                        200,
                        30,
                        segment -> hasOnlyMarkers))
                .isEqualTo(due);
    }
}
