package barnabas.partition;

import static barnabas.partition.ReplicaHost.result;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Tiering.Mode;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.AbortedBatches;
import barnabas.log.ClosedSegment;
import barnabas.model.FeatureLevel;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import barnabas.store.StoreFiles;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemoteSearch;
import barnabas.tier.SmallBlocks;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A tiered log beside an untiered one with the same batches, and what a broken store does to it. */
class RemoteReadTest {
    /** The brokers keep one closed segment. */
    private static final TopicSettings.Tiering TAIL = new TopicSettings.Tiering(Mode.COPYING, 1000, -1);

    private static final int TIMES = 400;

    @TempDir
    Path dir;

    private Path store;
    private ReplicaHost host;
    private ActorRef<ReplicaCommand> actor;
    private Replica tiered;

    @BeforeEach
    void open() throws IOException {
        store = Files.createDirectory(ReplicaHost.storeOf(dir.resolve("tiered")));
        host = new ReplicaHost(dir.resolve("tiered"));
        actor = host.start(ReplicaHost.withRetention(-1, TAIL));
        tiered = host.nextOpened();
        fill(host, tiered);
    }

    @AfterEach
    void close() {
        host.close();
    }

    /** Timestamps out of order, and transactions that overlap each other and several segments. */
    private static void fill(ReplicaHost host, Replica replica) {
        host.coordination = request -> CompletableFuture.completedFuture(new JoinResult(Errors.NONE, 1));
        Random random = new Random(1);
        Queue<Long> open = new ArrayDeque<>();
        for (long step = 0; step < 120 || !open.isEmpty(); step++) {
            if (step < 120 && step % 5 == 0) {
                open.add(step);
                ByteBuffer batch =
                        Batches.transactionalAt(step + random.nextInt(TIMES - 120), step, "a" + step, "b" + step);
                assertThat(result(replica.produce(
                                                batch,
                                                (short) -1,
                                                60_000,
                                                new TransactionalSender("t" + step, true, false))
                                        .toCompletableFuture())
                                .error())
                        .isEqualTo(Errors.NONE);
            } else if (open.size() > 3 || step >= 120) {
                EndRequest end = new EndRequest(
                        open.remove(),
                        (short) 1,
                        random.nextBoolean(),
                        1,
                        true,
                        1,
                        replica.snapshot().leaderEpoch());
                assertThat(result(replica.endTransaction(end).toCompletableFuture()))
                        .isEqualTo(Errors.NONE);
            } else {
                ReplicaHost.produce(replica, -1, Batches.at(step + random.nextInt(TIMES - 120), "value " + step));
            }
        }
    }

    private void applyRetentionUntil(String what, Callable<Boolean> condition) {
        await(what).until(() -> {
            actor.tell(new ReplicaCommand.ApplyRetention(true));
            return condition.call();
        });
    }

    private void keepOnlyTheTail() {
        applyRetentionUntil("only the tail is on the disk", () -> tiered.sizeBytes() < 2000);
    }

    private List<Path> objects() throws IOException {
        try (Stream<Path> all = StoreFiles.in(store)) {
            return all.filter(file -> file.toString().endsWith(".segment"))
                    .sorted()
                    .toList();
        }
    }

    private static long baseOffset(Path object) {
        return Long.parseLong(object.getFileName().toString().substring(0, 20));
    }

    private static long offset(Replica replica, long timestamp) {
        return listOffset(replica, timestamp).offset();
    }

    private static OffsetAndTimestamp listOffset(Replica replica, long timestamp) {
        return result(replica.listOffset(timestamp, -1).toCompletableFuture());
    }

    /** Waits as a Fetch request does, so it fails unless a load wakes its readers (rule U10). */
    private static FetchResult fetch(Replica replica, long offset, IsolationLevel isolation) {
        while (true) {
            CountDownLatch changed = new CountDownLatch(1);
            replica.awaitChange(changed::countDown, isolation);
            FetchResult fetched = replica.fetchToSend(offset, -1, 250, true, isolation);
            if (fetched.error() != Errors.NONE || fetched.batches().size() > 0) {
                return fetched;
            }
            assertThat(ReplicaHost.await(changed))
                    .as("the reader at %d is woken", offset)
                    .isTrue();
        }
    }

    private static List<String> read(Replica replica, long from, IsolationLevel isolation) throws IOException {
        List<String> records = new ArrayList<>();
        for (long next = from; next < replica.snapshot().latestOffset(); ) {
            FetchResult fetched = fetch(replica, next, isolation);
            assertThat(fetched.error()).isEqualTo(Errors.NONE);
            AbortedBatches aborted =
                    new AbortedBatches(Objects.requireNonNullElse(fetched.abortedTransactions(), List.of()));
            ByteBuffer bytes =
                    fetched.batches() instanceof WireBytes.InFile file ? file.read(0, file.size()) : fetched.records();
            next = RecordBatches.visit(bytes, next, (batch, record) -> {
                if (!aborted.contains(batch)) {
                    records.add(record.offset() + " " + record.timestamp() + " "
                            + StandardCharsets.UTF_8.decode(record.value()));
                }
            });
        }
        return records;
    }

    private String awaitEvent(EventKind kind) {
        return await(kind.label())
                .until(
                        () -> host.happened.stream()
                                .filter(event -> event.kind() == kind)
                                .map(Event::cause)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Rules U11, U14. The deletions end within batches, blocks and segments. */
    @Test
    void readersCannotTellTheTiersApart() throws IOException {
        keepOnlyTheTail();
        try (ReplicaHost other = new ReplicaHost(dir.resolve("plain"))) {
            other.start(ReplicaHost.withRetention(-1, TopicSettings.Tiering.OFF));
            Replica plain = other.nextOpened();
            fill(other, plain);
            assertThat(read(plain, 0, READ_COMMITTED))
                    .hasSizeLessThan(read(plain, 0, READ_UNCOMMITTED).size());

            for (long start : new long[] {0, 7, 50, 109}) {
                assertThat(result(tiered.deleteRecords(start).toCompletableFuture()))
                        .isEqualTo(result(plain.deleteRecords(start).toCompletableFuture()));
                assertThat(tiered.store().hasOnlyCopyOf(start)).isTrue();
                assertThat(tiered.snapshot()).isEqualTo(plain.snapshot());
                for (long from = start; from < plain.snapshot().latestOffset(); from += 23) {
                    assertThat(read(tiered, from, READ_COMMITTED)).isEqualTo(read(plain, from, READ_COMMITTED));
                    assertThat(read(tiered, from, READ_UNCOMMITTED)).isEqualTo(read(plain, from, READ_UNCOMMITTED));
                }
                for (long time = -3; time <= TIMES; time += time < 0 ? 3 : 7) {
                    assertThat(listOffset(tiered, time))
                            .as("time %d from %d", time, start)
                            .isEqualTo(listOffset(plain, time));
                }
            }
        }
        assertThat(fetch(tiered, 108, READ_UNCOMMITTED).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    /** Rule U14. */
    @Test
    void listOffsetsShowsBothStartsAndTheRemoteEnd() {
        keepOnlyTheTail();
        long localStart = host.log().log().view().startOffset();
        await("all closed segments are uploaded")
                .until(() -> ClosedSegment.at(host.log().log().view(), offset(tiered, -6)) == null);

        assertThat(offset(tiered, -2)).isZero();
        assertThat(offset(tiered, -4)).isEqualTo(localStart).isPositive();
        assertThat(offset(tiered, -6)).isGreaterThan(localStart).isEqualTo(offset(tiered, -5) + 1);
    }

    /** Rule U14. */
    @Test
    void theTimeOfAnOldRecordIsEstimatedByItsSegment() throws IOException {
        keepOnlyTheTail();
        long newestOfFirstSegment =
                Long.parseLong(objects().get(0).getFileName().toString().split("_", -1)[4]);

        assertThat(tiered.store().estimateTime(0)).hasValue(newestOfFirstSegment);
    }

    /** Rules U5, U6. */
    @Test
    void neitherARestartNorAnIdleRetentionDeletesRemoteRecords() throws IOException {
        List<String> all = read(tiered, 0, READ_COMMITTED);
        keepOnlyTheTail();
        host.stop(actor);
        // After its start, a broker has old settings until it has read the metadata log.
        actor = host.start(ReplicaHost.withRetention(1, TopicSettings.Tiering.OFF));
        tiered = host.nextOpened();
        actor.tell(new ReplicaCommand.ApplyRetention(false));

        assertThat(read(tiered, 0, READ_COMMITTED)).isEqualTo(all);
        assertThat(offset(tiered, -2)).isZero();
    }

    /** Rules U16, U17. */
    @Test
    void retentionDeletesFromTheStore() throws IOException {
        keepOnlyTheTail();
        actor.tell(new ReplicaCommand.Reconfigure(ReplicaHost.withRetention(5000, TAIL)));

        applyRetentionUntil(
                "objects are deleted",
                () -> offset(tiered, -2) > 0 && baseOffset(objects().get(0)) == offset(tiered, -2));
        assertThat(tiered.store().hasOnlyCopyOf(offset(tiered, -2))).isTrue();
        assertThat(read(tiered, offset(tiered, -2), READ_UNCOMMITTED)).isNotEmpty();
    }

    private void switchTo(Mode mode, long retentionBytes) {
        actor.tell(new ReplicaCommand.Reconfigure(
                ReplicaHost.withRetention(retentionBytes, TopicSettings.Tiering.keepingAll(mode))));
    }

    private void answerForTheController(boolean isSwitchedOff) {
        await("the leader asks")
                .until(host.switchOffQuestions::poll, Objects::nonNull)
                .complete(isSwitchedOff);
    }

    private void writeSeveralSegments() {
        for (int i = 0; i < 50; i++) {
            assertThat(ReplicaHost.produce(tiered, -1, Batches.of("new")).error())
                    .isEqualTo(Errors.NONE);
        }
    }

    /** Rule U20. */
    @Test
    void duringAnUpgradeSwitchingOffDeletesWhatIsOnlyInTheStoreAndLaterTheCopies() throws IOException {
        host.levelOfStore = FeatureLevel.TIERING;
        keepOnlyTheTail();

        switchTo(Mode.SWITCHED_OFF, -1);
        answerForTheController(true);

        await("the log begins on the disk").until(() -> offset(tiered, -2) == offset(tiered, -4));
        long localStart = offset(tiered, -4);
        await("the objects are gone")
                .ignoreExceptions()
                .until(() -> objects().stream().allMatch(object -> baseOffset(object) >= localStart));
        assertThat(offset(tiered, -5)).isEqualTo(-1);
        result(tiered.deleteRecords(tiered.snapshot().latestOffset()).toCompletableFuture());
        await("the copies are gone").ignoreExceptions().until(() -> objects().isEmpty());
    }

    /** Rule U20: after its start, a broker passes through all settings that a topic ever had. */
    @Test
    void aSwitchInAnOldImageDeletesNothing() throws IOException {
        List<String> all = read(tiered, 0, READ_UNCOMMITTED);
        keepOnlyTheTail();

        switchTo(Mode.SWITCHED_OFF, -1);
        answerForTheController(false);
        actor.tell(new ReplicaCommand.Reconfigure(ReplicaHost.withRetention(-1, TAIL)));
        writeSeveralSegments();
        keepOnlyTheTail();

        assertThat(read(tiered, 0, READ_UNCOMMITTED)).containsSequence(all);
    }

    /** Rules U17, U20. */
    @Test
    void withoutCopyingTheStoreIsStillReadAndItsRetentionGoesOn() throws IOException {
        keepOnlyTheTail();
        await("nothing waits").until(() -> tiered.store().status().lagBytes() == 0);
        List<Path> before = objects();

        switchTo(Mode.READ_ONLY, 9000);
        writeSeveralSegments();
        applyRetentionUntil("objects are deleted", () -> !Files.exists(before.get(0)));

        assertThat(offset(tiered, -2)).isLessThan(offset(tiered, -4));
        assertThat(fetch(tiered, offset(tiered, -4) - 1, READ_UNCOMMITTED).error())
                .isEqualTo(Errors.NONE);
        assertThat(tiered.store().status().lagBytes()).isZero();
        await().ignoreExceptions().untilAsserted(() -> assertThat(objects()).isSubsetOf(before));
    }

    /** Rule U13. */
    @Test
    void theNextBlockIsLoadedBeforeItsReaderAsks() throws IOException {
        keepOnlyTheTail();
        Path first = objects().get(0);
        long footerBytes = Files.size(first)
                - Long.parseLong(first.getFileName().toString().split("_", -1)[5]);
        long withOneBlock = SmallBlocks.fetchedBytes(host.shared.tiering()) + footerBytes + SmallBlocks.BLOCK_BYTES;

        await("the first block is read")
                .until(() -> tiered.fetchToSend(0, -1, 1000, true, READ_UNCOMMITTED)
                                .batches()
                                .size()
                        > 0);

        await("more is loaded").until(() -> SmallBlocks.fetchedBytes(host.shared.tiering()) > withOneBlock);
    }

    /** What can happen to an object. */
    enum Harm {
        DELETED,
        CUT,
        CHANGED,
        EXCHANGED;

        void apply(Path object, Path other) throws IOException {
            byte[] bytes = Files.readAllBytes(object);
            bytes[7] ^= 1; // the first offset, which the batch's own CRC does not cover
            switch (this) {
                case DELETED -> Files.delete(object);
                case CUT -> Files.write(object, Arrays.copyOf(Files.readAllBytes(object), bytes.length - 1));
                case CHANGED -> Files.write(object, bytes);
                case EXCHANGED -> Files.copy(other, object, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Rule U12. */
    @ParameterizedTest
    @EnumSource
    void aHarmedObjectIsAnErrorThatNamesItAndNeverAShorterLog(Harm harm) throws IOException {
        keepOnlyTheTail();
        List<Path> objects = objects();
        harm.apply(objects.get(1), objects.get(0));
        long harmed = baseOffset(objects.get(1));
        long next = baseOffset(objects.get(2));

        assertThat(fetch(tiered, harmed, READ_UNCOMMITTED).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(awaitEvent(EventKind.REMOTE_DAMAGED))
                .contains("offsets " + harmed + "-", "%020d_".formatted(harmed));
        assertThat(fetch(tiered, 0, READ_UNCOMMITTED).error()).isEqualTo(Errors.NONE);
        assertThat(offset(tiered, -2)).isZero();
        // If retention has listed the store meanwhile, an object with another size or time is loaded again.
        Errors loaded = await("the object is loaded")
                .until(() -> tiered.fetch(harmed, -1, 1, true).error(), error -> error != Errors.OFFSET_NOT_AVAILABLE);
        assertThat(loaded).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(tiered.damaged()).isFalse();
        assertThat(tiered.store().status().damage()).contains("offsets " + harmed + "-");

        result(tiered.deleteRecords(next).toCompletableFuture());
        assertThat(read(tiered, next, READ_UNCOMMITTED)).isNotEmpty();
        await("the damage is given up").until(() -> tiered.store().status().damage() == null);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "CHANGED"})
    void damageEndsWithItsRepairAlsoIfNobodyReads(Harm harm) throws IOException {
        keepOnlyTheTail();
        Path object = objects().get(1);
        Path backup = Files.copy(object, dir.resolve("backup"));
        harm.apply(object, backup);
        fetch(tiered, baseOffset(object), READ_UNCOMMITTED);
        assertThat(tiered.store().status().damage()).isNotNull();

        Files.move(backup, object, StandardCopyOption.ATOMIC_MOVE);

        applyRetentionUntil(
                "the damage has ended", () -> tiered.store().status().damage() == null);
    }

    /** Rule U8. */
    @ParameterizedTest
    @EnumSource(names = {"DELETED", "CUT", "EXCHANGED"})
    void aHarmedObjectIsUploadedAgainBeforeItsLocalSegmentGoes(Harm harm) throws IOException {
        List<String> all = read(tiered, 0, READ_UNCOMMITTED);
        await("all closed segments are uploaded")
                .until(() -> ClosedSegment.at(host.log().log().view(), offset(tiered, -6)) == null);
        harm.apply(objects().get(1), objects().get(0));

        keepOnlyTheTail();

        assertThat(read(tiered, 0, READ_UNCOMMITTED)).isEqualTo(all);
    }

    /** Rule U23. */
    @Test
    void whileTheStoreIsAwayReadersWaitAndTheDiskKeepsAllThatIsNew() throws IOException {
        keepOnlyTheTail();
        long localStart = offset(tiered, -4);
        Files.move(store, dir.resolve("unmounted"));
        writeSeveralSegments();
        actor.tell(new ReplicaCommand.ApplyRetention(true));

        assertThat(awaitEvent(EventKind.STORE_UNAVAILABLE)).contains(store + " does not exist");
        FetchResult old = tiered.fetchToSend(0, -1, 1000, true, READ_UNCOMMITTED);
        assertThat(old.error()).isEqualTo(Errors.NONE);
        assertThat(old.batches().size()).isZero();
        assertThat(tiered.fetch(0, -1, 1000, true).error()).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(offset(tiered, -4)).isEqualTo(localStart);

        assertThat(tiered.store().status().lags()).isTrue();

        Files.move(dir.resolve("unmounted"), store);
        keepOnlyTheTail();
        await("nothing waits").until(() -> tiered.store().status().lagBytes() == 0);
        assertThat(read(tiered, 0, READ_UNCOMMITTED)).first().asString().startsWith("0 ");
    }

    @Test
    void aSearchIsRepeatedIfItsSegmentsLeaveTheDiskMeanwhileButNotForEver() throws Exception {
        LocalReplica replica = (LocalReplica) tiered;
        Published before = await("the leader has a store").until(replica::published, now -> now.remote() != null);
        OffsetAndTimestamp expected = listOffset(tiered, 0);
        keepOnlyTheTail();
        Published after = replica.published();

        assertThat(searchWhile(List.of(before), after)).isEqualTo(expected);
        assertThat(searchWhile(List.of(before, before, before), after).error()).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
    }

    /** Searches for the first record in a replica that has one of these states at each look, and then the last. */
    private static OffsetAndTimestamp searchWhile(List<Published> states, Published last) {
        RemoteSearch inStore = new RemoteSearch(last.remote().reads());
        return await("the store has delivered")
                .ignoreException(NotLoadedException.class)
                .until(
                        () -> {
                            Iterator<Published> coming = states.iterator();
                            return new OffsetSearch(last, READ_UNCOMMITTED)
                                    .searchWithRetries(() -> coming.hasNext() ? coming.next() : last, 0, inStore);
                        },
                        Objects::nonNull);
    }

    /** Rule U23. It waits for ten seconds. */
    @Test
    @Tag("cluster")
    @Tag("side-by-side")
    void aSearchByTimeFailsIfTheStoreStaysAway() throws IOException {
        keepOnlyTheTail();
        Files.move(store, dir.resolve("unmounted"));

        assertThat(listOffset(tiered, 0).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }
}
