package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Lets a client copy lines while a broker dies. Each program in {@code src/test/ecosystem/clients} does this with another
 * client:
 *
 * <ul>
 *   <li>It writes the lines of its standard input into the topic NAME-in.
 *   <li>The group NAME-copy copies them into NAME-out. Clients with transactions copy twice. They write "aborted" before
 *       the lines of the first transaction, and abort it.
 *   <li>The group NAME-print prints the copies, and commits without transactions.
 * </ul>
 *
 * @param name the first part of the names of topics and groups
 * @param needed the coordinators that must not move, because this client would hang. The broker that dies is another one.
 */
record CopyingClient(Brokers brokers, String name, Set<CoordinatorType> needed) {
    private static final Path PROGRAMS = Program.SOURCES.resolve("clients");
    private static final Pattern COPY = Pattern.compile("(aborted )?line \\d+");
    private static final Duration END_MAX = Duration.ofMinutes(1);

    /**
     * Runs such a program, and returns the committed copies.
     *
     * @param interpreter the command that runs it
     * @param arguments those before the addresses of the brokers and the name
     */
    List<String> run(
            Path folder, Map<String, String> environment, String interpreter, String program, String... arguments)
            throws Exception {
        String in = name + "-in";
        String out = name + "-out";
        brokers.createTopic(in, 1);
        brokers.createTopic(out, 1);
        brokers.electPreferredLeaders();
        List<String> command =
                new ArrayList<>(List.of(interpreter, PROGRAMS.resolve(program).toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of(brokers.bootstrap(), name));
        try (Program client = Program.start(folder.resolve("out"), environment, command);
                Admin admin = brokers.clients().admin()) {
            Feed lines = (from, to) -> client.write(Feed.lines(from, to));
            lines.feed(client, () -> printed(client), () -> brokers.killLeaderExcept(spared(admin), in));
            client.endInput();
            assertThat(client.awaitEnd(END_MAX)).as(client::output).isZero();
            assertThat(printed(client)).containsExactlyInAnyOrderElementsOf(Feed.lines(0, Feed.COUNT));
            assertThat(committed(admin, name + "-copy", in)).isGreaterThan(last(in));
            assertThat(committed(admin, name + "-print", out)).isGreaterThan(last(out));
        }
        return brokers.values(out);
    }

    /** Clients print other lines, too. A client prints a line again if it could not commit the first time. */
    private static List<String> printed(Program program) {
        return program.lines().stream()
                .filter(COPY.asMatchPredicate())
                .distinct()
                .toList();
    }

    private Set<Integer> spared(Admin admin) throws Exception {
        Set<Integer> spared = new HashSet<>();
        if (needed.contains(CoordinatorType.GROUP)) {
            String group = name + "-copy";
            spared.add(get(admin.describeConsumerGroups(List.of(group))
                            .describedGroups()
                            .get(group))
                    .coordinator()
                    .id());
        }
        if (needed.contains(CoordinatorType.TRANSACTION)) {
            spared.add(get(admin.describeTransactions(List.of(name)).description(name))
                    .coordinatorId());
        }
        return spared;
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(30, TimeUnit.SECONDS);
    }

    private long last(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = brokers.clients()
                .readAll(topic, Map.of("isolation.level", "read_committed"))
                .get(0);
        return records.getLast().offset();
    }

    private static long committed(Admin admin, String group, String topic) throws Exception {
        return get(admin.listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().requireStable(true))
                        .partitionsToOffsetAndMetadata())
                .get(new TopicPartition(topic, 0))
                .offset();
    }
}
