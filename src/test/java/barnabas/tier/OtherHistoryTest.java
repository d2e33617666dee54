package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.LogOptions;
import barnabas.log.Logs;
import barnabas.log.PartitionLog;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.store.DirectoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rules U29 and U32 to U34: the store has objects that are no copies of the leader's log. A log is written as a text,
 * with a letter for each batch of one record. Local segments have four batches, and blocks two.
 */
class OtherHistoryTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(1, 2));
    private static final int EPOCH = 2;
    private static final int RECOVERED = EPOCH + Position.EPOCHS_PER_RECOVERY;
    private static final int BATCH_BYTES = batch(0, EPOCH, 'a').remaining();
    private static final String LOST = "aaaaLLLLLLLLL";
    private static final String NEWER = "aaaaNNNNNNNNNNNNN";

    @TempDir
    Path folder;

    @TempDir
    Path root;

    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<PartitionLog> opened = new ArrayList<>();
    private ObservedStore store;
    private int segmentBatches = 4;
    private int featureLevel = FeatureLevel.NEWEST;

    /** A leader of a log whose batches all have {@link #EPOCH}, but for those that {@code epochs} names. */
    private final class Leader {
        final PartitionLog log;
        final RemotePartition remote;

        Leader(String letters, int own) throws IOException {
            this(letters, own, 0, Map.of());
        }

        Leader(String letters, int own, long localStart, Map<Long, Integer> epochs) throws IOException {
            NavigableMap<Long, Integer> starts = new TreeMap<>(Map.of(0L, EPOCH));
            starts.putAll(epochs);
            Path files = Files.createDirectory(folder.resolve("log-" + opened.size()));
            log = Logs.open(files, LogOptions.DEFAULT.withSegmentBytes(segmentBatches * BATCH_BYTES), 0);
            opened.add(log);
            for (long offset = 0; offset < letters.length(); offset++) {
                ByteBuffer batch = batch(offset, starts.floorEntry(offset).getValue(), letters.charAt((int) offset));
                log.append(new ByteBuffer[] {batch}, offset);
            }
            starts.put(log.endOffset(), own);
            var broker = new TieredStorage.Broker(
                    new BrokerId(1),
                    () -> "cluster",
                    List::of,
                    topic -> CompletableFuture.completedFuture(true),
                    () -> featureLevel,
                    events::add,
                    Instant::now);
            remote = new TieredStorage(store, broker, 1 << 20, new Upload.Sizes(1 << 20, 2 * BATCH_BYTES))
                    .lead(
                            ORDERS,
                            new LeaderEpochs(Position.START, starts, own),
                            new LogOffsets(0, localStart, log.endOffset(), log.endOffset()),
                            () -> {});
        }

        /** Returns the offset of the next upload. */
        long uploadAll() {
            long before;
            long next = RemotePartition.UNKNOWN;
            do {
                before = next;
                next = result(remote.upload(log.view(), log.endOffset()));
            } while (next != before || next == RemotePartition.UNKNOWN);
            return next;
        }

        long confirmAll() {
            return result(remote.confirmBelow(log.view(), log.endOffset(), Set.of()));
        }

        void switchOff() {
            result(remote.deleteCopiesBefore(result(remote.beginGeneration()).orElseThrow(), log.view()));
        }

        RemoteStatus status() {
            return remote.status(log.view(), true);
        }

        /** The objects that it would serve. */
        List<RemoteSegment> path() throws NotLoadedException {
            result(remote.list(log.view()));
            return remote.reads().log().segments();
        }
    }

    @BeforeEach
    void openStore() {
        store = new ObservedStore(new DirectoryStore(root));
    }

    @AfterEach
    void close() {
        opened.forEach(PartitionLog::close);
    }

    /** The time differs too, or else the objects of two histories would have one name. */
    private static ByteBuffer batch(long offset, int epoch, char letter) {
        LogRecord record = LogRecord.of(letter, null, StandardCharsets.UTF_8.encode(String.valueOf(letter)));
        return RecordBatches.build(BatchFields.at(offset, epoch), List.of(record));
    }

    private static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private StoredPartition stored() throws IOException {
        return StoreCatalog.read(store).topics().get(0).partitions().get(0);
    }

    private static String letters(StoredHistory history) throws IOException {
        StringBuilder letters = new StringBuilder();
        assertThat(history.forEachCommitted(record -> letters.append(StandardCharsets.UTF_8.decode(record.value()))))
                .isEmpty();
        return letters.toString();
    }

    private List<Path> objects() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(".segment"))
                    .sorted()
                    .toList();
        }
    }

    /** As release 0.2.0 left a store, whose leaders did not look at the bytes. */
    private void storeBothHistories() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();
        List<Path> older = objects();
        for (Path object : older) {
            Files.setLastModifiedTime(object, FileTime.from(Instant.now().minusSeconds(60)));
            Files.move(object, folder.resolve(object.getFileName()));
        }
        new Leader(NEWER, EPOCH).uploadAll();
        for (Path object : older.subList(1, older.size())) {
            Files.move(folder.resolve(object.getFileName()), object);
        }
    }

    @Test
    void theNextLeaderAdoptsCopiesByTheirFootersAlone() throws IOException {
        String many = "a".repeat(101);
        new Leader(many, EPOCH).uploadAll();
        List<Path> before = objects();
        Leader next = new Leader(many, EPOCH + 1);

        assertThat(next.uploadAll()).isEqualTo(100);
        long footerBytes = Files.size(before.get(0)) - 4L * BATCH_BYTES;
        assertThat(store.readBytes).hasValue(before.size() * footerBytes);
        assertThat(next.confirmAll()).isEqualTo(100);
        assertThat(objects()).isEqualTo(before);
    }

    @Test
    void aLeaderThatFindsOtherBytesInItsEpochNeitherUploadsNorDeletesAndNorDoesTheNext() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();
        List<Path> before = objects();

        for (int epoch : new int[] {EPOCH, EPOCH + 1}) {
            Leader leader = new Leader(NEWER, epoch);
            assertThat(leader.uploadAll()).isEqualTo(RemotePartition.NO_UPLOAD);
            assertThat(leader.confirmAll()).isZero();
            assertThat(leader.status().conflict()).isEqualTo(RemoteStatus.Conflict.OTHER_HISTORY);
            assertThat(leader.status().damage()).contains("older copy");
        }

        assertThat(objects()).isEqualTo(before);
        assertThat(events).extracting(Event::kind).containsExactly(EventKind.REMOTE_DAMAGED, EventKind.REMOTE_DAMAGED);
    }

    @Test
    void anOlderCopyStopsBeforeItHasWrittenAnything() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();

        assertThat(new Leader("aaaaa", EPOCH).uploadAll()).isEqualTo(RemotePartition.NO_UPLOAD);
    }

    @Test
    void noSegmentIsDeletedForAnObjectThatDiffersOnlyInItsFirstBlock() throws IOException {
        new Leader("aaaaAaaaa", EPOCH).uploadAll();
        Leader leader = new Leader("aaaaBaaaa", EPOCH + 1);

        assertThat(leader.confirmAll()).isEqualTo(4);
        assertThat(leader.uploadAll()).isEqualTo(RemotePartition.NO_UPLOAD);
    }

    @Test
    void aBlockWhoseBeginningHasLeftTheDiskIsComparedByItsOtherBatches() throws IOException {
        new Leader("aaaaa", EPOCH).uploadAll();
        Leader same = new Leader("aaaaa", EPOCH + 1, 3, Map.of());
        Leader other = new Leader("aaaNa", EPOCH + 1, 3, Map.of());
        same.log.advanceStart(3);
        other.log.advanceStart(3);

        assertThat(same.confirmAll()).isEqualTo(4);
        assertThat(other.uploadAll()).isEqualTo(RemotePartition.NO_UPLOAD);
    }

    @Test
    void afterAForcedRecoveryTheLogIsUploadedAgainAndLaterLeadersServeThat() throws Exception {
        new Leader(LOST, EPOCH).uploadAll();
        Map<Long, Integer> recovery = Map.of(14L, RECOVERED);
        Leader recovered = new Leader(NEWER, RECOVERED, 0, recovery);

        assertThat(recovered.uploadAll()).isEqualTo(16);
        assertThat(recovered.confirmAll()).isEqualTo(16);

        assertThat(new Leader(NEWER, RECOVERED + 1, 16, recovery).path())
                .extracting(RemoteSegment::uploaderEpoch)
                .containsExactly(EPOCH, RECOVERED, RECOVERED, RECOVERED, RECOVERED);
        assertThat(stored().hasCollision()).isFalse();
        assertThat(letters(stored().history(1))).isEqualTo(LOST.substring(0, 12));
        assertThat(letters(stored().newest())).isEqualTo(NEWER.substring(0, 16));
    }

    @Test
    void aCopyOfTheLostHistoryDoesNotServeWhatAnotherRecoveryHasUploaded() throws Exception {
        new Leader(LOST, EPOCH).uploadAll();
        new Leader(NEWER, RECOVERED, 0, Map.of(14L, RECOVERED)).uploadAll();
        int again = RECOVERED + Position.EPOCHS_PER_RECOVERY;

        assertThat(new Leader(LOST, again, 12, Map.of(12L, again)).path())
                .extracting(RemoteSegment::endOffset)
                .containsExactly(4L);
    }

    @Test
    void twoHistoriesBelowTheLocalStartAreNotServedUntilOneIsMovedAway() throws Exception {
        storeBothHistories();
        Leader leader = new Leader(NEWER, EPOCH + 1, 16, Map.of());

        assertThat(leader.path()).extracting(RemoteSegment::endOffset).containsExactly(4L, 16L);
        assertThat(leader.status().conflict()).isEqualTo(RemoteStatus.Conflict.TWO_HISTORIES);
        assertThatThrownBy(() -> leader.remote.reads().segmentAt(4)).hasMessageContaining("two histories");

        for (String key : stored().history(1).exclusiveObjects()) {
            store.delete(key);
        }
        result(leader.remote.list(leader.log.view()));
        assertThat(leader.status().damage()).isNull();
        assertThat(letters(stored().newest())).isEqualTo(NEWER.substring(0, 16));
    }

    @Test
    void aRestoreTellsTwoHistoriesWithTheSamePositionsApart() throws IOException {
        storeBothHistories();

        assertThat(stored().histories()).hasSize(2);
        assertThat(stored().hasCollision()).isTrue();
        assertThat(letters(stored().history(1))).isEqualTo(LOST.substring(0, 12));
        assertThat(letters(stored().history(2))).isEqualTo(NEWER.substring(0, 16));
    }

    @Test
    void aDeletionThatArrivesWhenTieringIsOnAgainRemovesNothingThatALeaderReliesOn() throws Exception {
        Leader switchedOff = new Leader(NEWER, EPOCH);
        switchedOff.uploadAll();
        store.delayDeletions();
        switchedOff.switchOff();

        Leader onAgain = new Leader(NEWER, EPOCH);
        onAgain.uploadAll();
        assertThat(onAgain.confirmAll()).isEqualTo(16);
        assertThat(store.carryOutDeletions()).hasSize(4);

        assertThat(new Leader(NEWER, EPOCH + 1, 16, Map.of()).path()).hasSize(4);
        assertThat(letters(stored().newest())).isEqualTo(NEWER.substring(0, 16));
    }

    @Test
    void switchingOffKeepsTheCopiesWhileOlderBrokersCanRun() throws IOException {
        featureLevel = FeatureLevel.TIERING;
        Leader leader = new Leader(NEWER, EPOCH);
        leader.uploadAll();

        assertThat(result(leader.remote.beginGeneration())).isEmpty();
        assertThat(store.list("")).noneMatch(object -> object.key().contains("generation"));
    }

    @Test
    void switchingOffKeepsWhatALostHistoryHasUploaded() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();
        Leader recovered = new Leader("aaaaNN", RECOVERED, 0, Map.of(4L, RECOVERED));

        recovered.switchOff();

        assertThat(stored().newest().log().segments())
                .extracting(RemoteSegment::endOffset)
                .containsExactly(8L, 12L);
    }

    @Test
    void switchingOffKeepsALostHistoryWithTheSamePositionsToo() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();
        Leader olderCopy = new Leader(NEWER, EPOCH + 1);

        olderCopy.switchOff();

        assertThat(stored().newest().log().segments())
                .extracting(RemoteSegment::endOffset)
                .containsExactly(8L, 12L);
        assertThat(result(olderCopy.remote.beginGeneration())).isEmpty();
    }

    /** Rule X24: a replica that has restarted can have forgotten a transaction that is still open on this leader. */
    @Test
    void segmentsBehindAnOpenTransactionAreAdoptedWhenItHasEnded() throws IOException {
        new Leader(NEWER, EPOCH).uploadAll();
        Leader leader = new Leader(NEWER, EPOCH + 1);
        leader.remote.follow(new LogOffsets(0, 0, 5, NEWER.length()));

        assertThat(result(leader.remote.upload(leader.log.view(), 5))).isEqualTo(4);
        assertThat(leader.status().damage()).isNull();

        leader.remote.follow(new LogOffsets(0, 0, NEWER.length(), NEWER.length()));
        assertThat(leader.uploadAll()).isEqualTo(16);
        assertThat(objects()).hasSize(4);
    }

    @Test
    void localRecordsStayWhileASegmentThatOverlapsThemWaitsForAnOpenTransaction() throws IOException {
        segmentBatches = 8;
        new Leader("L".repeat(9), EPOCH).uploadAll();
        segmentBatches = 4;
        Leader olderCopy = new Leader(NEWER, EPOCH);
        olderCopy.remote.follow(new LogOffsets(0, 0, 5, NEWER.length()));
        result(olderCopy.remote.upload(olderCopy.log.view(), 5));

        assertThat(olderCopy.confirmAll()).isZero();
    }

    @Test
    void switchingOffKeepsWhatItCannotCompareBecauseTheLogHasGrownMeanwhile() throws IOException {
        new Leader(LOST, EPOCH).uploadAll();
        Leader olderCopy = new Leader("aaaa", EPOCH);
        olderCopy.remote.follow(new LogOffsets(0, 0, NEWER.length(), NEWER.length()));

        olderCopy.switchOff();

        assertThat(stored().newest().log().segments())
                .extracting(RemoteSegment::endOffset)
                .containsExactly(8L, 12L);
    }
}
