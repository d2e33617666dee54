package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.Batches;
import barnabas.log.ClosedSegment;
import barnabas.log.DamagedLogException;
import barnabas.log.LogOptions;
import barnabas.log.Logs;
import barnabas.log.PartitionLog;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.DirectoryStore;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader's uploads and deletions, and what a restore finds of them. Local segments have ten batches of two records.
 */
class UploadTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(1, 2));
    private static final int EPOCH = 3;
    private static final int BATCH_BYTES = Batches.one(0, EPOCH, 2, 100)[0].remaining();
    private static final long END = 50;

    @TempDir
    Path folder;

    @TempDir
    Path root;

    private final List<Event> events = new CopyOnWriteArrayList<>();

    private PartitionLog log;
    private ObjectStore store;
    private ObservedStore observed;

    @BeforeEach
    void fill() throws IOException {
        store = new DirectoryStore(root);
        observed = new ObservedStore(store);
        log = Logs.open(folder, LogOptions.DEFAULT.withSegmentBytes(10 * BATCH_BYTES), 0);
        for (long offset = 0; offset < END; offset += 2) {
            log.append(Batches.one(offset, EPOCH, 2, 100), offset);
        }
    }

    @AfterEach
    void close() {
        log.close();
    }

    /** Blocks have three batches. */
    private RemotePartition lead(int epoch, int batchesPerSegment) {
        TieredStorage storage = new TieredStorage(
                observed,
                new TieredStorage.Broker(
                        new BrokerId(1),
                        () -> "cluster",
                        List::of,
                        topic -> new CompletableFuture<>(),
                        () -> FeatureLevel.NEWEST,
                        events::add,
                        Instant::now),
                0,
                new Upload.Sizes(batchesPerSegment * BATCH_BYTES, 3 * BATCH_BYTES));
        LeaderEpochs epochs = new LeaderEpochs(Position.START, new TreeMap<>(Map.of(0L, EPOCH)), epoch);
        return storage.lead(ORDERS, epochs, new LogOffsets(0, 0, END, END), () -> {});
    }

    private long upload(RemotePartition leader, long lastStableOffset) {
        return leader.upload(log.view(), lastStableOffset).toCompletableFuture().join();
    }

    private long confirmAll(RemotePartition leader) {
        return leader.confirmBelow(log.view(), END, Set.of())
                .toCompletableFuture()
                .join();
    }

    private StoredHistory stored() throws IOException {
        return StoreCatalog.read(store).topics().get(0).partitions().get(0).newest();
    }

    private Path object(RemoteSegment segment) {
        return root.resolve(new StoreKeys("cluster").folder(ORDERS) + segment.name());
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    /** Rules U1 and U7. */
    @Test
    void closedSegmentsAreCopiedByteForByteAndTheActiveOneIsNot() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);

        assertThat(List.of(upload(leader, END), upload(leader, END), upload(leader, END)))
                .containsExactly(20L, 40L, 40L);
        assertThat(Files.readAllBytes(object(stored().log().segments().get(0))))
                .startsWith(Files.readAllBytes(ClosedSegment.at(log.view(), 0).file()));
    }

    /** Rule U7. */
    @Test
    void aSegmentWithAnOpenTransactionWaits() throws IOException {
        assertThat(upload(lead(EPOCH, 100), 19)).isZero();
        assertThat(stored().log().segments()).isEmpty();
    }

    /** Rules U1 and U3. */
    @Test
    void aLargeSegmentBecomesSeveralAndTheNextLeaderContinuesInItsMiddle() throws IOException {
        assertThat(upload(lead(EPOCH, 4), END)).isEqualTo(8);
        assertThat(upload(lead(EPOCH + 1, 100), END)).isEqualTo(20);

        List<Long> read = new ArrayList<>();
        assertThat(stored().forEachCommitted(record -> read.add(record.offset())))
                .isEmpty();
        assertThat(read).isEqualTo(offsets(0, 20));
    }

    /** Rule U7. */
    @Test
    void aDamagedSegmentIsNotUploaded() throws IOException {
        damage(ClosedSegment.at(log.view(), 0).file(), 5 * BATCH_BYTES - 1);

        assertThatThrownBy(() -> upload(lead(EPOCH, 100), END)).hasCauseInstanceOf(DamagedLogException.class);
        assertThat(stored().log().segments()).isEmpty();
    }

    /** Rule U7. */
    @Test
    void aSegmentThatChangesBetweenThePassesIsNotUploaded() throws IOException {
        LeaderEpochs epochs = new LeaderEpochs(Position.START, new TreeMap<>(Map.of(0L, EPOCH)), EPOCH);
        Upload upload = Upload.prepare(ORDERS, log.view(), 0, epochs, 0, Upload.Sizes.DEFAULT, 0);
        damage(ClosedSegment.at(log.view(), 0).file(), 7);

        assertThatThrownBy(() -> store.put("segment", upload)).hasMessageContaining("has changed during its upload");
        assertThat(store.list("")).isEmpty();
    }

    /** Rule U8. */
    @Test
    void movingTheLocalStartNeedsNoFurtherListingOfThePartition() {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);

        assertThat(confirmAll(leader)).isEqualTo(40);
        assertThat(observed.listedFolders).containsOnlyOnce(new StoreKeys("cluster").folder(ORDERS));
    }

    /** Rule U8. */
    @Test
    void aMissingObjectHoldsTheLocalStartUntilItIsUploadedAgain() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);
        Files.delete(object(stored().log().segments().get(1)));

        assertThat(confirmAll(leader)).isEqualTo(20);
        assertThat(upload(leader, END)).isEqualTo(40);
        assertThat(confirmAll(leader)).isEqualTo(40);
        assertThat(events).isEmpty();
    }

    /** Rule U8. */
    @Test
    void aDamagedFooterIsReportedAndHoldsTheLocalStartUntilItIsUploadedAgain() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);
        RemoteSegment second = stored().log().segments().get(1);
        damage(object(second), second.batchBytes());

        assertThat(confirmAll(leader)).isEqualTo(20);
        assertThat(upload(leader, END)).isEqualTo(40);
        assertThat(confirmAll(leader)).isEqualTo(40);
        assertThat(events).extracting(Event::kind).containsExactly(EventKind.REMOTE_DAMAGED);
    }

    /** Rule U22. */
    @Test
    void whileWritesFailOnlyAnEmptyObjectIsTried() {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        observed.refusedKeys = any -> true;
        assertThatThrownBy(() -> upload(leader, END)).hasCauseInstanceOf(StoreException.class);
        observed.attemptedKeys.clear();

        await().until(() -> leader.upload(log.view(), END)
                .handle((next, failure) -> observed.attemptedKeys.size() >= 2)
                .toCompletableFuture()
                .join());
        assertThat(observed.attemptedKeys).containsOnly("cluster/brokers/1");

        observed.refusedKeys = any -> false;
        await().ignoreExceptions().until(() -> upload(leader, END) == 40);
        assertThat(events)
                .extracting(Event::kind)
                .containsExactly(EventKind.STORE_UNAVAILABLE, EventKind.STORE_AVAILABLE);
    }

    /** Rule U16. */
    @Test
    void onlyTheFirstMoveOfTheLogStartListsTheFolder() throws IOException {
        RemotePartition leader = lead(EPOCH, 2);
        upload(leader, END);
        leader.deleteBelow(2).toCompletableFuture().join();
        observed.listedFolders.clear();

        for (long end = 8; end <= 20; end += 4) {
            assertThat(upload(leader, END)).isEqualTo(end);
            leader.deleteBelow(end - 4).toCompletableFuture().join();
        }

        assertThat(observed.listedFolders).isEmpty();
        assertThat(store.list(""))
                .extracting(object -> StoreKeys.name(object.key()))
                .containsExactly(stored().log().at(16).name(), "start-16-" + EPOCH);
    }

    /** Rule U16. */
    @Test
    void anObjectThatCannotBeDeletedHoldsUpNoOther() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);
        List<RemoteSegment> segments = stored().log().segments();
        observed.refusedKeys = key -> key.endsWith(segments.get(0).name());

        assertThatThrownBy(() -> leader.deleteBelow(40).toCompletableFuture().join())
                .hasCauseInstanceOf(StoreException.class);
        assertThat(object(segments.get(1))).doesNotExist();

        observed.refusedKeys = any -> false;
        leader.deleteBelow(40).toCompletableFuture().join();
        assertThat(object(segments.get(0))).doesNotExist();
    }

    /** Rule U16. */
    @Test
    void moreSegmentsThanOneTurnDeletesAreAllDeleted() throws IOException {
        int count = SegmentDeleter.SEGMENTS_PER_TURN + 1;
        for (int base = 0; base < count; base++) {
            Path file = object(new RemoteSegment(new Position(1, base), new Position(1, base + 1), 0, 0, 1, 0, 0, 0));
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }

        lead(EPOCH, 100).deleteBelow(count).toCompletableFuture().join();

        assertThat(store.list(""))
                .singleElement()
                .matches(object -> object.key().contains("/start-"));
    }

    /** Rule U16. */
    @Test
    void deletedRecordsAreNeitherRestoredNorReportedAsLost() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);
        leader.deleteBelow(25).toCompletableFuture().join();

        List<Long> read = new ArrayList<>();
        assertThat(stored().forEachCommitted(record -> read.add(record.offset())))
                .isEmpty();
        assertThat(read).isEqualTo(offsets(25, 40));
        assertThat(store.list("")).hasSize(2);
    }

    /** Rules U4, U16. */
    @Test
    void theLogStartOfALostHistoryHidesNothing() throws IOException {
        lead(EPOCH, 100).deleteBelow(2000).toCompletableFuture().join();
        upload(lead(EPOCH + Position.EPOCHS_PER_RECOVERY, 100), END);

        assertThat(stored().logStart()).isZero();
        assertThat(stored().endOffset()).isEqualTo(20);
    }

    /** Rule U30. */
    @Test
    void aRestoreNamesAMissingObjectAndADamagedBlockAndGoesOn() throws IOException {
        RemotePartition leader = lead(EPOCH, 100);
        upload(leader, END);
        upload(leader, END);
        List<RemoteSegment> segments = stored().log().segments();
        Files.delete(object(segments.get(0)));
        damage(object(segments.get(1)), 3 * BATCH_BYTES);

        List<Long> read = new ArrayList<>();
        assertThat(stored().forEachCommitted(record -> read.add(record.offset())))
                .satisfiesExactly(
                        gap -> assertThat(gap.cause()).startsWith("offsets 0-19 are in no object"),
                        block -> assertThat(block.cause())
                                .startsWith("offsets 26-31 ")
                                .contains(segments.get(1).name()));
        assertThat(read)
                .isEqualTo(Stream.concat(offsets(20, 26).stream(), offsets(32, 40).stream())
                        .toList());
    }

    private static void damage(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }
}
