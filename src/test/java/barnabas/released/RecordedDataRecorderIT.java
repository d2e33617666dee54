package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.cluster.AccessSettings;
import barnabas.it.disk.FlushLogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the data that {@link RecordedDataIT} and {@link RecordedDataJournalTest} open, from the distribution of a
 * release. Runs only when a release is recorded: see {@code src/test/resources/released/README.md}.
 *
 * <p>The data directory is recorded twice: after a clean stop, and after its broker was started again, used, and
 * killed.
 */
@EnabledIfSystemProperty(named = "released.record", matches = ".+")
class RecordedDataRecorderIT {
    private static final int TORN_BYTES = 70;
    private static final String IN_FLUSH_LOG = "in-the-flush-log";

    private final Path target = Released.FOLDER.resolve(System.getProperty("released.record", ""));
    private final BrokerProcess broker = BrokerProcess.create()
            .with("log.retention-check-interval = 500ms")
            .with("log.cleaner.check-interval = 300ms")
            .with("limits.producer-age = 20000d")
            .with("transactions.partitions = 4")
            .with("security.authorization = observe")
            .with("balance.initial-mode = off")
            .with(RecordedDataQueue.SETTING)
            .with(RecordedDataTransactions.SETTING);

    /**
     * A broker that joins the cluster of the recorded one, and leaves it again. The recorded data contain its traces.
     */
    private final BrokerProcess other = BrokerProcess.create()
            .with("broker-id = 2")
            .with("cluster.seeds = [\"127.0.0.1:" + broker.managementPort() + "\"]")
            .with("cluster.voters = [1]");

    private final BrokerProcess mirrorSource = BrokerProcess.create();

    @TempDir
    private Path dir;

    @AfterEach
    void stopTheBrokers() {
        broker.close();
        other.close();
        mirrorSource.close();
    }

    @Test
    void recordsADataDirectory() throws Exception {
        Files.createDirectories(target);
        RecordedDataTiering tiering = new RecordedDataTiering(broker);
        Files.createDirectories(tiering.store());
        broker.enableSchemaRegistry();
        broker.with("cluster.metadata-snapshot-bytes = 4 KiB")
                .with(tiering.setting())
                .start();
        try (Admin admin = Clients.of(broker).admin()) {
            new RecordedDataTopics(broker, admin).create();
            new RecordedDataTransactions(broker).create(admin);
            new RecordedDataQueue(broker).create(admin);
            new RecordedDataPlacement(broker).create(admin);
            tiering.create(admin);
            new RecordedDataSchemas(broker).create();
            new RecordedDataMirror(broker).create(mirrorSource.start());
            AccessSettings.create(admin);
            use(admin, 0);
            awaitMetadataSnapshot(admin);
        }
        Path stopped = target.resolve("broker-stopped.zip");
        writeContents(stopped);
        broker.terminate();
        assertThat(broker.awaitEnd().exitCode()).isZero();
        RecordedDataArchive.pack(broker.dataDir(), stopped);

        // From now on, the metadata log keeps a record of each change.
        broker.with("cluster.metadata-snapshot-bytes = 4 MiB").start();
        Path killed = target.resolve("broker-killed.zip");
        long flushedBytes;
        try (Admin admin = Clients.of(broker).admin()) {
            use(admin, 1);
            beginAMoveThatCannotEnd(admin);
        }
        broker.kill();

        // Otherwise logs would come to rest, and leave the flush log (rule B5).
        broker.with("log.retention-check-interval = 1h").start();
        try (Admin admin = Clients.of(broker).admin();
                RecordedDataGroups groups = new RecordedDataGroups(Clients.of(broker), admin)) {
            groups.join();
            Clients.of(broker).createTopic(IN_FLUSH_LOG, 1, 1, Map.of());
            flushedBytes = writeToFlushLog();
            writeContents(killed);
            broker.kill();
        }
        try (FileChannel segment = FileChannel.open(lastSegment(IN_FLUSH_LOG), StandardOpenOption.WRITE)) {
            segment.truncate(flushedBytes); // as a power failure may
        }
        tearWhatWasWrittenLast();
        RecordedDataArchive.pack(broker.dataDir(), killed);
    }

    @Test
    void recordsTheJournalOfAnApplication() throws Exception {
        Files.createDirectories(target);
        Path journal = target.resolve("journal.zip");
        Path classes = Path.of(RecordedDataApplication.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        run(
                "java",
                "-Xmx256m",
                "-cp",
                BrokerProcess.DISTRIBUTION.resolve("lib/barnabas.jar") + ":" + classes,
                RecordedDataApplication.class.getName(),
                dir.toString(),
                RecordedDataArchive.contentsFile(journal).toString());
        RecordedDataArchive.pack(dir, journal);
    }

    private void writeContents(Path archive) throws Exception {
        RecordedDataReader.read(broker, Long.MAX_VALUE).write(RecordedDataArchive.contentsFile(archive));
    }

    private void use(Admin admin, int run) throws Exception {
        RecordedDataTopics topics = new RecordedDataTopics(broker, admin);
        changeSettings(topics, run);
        topics.write(run);
        try (RecordedDataGroups groups = new RecordedDataGroups(Clients.of(broker), admin)) {
            groups.commit(run);
        }
        new RecordedDataTransactions(broker).write(run);
        new RecordedDataQueue(broker).write(run);
        new RecordedDataSchemas(broker).write(run);
        new RecordedDataMirror(broker).write(mirrorSource, admin, run);
        get(admin.createPartitions(Map.of("never-written", NewPartitions.increaseTo(3 + run)))
                .all());
        barnabas("topic", "create", "deleted", "--replication-factor", "1", "--bootstrap", broker.bootstrap());
        writeTo("deleted", 1);
        barnabas("topic", "delete", "deleted", "--bootstrap", broker.bootstrap());
        moveReplicas(admin, run);
    }

    private void writeTo(String topic, int partitions) {
        try (Producer<byte[], byte[]> producer = Clients.of(broker).producer(Map.of())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(topic, i % partitions, null, ("record " + i).getBytes(UTF_8)));
            }
        }
    }

    /** Writes records that only the flush log has on disk. Returns the size of their segment before them. */
    private long writeToFlushLog() throws Exception {
        FlushLogView flushLog = new FlushLogView(broker, 1);
        try (Producer<byte[], byte[]> producer = Clients.of(broker).producer(Map.of())) {
            for (int i = 0; i < 2; i++) { // rule B4
                producer.send(new ProducerRecord<>(IN_FLUSH_LOG, "flushed".getBytes(UTF_8)))
                        .get();
            }
            long flushedBytes = Files.size(lastSegment(IN_FLUSH_LOG));
            long frames = flushLog.frames();
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>(IN_FLUSH_LOG, "copied".getBytes(UTF_8)))
                        .get();
            }
            assertThat(flushLog.frames()).isGreaterThanOrEqualTo(frames + 3);
            return flushedBytes;
        }
    }

    private static void changeSettings(RecordedDataTopics topics, int run) throws Exception {
        topics.set(new ConfigResource(ConfigResource.Type.BROKER, ""), "log.retention.ms", "-1");
        topics.set(new ConfigResource(ConfigResource.Type.BROKER, "1"), "log.index.interval.bytes", "" + (100 + run));
        topics.set(
                new ConfigResource(ConfigResource.Type.GROUP, "set"),
                "consumer.session.timeout.ms",
                "" + (50_000 + run));
        topics.set("never-written", "retention.bytes", "" + (1_000 + run));
    }

    /** Gives the other broker replicas and a vote, and takes both back. */
    private void moveReplicas(Admin admin, int run) throws Exception {
        String topic = "moved-" + run;
        other.start();
        barnabas(
                "topic",
                "create",
                topic,
                "--partitions",
                "2",
                "--replication-factor",
                "2",
                "--bootstrap",
                broker.bootstrap());
        writeTo(topic, 2);
        String management = broker.management().getAuthority();
        barnabas("cluster", "voters", "add", "2", "--management", management);
        barnabas("cluster", "voters", "remove", "2", "--management", management);
        var toTheFirst = Optional.of(new NewPartitionReassignment(List.of(1)));
        get(admin.alterPartitionReassignments(
                        Map.of(new TopicPartition(topic, 0), toTheFirst, new TopicPartition(topic, 1), toTheFirst))
                .all());
        await("the other broker has no replicas")
                .atMost(Duration.ofSeconds(60))
                .until(() ->
                        get(admin.listPartitionReassignments().reassignments()).isEmpty());
        other.terminate();
        assertThat(other.awaitEnd().exitCode()).isZero();
    }

    /** The other broker has stopped. */
    private void beginAMoveThatCannotEnd(Admin admin) throws Exception {
        get(admin.createTopics(List.of(new NewTopic("moving", Map.of(0, List.of(1)))))
                .all());
        writeTo("moving", 1);
        get(admin.alterPartitionReassignments(
                        Map.of(new TopicPartition("moving", 0), Optional.of(new NewPartitionReassignment(List.of(2)))))
                .all());
    }

    private static void barnabas(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(BrokerProcess.DISTRIBUTION.resolve("bin/barnabas").toString()));
        command.addAll(List.of(arguments));
        run(command.toArray(String[]::new));
    }

    private static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    }

    private void awaitMetadataSnapshot(Admin admin) throws Exception {
        for (int i = 0; !broker.log().contains("metadata snapshot at="); i++) {
            assertThat(i).as("topics without a snapshot").isLessThan(500);
            String topic = "in-the-way-of-a-snapshot-" + i;
            get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all());
            get(admin.deleteTopics(List.of(topic)).all());
        }
    }

    /** Appends incomplete data, as a power failure leaves them: the beginning of a batch, of a frame and of a line. */
    private void tearWhatWasWrittenLast() throws IOException {
        Path segment = lastSegment("codecs");
        appendBeginning(segment, nextBatch(segment));
        Path stateLog = broker.dataDir().resolve("state.log");
        appendBeginning(stateLog, Files.readAllBytes(stateLog));
        try (Stream<Path> files = Files.list(broker.dataDir().resolve("events"))) {
            Path events = files.filter(file -> file.toString().endsWith(".jsonl"))
                    .max(Path::compareTo)
                    .orElseThrow();
            appendBeginning(events, Files.readAllBytes(events));
        }
    }

    private Path lastSegment(String topic) {
        return broker.partitionFolder(topic, 0)
                .resolve(broker.segments(topic, 0).lastKey());
    }

    /** A batch that could follow the last one of a segment. */
    private static byte[] nextBatch(Path segment) throws IOException {
        long end = 0;
        for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                .batches()) {
            end = batch.nextOffset();
        }
        MemoryRecords next = MemoryRecords.withRecords(
                end,
                Compression.NONE,
                new SimpleRecord("torn, and never acknowledged".repeat(4).getBytes(UTF_8)));
        return Utils.toArray(next.buffer());
    }

    private static void appendBeginning(Path file, byte[] bytes) throws IOException {
        Files.write(file, Arrays.copyOf(bytes, TORN_BYTES), StandardOpenOption.APPEND);
    }
}
