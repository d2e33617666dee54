package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.common.Terminal;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A {@code --dry-run} of the commands for groups announces what the same command without it does. */
class GroupDryRunIT {
    private record Ended(int exitCode, String out, String err) {}

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private final Clients clients = Clients.of(broker);

    private static Ended group(String... arguments) {
        List<String> all = new ArrayList<>(List.of("group"));
        all.addAll(List.of(arguments));
        all.addAll(List.of("--bootstrap", broker.bootstrap()));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new Terminal(
                        InputStream.nullInputStream(), out, new PrintStream(err, true, StandardCharsets.UTF_8), ""),
                all.toArray(String[]::new));
        return new Ended(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void groupsThatTheBrokerWouldNotChangeAreAnnounced() throws Exception {
        clients.createTopic("orders", 1, 1, Map.of());
        clients.fill("orders", 1, 10);
        var position = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(3));
        try (Admin admin = clients.admin();
                Consumer<byte[], byte[]> member = clients.consumer(Map.of("group.id", "busy"))) {
            admin.alterConsumerGroupOffsets("idle", position).all().get(20, TimeUnit.SECONDS);
            member.subscribe(List.of("orders"));
            await("the member reads")
                    .until(() -> member.poll(Duration.ofMillis(100)).count() > 0);
            member.commitSync();

            Ended planned = group("seek", "busy", "--to", "start", "--dry-run");
            Ended refused = group("seek", "busy", "--to", "start");
            assertThat(planned.out()).contains("orders").endsWith("Nothing was changed: --dry-run.\n");
            assertThat(refused.err()).isEqualTo("barnabas: The group has members; stop them first.\n");
            assertThat(List.of(planned.exitCode(), planned.err()))
                    .isEqualTo(List.of(refused.exitCode(), refused.err()));

            Ended announced = group("delete", "busy", "idle", "none", "--dry-run");
            Ended done = group("delete", "busy", "idle", "none");
            assertThat(announced.out()).isEqualTo("Group 'idle' with its offsets in 1 partitions would be deleted.\n");
            assertThat(done.out()).isEqualTo("Group 'idle' was deleted.\n");
            assertThat(done.err()).contains("'busy' was not deleted: it has members", "'none' was not deleted");
            assertThat(announced.err()).isEqualTo(done.err().replace("was not deleted", "would not be deleted"));
            assertThat(announced.exitCode()).isEqualTo(done.exitCode());
        }
    }
}
