package barnabas.released;

import static barnabas.released.RecordedDataTopics.SEQUENCES;
import static barnabas.released.RecordedDataTopics.SEQUENCES_SENT;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens data directories of released brokers with today's broker. {@link RecordedDataRecorderIT} has recorded them. */
class RecordedDataIT {
    private static final Pattern PRODUCER = Pattern.compile("producer (\\d+) of " + SEQUENCES + "-(\\d+) = .*");
    private static final Pattern OFFSETS =
            Pattern.compile("offsets (?!" + SEQUENCES + ")(.+)-(\\d+) = start \\d+, end (\\d+)");

    /** How many of a producer's last batches a broker recognizes. */
    private static final int REMEMBERED = 5;

    /** The recorded data become older and older, but none of them may expire. */
    private static final List<String> NOTHING_EXPIRES = List.of(
            "groups.offsets-retention = 20000d",
            "groups.consumer.session-timeout-max = 1h",
            "groups.consumer.session-timeout = 1h",
            "limits.producer-age = 20000d",
            "log.cleaner.check-interval = 1d");

    @RegisterExtension
    final BrokerProcess broker = BrokerProcess.create();

    @AfterEach
    void stopTheBroker() {
        broker.close();
    }

    /**
     * Whether replicas of this partition have moved, or it has just been promoted. Then membership changes follow its
     * last record, which clients do not see.
     */
    private static boolean endsWithMembership(String partition) {
        return partition.startsWith("moved-") || partition.startsWith(RecordedDataMirror.MIRRORED);
    }

    static Stream<Path> ofTheNewestRelease() throws IOException {
        return RecordedDataArchive.recorded("broker").filter(Released::isOfNewest);
    }

    static Stream<Path> ofOlderReleases() throws IOException {
        return RecordedDataArchive.recorded("broker").filter(archive -> !Released.isOfNewest(archive));
    }

    @ParameterizedTest
    @MethodSource("ofTheNewestRelease")
    void aDataDirectoryOfTheNewestReleaseHasItsContentsAndCanBeContinued(Path archive) throws Exception {
        assertThatItOpensAndContinues(archive);
    }

    @ParameterizedTest
    @MethodSource("ofOlderReleases")
    @Tag("cluster")
    @Tag("side-by-side")
    void aDataDirectoryOfAnOlderReleaseHasItsContentsAndCanBeContinued(Path archive) throws Exception {
        assertThatItOpensAndContinues(archive);
    }

    private void assertThatItOpensAndContinues(Path archive) throws Exception {
        RecordedData recorded = RecordedDataArchive.contents(archive);
        long events = recorded.lines().filter(line -> line.startsWith("event ")).count();
        if (RecordedDataSchemas.areIn(recorded)) {
            broker.enableSchemaRegistry();
        }
        startOn(archive);
        assertThat(recorded.differences(RecordedDataReader.read(broker, events)))
                .as("%s, opened by today's broker, differs from what the release answered", archive)
                .isEmpty();
        new RecordedDataQueue(broker).assertThatItContinues(recorded);
        new RecordedDataSchemas(broker).assertThatIdsContinue(recorded);
        new RecordedDataMirror(broker).assertThatItCanBePromoted(recorded);
        assertThatProducersContinue(recorded);
        assertThatOffsetsContinue(recorded);
        RecordedDataTransactions.commitPrepared(broker, recorded);
        new RecordedDataPlacement(broker).assertThatItIsStillMarked(recorded);
    }

    private void startOn(Path archive) throws IOException {
        RecordedDataArchive.unpack(archive, broker.dataDir());
        movePeers(broker.dataDir().resolve("peers"));
        NOTHING_EXPIRES.forEach(broker::with);
        RecordedDataTiering tiering = new RecordedDataTiering(broker);
        if (Files.exists(tiering.store())) {
            broker.with(tiering.setting());
        }
        broker.with(RecordedDataTransactions.SETTING)
                .with(RecordedDataQueue.SETTING)
                .with("security.authorization = observe");
        broker.with("broker-id = " + brokerId(broker.dataDir()));
        try {
            broker.start();
        } catch (ConditionTimeoutException notStarted) {
            throw new AssertionError("today's broker does not start on " + archive + ":\n" + broker.log(), notStarted);
        }
    }

    private static String brokerId(Path dataDir) throws IOException {
        return Files.readAllLines(dataDir.resolve("meta")).stream()
                .filter(line -> line.startsWith("broker.id="))
                .map(line -> line.substring("broker.id=".length()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Replaces the address of the other recorded broker by free ports, because another program may use its old ports
     * today.
     */
    private static void movePeers(Path peers) throws IOException {
        if (Files.exists(peers)) {
            List<Integer> free = FreePorts.take(2);
            Files.writeString(
                    peers, Files.readString(peers).replaceAll(":\\d+:\\d+", ":" + free.get(0) + ":" + free.get(1)));
        }
    }

    /**
     * A batch that the old version has acknowledged is recognized as a duplicate, and the next sequence number is
     * accepted.
     */
    private void assertThatProducersContinue(RecordedData recorded) {
        List<Matcher> producers =
                recorded.lines().map(PRODUCER::matcher).filter(Matcher::matches).toList();
        assertThat(producers).isNotEmpty();
        try (RecordedDataProducer client = new RecordedDataProducer(broker)) {
            for (Matcher producer : producers) {
                long id = Long.parseLong(producer.group(1));
                TopicPartition partition = new TopicPartition(SEQUENCES, Integer.parseInt(producer.group(2)));
                for (int sequence = SEQUENCES_SENT - REMEMBERED; sequence <= SEQUENCES_SENT; sequence++) {
                    var answer = client.send(partition, id, sequence);
                    assertThat(List.of(Errors.forCode(answer.errorCode()), answer.baseOffset()))
                            .as("answer to producer=%d sequence=%d of %s", id, sequence, partition)
                            .isEqualTo(List.of(Errors.NONE, (long) sequence));
                }
                assertThat(Errors.forCode(
                                client.send(partition, id, SEQUENCES_SENT + 2).errorCode()))
                        .as("answer to producer=%d, which left out a sequence", id)
                        .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
            }
            assertThat(client.newProducerId())
                    .as("a new producer's id")
                    .isGreaterThan(producers.stream()
                            .mapToLong(producer -> Long.parseLong(producer.group(1)))
                            .max()
                            .orElseThrow());
        }
    }

    private void assertThatOffsetsContinue(RecordedData recorded) throws Exception {
        Map<String, Long> ends = new TreeMap<>();
        Map<String, Long> next = new TreeMap<>();
        try (Producer<byte[], byte[]> producer = Clients.of(broker).producer(Map.of())) {
            for (Matcher offsets : recorded.lines()
                    .map(OFFSETS::matcher)
                    .filter(Matcher::matches)
                    .toList()) {
                TopicPartition partition = new TopicPartition(offsets.group(1), Integer.parseInt(offsets.group(2)));
                ends.put(partition.toString(), Long.parseLong(offsets.group(3)));
                var record = new ProducerRecord<>(partition.topic(), partition.partition(), new byte[1], new byte[1]);
                next.put(
                        partition.toString(),
                        producer.send(record).get(30, TimeUnit.SECONDS).offset());
            }
        }
        assertThat(next.keySet()).anyMatch(RecordedDataIT::endsWithMembership);
        next.forEach((partition, offset) -> {
            if (endsWithMembership(partition)) {
                assertThat(offset).as("the next offset of %s", partition).isGreaterThan(ends.remove(partition));
            }
        });
        next.keySet().removeIf(RecordedDataIT::endsWithMembership);
        assertThat(next).as("offsets of the next records").isNotEmpty().isEqualTo(ends);
    }
}
