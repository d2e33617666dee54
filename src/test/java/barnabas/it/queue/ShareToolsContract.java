package barnabas.it.queue;

import static barnabas.it.Jobs.numbers;
import static barnabas.it.queue.Mode.EXPLICIT_LIMIT;
import static barnabas.it.queue.Mode.IMPLICIT_BATCHES;
import static barnabas.it.queue.TestQueue.got;
import static barnabas.it.queue.Worker.deliveries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.KafkaTools;
import barnabas.it.ToolSession;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's tools for share groups, and other versions of its share consumer, each in a process of its version. */
abstract class ShareToolsContract extends ShareContract {
    private static final String TOOLS = "org.apache.kafka.tools.";
    private static final String SHARE_GROUPS = TOOLS + "consumer.group.ShareGroupCommand";
    private static final String CONSUMER_GROUPS = TOOLS + "consumer.group.ConsumerGroupCommand";
    private static final String CONSOLE = TOOLS + "consumer.ConsoleShareConsumer";
    private static final String GROUPS_TOPIC = "__consumer_offsets";
    private static final Map<String, ToolSession> sessions = new HashMap<>();

    /** The version of the tools. Null is that of the build. */
    private String version;

    @TempDir
    private Path folder;

    @AfterAll
    static void endTheSessions() {
        sessions.values().forEach(ToolSession::close);
        sessions.clear();
    }

    static Stream<Arguments> versionsAndModes() {
        return Stream.of("4.2.2", "4.3.2")
                .flatMap(version -> Stream.of(Mode.values()).map(mode -> Arguments.of(version, mode)));
    }

    @ParameterizedTest
    @MethodSource("versionsAndModes")
    void otherVersionsOfTheConsumerWorkInEachMode(String other, Mode mode) throws Exception {
        version = other;
        queue.send("ACCEPT", "RELEASE", "REJECT", "RENEW");
        List<String> expected = new ArrayList<>(List.of("ACCEPT#1", "RELEASE#1", "REJECT#1", "RENEW#1"));
        if (mode.isExplicit()) {
            expected.addAll(List.of("RELEASE#2", "RENEW#1"));
        }

        var printed = session()
                .run(WorkerProgram.class.getName(), bootstrap(), queue.name(), mode.name(), "" + expected.size());

        assertThat(printed.text()).contains("kafka-clients-" + other + ".jar\n");
        assertThat(printed.text().lines().skip(1)).containsExactlyInAnyOrderElementsOf(expected);
        queue.assertNothingIsLeft();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"4.2.2", "4.3.2"})
    void aGroupWithAMemberIsListedAndDescribedButCannotBeChanged(String other) throws Exception {
        version = other;
        String name = queue.name();
        queue.send("a", "b", "c");
        long next = queue.firstOffset() + 1;
        got(queue.reset(queue.partition(), next));
        queue.worker(EXPLICIT_LIMIT, Map.of("client.id", "worker")).take();
        queue.awaitOffsets(next, 2);
        Path settings = Files.writeString(folder.resolve("admin.properties"), "client.id=operator");

        assertThat(rows(groups("--list --command-config " + settings))).containsExactly(name);
        assertThat(rows(groups("--list --state"))).containsExactly(name + " Stable");
        assertThat(rows(groups("--list --state stable"))).containsExactly(name + " Stable");
        assertThat(rows(groups("--list --state empty,dead"))).isEmpty();
        assertThat(rows(run(TOOLS + "GroupsCommand", "--list --share"))).containsExactly(name + " Share share");
        assertThat(rows(run(CONSUMER_GROUPS, "--list"))).isEmpty();

        String offsets = "%s %s 0 %d 2".formatted(name, name, next);
        assertThat(rows(group("--describe --timeout 20000"))).containsExactly(offsets);
        assertThat(rows(groups("--describe --all-groups --offsets"))).containsExactly(offsets);
        assertRow(group("--describe --offsets --verbose"), name + " 0 (\\d+|-) " + next + " 2");
        assertRow(group("--describe --members"), "\\S+ /127.0.0.1 worker 1 " + name + ":0");
        assertRow(group("--describe --members --verbose"), "\\S+ /127.0.0.1 worker 1 [1-9] " + name + ":0");
        assertRow(group("--describe --state"), bootstrap() + " \\(1\\) Stable 1");
        assertRow(group("--describe --state --verbose"), bootstrap() + " \\(1\\) Stable ([1-9]) \\1 1");

        assertThat(group("--reset-offsets --all-topics --to-earliest --execute"))
                .contains("is not empty");
        assertThat(group("--delete-offsets --topic " + name)).contains("Error").containsIgnoringCase("empty");
        assertThat(group("--delete")).contains("could not be deleted");
        queue.awaitOffsets(next, 2);
    }

    @Test
    void offsetsAreResetToTheStartTheEndAndATime() throws Exception {
        String name = queue.name();
        Instant hourAgo = Instant.now().minusSeconds(3600);
        queue.write(
                Map.of(),
                List.of(
                        new ProducerRecord<>(name, 0, hourAgo.minusSeconds(60).toEpochMilli(), "", "old"),
                        new ProducerRecord<>(name, "new")));
        long second = queue.firstOffset() + 1;
        String time = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS").format(hourAgo.atZone(ZoneOffset.UTC));

        assertRow(group("--reset-offsets --to-latest --execute --topic " + name), name + " 0 " + (second + 1));
        queue.awaitOffsets(second + 1, 0);
        assertRow(group("--reset-offsets --all-topics --dry-run --to-datetime " + time), name + " 0 " + second);
        queue.awaitOffsets(second + 1, 0);
        group("--reset-offsets --all-topics --execute --to-datetime " + time);
        queue.awaitOffsets(second, 1);
        group("--reset-offsets --to-earliest --execute --topic " + name + ":0");

        queue.awaitOffsets(0, 2);
        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(2))).containsExactly("old#1", "new#1");
    }

    @Test
    void aShareGroupContinuesWhereAConsumerGroupHasStopped() throws Exception {
        queue.send("a", "b", "c");
        long second = queue.firstOffset() + 1;
        String consumers = queue.name() + "-consumers";
        got(queue.admin()
                .alterConsumerGroupOffsets(consumers, Map.of(queue.partition(), new OffsetAndMetadata(second)))
                .all());
        String export = "--reset-offsets --all-topics --to-current --dry-run --export";
        Path file = Files.writeString(
                folder.resolve("offsets.csv"), run(CONSUMER_GROUPS, export + " --group " + consumers));

        group("--reset-offsets --execute --from-file " + file);
        queue.awaitOffsets(second, 2);
        assertThat(group(export)).isEqualTo(Files.readString(file));
        group("--reset-offsets --all-topics --execute --to-offset " + (second + 1));

        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(1))).containsExactly("c#1");
    }

    @Test
    void offsetsAndGroupsAreDeleted() throws Exception {
        String create = "--reset-offsets --to-earliest --execute --topic " + queue.name();
        group(create);

        assertThat(rows(group("--delete-offsets --topic " + queue.name())))
                .containsExactly(queue.name() + " Successful");
        assertThat(group("--describe")).contains("has no offset information");
        assertThat(group("--delete")).contains("was successful");
        assertThat(group("--describe")).contains("Error", queue.name());

        group(create);
        assertThat(groups("--delete --all-groups")).contains("was successful", "'" + queue.name() + "'");
        assertThat(groups("--list")).isEmpty();
    }

    @Test
    void theConsoleConsumerReleasesRejectsAndAccepts() throws Exception {
        String options = "--max-messages 1 --formatter-property print.delivery=true --topic %s --group %s"
                .formatted(queue.name(), queue.name());
        queue.send("a");

        assertThat(run(CONSOLE, options + " --release")).startsWith("Delivery:1\ta\n");
        assertThat(run(CONSOLE, options + " --reject")).startsWith("Delivery:2\ta\n");
        queue.send("b");
        assertThat(run(CONSOLE, options)).startsWith("Delivery:1\tb\n");
        queue.assertNothingIsLeft();
    }

    @Test
    void thePerformanceTestConsumesAllRecords() throws Exception {
        queue.send(queue.partition(), numbers(0, 5000));

        String printed = run(
                TOOLS + "ShareConsumerPerformance",
                "--num-records 5000 --threads 2 --timeout 50000 --topic %s --group %s"
                        .formatted(queue.name(), queue.name()));

        assertThat(printed).containsPattern(", 5000, \\d+\n");
        queue.assertNothingIsLeft();
    }

    /** In Barnabas, the topic also has the state of share partitions, which the formatters skip (rule Q6). */
    @Test
    void theFormattersReadTheTopicOfTheGroups() throws Exception {
        queue.send("a");
        queue.worker(IMPLICIT_BATCHES).accept(1);
        queue.closeWorkers();
        String consumers = queue.name() + "-consumers";
        try (var consumer = new Clients(bootstrap()).consumer(Map.of("group.id", consumers))) {
            consumer.subscribe(List.of(queue.name()));
            await().pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();
        }
        var records = new Clients(bootstrap()).readAll(GROUPS_TOPIC);
        assertThat(records.values().stream().flatMap(List::stream).map(record ->
                        (int) ByteBuffer.wrap(record.key()).getShort()))
                .containsAll(isKafka() ? Set.of(15) : Set.of(1000, 1001));

        String shareGroups = format("ShareGroupMessageFormatter", records);
        for (int type = 10; type <= 14; type++) {
            assertThat(shareGroups).contains("{\"type\":%d,\"data\":{\"groupId\":\"%s\"".formatted(type, queue.name()));
        }
        for (String formatter : List.of("OffsetsMessageFormatter", "GroupMetadataMessageFormatter")) {
            assertThat(format(formatter, records))
                    .contains("\"group\":\"" + consumers + "\"")
                    .doesNotContain("\"group\":\"" + queue.name() + "\"");
        }
    }

    private String format(String formatter, Map<Integer, List<ConsumerRecord<byte[], byte[]>>> records)
            throws Exception {
        StringBuilder all = new StringBuilder();
        for (int partition : records.keySet()) {
            int count = records.get(partition).size();
            String printed = run(
                    TOOLS + "consumer.ConsoleConsumer",
                    "--topic %s --partition %d --offset earliest --max-messages %d --formatter %sconsumer.%s"
                            .formatted(GROUPS_TOPIC, partition, count, TOOLS, formatter));
            assertThat(printed).endsWith("Processed a total of " + count + " messages\n");
            all.append(printed);
        }
        return all.toString();
    }

    private String group(String options) throws Exception {
        return groups(options + " --group " + queue.name());
    }

    private String groups(String options) throws Exception {
        return run(SHARE_GROUPS, options);
    }

    private String run(String tool, String options) throws Exception {
        return session()
                .run(tool, ("--bootstrap-server " + bootstrap() + " " + options).split(" "))
                .text();
    }

    private ToolSession session() throws Exception {
        if (!sessions.containsKey(version)) {
            sessions.put(version, KafkaTools.session(version == null ? KafkaTools.jars() : KafkaTools.jars(version)));
        }
        return sessions.get(version);
    }

    /** The rows of a table that begin with the queue's name, with one space between columns. */
    private List<String> rows(String table) {
        return table.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(row -> row.split(" ")[0].equals(queue.name()))
                .toList();
    }

    private void assertRow(String table, String patternAfterTheName) {
        assertThat(rows(table)).as(table).singleElement().asString().matches(queue.name() + " " + patternAfterTheName);
    }
}
