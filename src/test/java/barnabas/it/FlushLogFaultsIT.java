package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.bench.load.DefaultConsumer;
import barnabas.it.disk.FlushLogView;
import barnabas.it.disk.Machine;
import barnabas.it.disk.Machine.Call;
import barnabas.it.disk.Machine.Errno;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Files fail under a broker without others, so no replica can make up for a record that it loses. */
@Tag("system")
class FlushLogFaultsIT {
    private static final String TOPIC = "busy";
    private static final int PARTITIONS = 100;
    private static final int ACKS_OF_PROGRESS = 20 * PARTITIONS;
    private static final long FILE_BYTES = 128 << 20;
    private static final Duration FILLED_MAX = Duration.ofMinutes(3);

    /** Each error of the broker reaches the application. */
    private static final Map<String, Object> ONE_TRY = Map.of("acks", "all", "enable.idempotence", false, "retries", 0);

    private static final Map<String, Object> PATIENT = Map.of("acks", "all", "delivery.timeout.ms", 300_000);

    private final BrokerProcess broker = BrokerProcess.create();
    private final FlushLogView flushLog = new FlushLogView(broker, 1);
    private final Clients clients = Clients.of(broker);
    private Machine machine;

    @BeforeEach
    void start() throws Exception {
        machine = new Machine(broker);
        broker.start();
        clients.createTopic(TOPIC, PARTITIONS, Map.of());
        // A producer that tries only once must not come before the leaders.
        clients.readAll(TOPIC);
    }

    @AfterEach
    void close() throws IOException {
        System.out.println(broker.log());
        try (broker) {
            if (machine != null) {
                machine.close();
            }
        }
    }

    private AckedRecords load(Map<String, Object> settings) {
        return new AckedRecords(clients.producer(settings), TOPIC, PARTITIONS);
    }

    private static void awaitProgress(AckedRecords load) {
        long before = load.acks();
        await("records are acknowledged").until(() -> load.acks() >= before + ACKS_OF_PROGRESS);
    }

    private void awaitBusy(AckedRecords load) throws Exception {
        flushLog.awaitInUse(TOPIC, PARTITIONS);
        awaitProgress(load);
    }

    private void assertAllAreThere(AckedRecords load) throws InterruptedException {
        load.finish();
        assertThat(load.failures()).isEmpty();
        AckedRecords.assertAreIn(clients.readAll(TOPIC), load.acked(), true);
    }

    /** Rule B9. */
    @ParameterizedTest
    @CsvSource({"WRITE, EIO", "WRITE, ENOSPC", "FLUSH, EIO", "FLUSH, ENOSPC"})
    void noProducerNoticesAFailedFlushLogAndItIsUsedAgainAfterwards(Call call, Errno errno) throws Exception {
        try (AckedRecords load = load(ONE_TRY)) {
            failTheFlushLog(load, call, errno);
            machine.repair();
            awaitBusy(load);
            load.finish();

            machine.cutPower();
            broker.start();

            flushLog.assertHasRestoredBytes();
            assertAllAreThere(load);
        }
    }

    /** Rule B9: the logs flush their own files BEFORE they are answered. */
    @Test
    void aPowerCutWhileTheFlushLogFailsLosesNothing() throws Exception {
        try (AckedRecords load = load(PATIENT)) {
            failTheFlushLog(load, Call.FLUSH, Errno.EIO);

            machine.cutPower();
            machine.repair();
            broker.start();

            awaitBusy(load);
            assertAllAreThere(load);
        }
    }

    private void failTheFlushLog(AckedRecords load, Call call, Errno errno) throws Exception {
        awaitBusy(load);
        machine.fail(call, errno, FlushLogView.IN_PATH);
        flushLog.awaitEvent("flush-log-failed");
        long frames = flushLog.frames();
        long ownFlushes = flushLog.ownFlushes("unavailable");
        awaitProgress(load);
        assertThat(flushLog.ownFlushes("unavailable")).isGreaterThan(ownFlushes);
        assertThat(flushLog.frames()).isEqualTo(frames);
        assertThat(flushLog.events("replica-offline")).isEmpty();
    }

    /** Rule V7. */
    @Test
    void aKillLosesNothingOfTheWriteCache() throws Exception {
        withAFilledCache(load -> {
            broker.kill();
            broker.start();
            flushLog.assertHasRestoredBytes();
        });
    }

    /** Rules L7 and V6, for a log whose last acknowledged records are on disk only in the flush log. */
    @ParameterizedTest
    @EnumSource
    void aLogThatCannotBeWrittenKeepsWhatWasAcknowledged(Errno errno) throws Exception {
        withAFilledCache(load -> {
            machine.fail(Call.WRITE, errno, firstSegment().toString());
            awaitFailedReplayAndRepair();
            awaitBusy(load);
            machine.cutPower();
            broker.start();
            flushLog.assertHasRestoredBytes();
        });
    }

    /** Rule V6: it happens too fast for rule V5. */
    @Test
    void aDiskThatFillsAtOnceLosesNothingOfTheWriteCache() throws Exception {
        withAFilledCache(load -> {
            machine.fillDisk();
            awaitFailedReplayAndRepair();
        });
    }

    /** Rule V6: no later append would find the failure. */
    @Test
    void aQuietLogThatCannotBeWrittenOutGoesOffline() throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(PATIENT)) {
            var record = new ProducerRecord<byte[], byte[]>(TOPIC, 0, null, new byte[10_000]);
            await("records are cached").until(() -> {
                producer.send(record).get();
                return flushLog.cachedBytes() > 3L * record.value().length;
            });
            machine.fail(Call.WRITE, Errno.EIO, firstSegment().toString());
            Future<RecordMetadata> last = producer.send(record);
            awaitFailedReplayAndRepair();
            int records = (int) last.get().offset() + 1;
            assertThat(clients.readAll(TOPIC).get(0)).hasSize(records);
        }
    }

    private void awaitFailedReplayAndRepair() throws Exception {
        // In the broker's log, because events cannot be written to a full disk.
        broker.awaitLog("stays offline, because its replay from the flush log has failed");
        machine.repair();
    }

    /** Causes a fault while the write cache has acknowledged records, and a consumer reads them. */
    private void withAFilledCache(ThrowingConsumer<AckedRecords> fault) throws Exception {
        try (DefaultConsumer consumer = new DefaultConsumer(broker.bootstrap(), TOPIC);
                AckedRecords load = load(PATIENT)) {
            awaitBusy(load);
            flushLog.awaitAcknowledgedInCache(AckedRecords.UNANSWERED_BYTES_MAX);
            fault.accept(load);
            awaitBusy(load);
            assertAllAreThere(load);
            consumer.awaitRecords(load.acks());
            assertThat(flushLog.events("log-damaged,flush-log-damaged")).isEmpty();
        }
    }

    /** Rule B10: the flush log has the only copy of acknowledged records. */
    @ParameterizedTest
    @EnumSource
    void aLogWhoseLateFlushFailsGetsItsDroppedPagesBackFromTheFlushLog(Errno errno) throws Exception {
        try (AckedRecords load = load(PATIENT)) {
            failALateFlush(load, errno);
            machine.repair();

            awaitBusy(load);
            assertAllAreThere(load);
        }
    }

    /** Rule B10: the file is not emptied, however much the other logs write meanwhile. */
    @Test
    void theFlushLogKeepsTheRecordsOfAFailedLogUntilAPowerCut() throws Exception {
        try (AckedRecords load = load(PATIENT)) {
            failALateFlush(load, Errno.EIO);
            fillUntil("both files would be full again", this::hasWrittenThreeFiles);

            machine.cutPower();
            machine.repair();
            broker.start();

            flushLog.awaitEvent("flush-log-replayed");
            awaitBusy(load);
            assertAllAreThere(load);
        }
    }

    private void failALateFlush(AckedRecords load, Errno errno) throws Exception {
        clients.createTopic("filler", 1, Map.of());
        awaitBusy(load);
        machine.failFlushesAndDropPages(firstSegment(), errno);
        awaitProgress(load);
        fillUntil(
                "the late flush fails",
                () -> !flushLog.events("replica-offline").isEmpty());
    }

    /** Sends records that are just small enough for the flush log (rule B3). */
    private void fillUntil(String what, Callable<Boolean> reached) {
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of("acks", "all", "linger.ms", 0))) {
            await(what).atMost(FILLED_MAX).until(() -> {
                for (int i = 0; i < 100; i++) {
                    producer.send(new ProducerRecord<>("filler", new byte[120_000]))
                            .get();
                }
                return reached.call();
            });
        }
    }

    private boolean hasWrittenThreeFiles() {
        return broker.segments("filler", 0).values().stream()
                        .mapToLong(Long::longValue)
                        .sum()
                > 3 * FILE_BYTES;
    }

    private Path firstSegment() throws IOException {
        return LiveFiles.segmentFiles(broker.partitionFolder(TOPIC, 0)).get(0);
    }

    /** Rule B12. */
    @Test
    void afterACleanStopTheSegmentsHaveEverything() throws Exception {
        try (AckedRecords load = load(PATIENT)) {
            awaitBusy(load);
            load.finish();
            assertThat(flushLog.tokenFiles()).isNotEmpty();
            broker.terminate();
            assertThat(broker.awaitEnd().exitCode()).isZero();

            machine.cutPower();
            assertThat(flushLog.tokenFiles()).isEmpty();
            broker.start();

            assertAllAreThere(load);
            assertThat(flushLog.events("flush-log-replayed,flush-log-damaged")).isEmpty();
        }
    }
}
