package barnabas.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.Main;
import barnabas.cli.common.Terminal;
import barnabas.gateway.admin.AdminBroker;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicCreateCommandTest {
    private static final String WARNING = "barnabas: With 2 replicas, the failure of one broker stops writes to its"
            + " partitions. 3 replicas tolerate one failure.\n";

    @TempDir
    Path dataDirectory;

    @Test
    void twoReplicasGiveAWarningAlsoWhenTheyAreTheDefault() throws Exception {
        try (AdminBroker broker = new AdminBroker(dataDirectory)) {
            broker.register(8);
            assertThat(errorsOfCreating(broker, "asked", "--replication-factor", "2"))
                    .isEqualTo(WARNING);
            assertThat(errorsOfCreating(broker, "default-of-two-brokers")).isEqualTo(WARNING);
            assertThat(errorsOfCreating(broker, "single", "--replication-factor", "1"))
                    .isEmpty();
            broker.register(9);
            assertThat(errorsOfCreating(broker, "default-of-three-brokers")).isEmpty();
        }
    }

    private static String errorsOfCreating(AdminBroker broker, String topic, String... options) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                InputStream.nullInputStream(), out, new PrintStream(err, true, StandardCharsets.UTF_8), "");
        String[] command = {"topic", "create", topic, "--bootstrap", broker.bootstrap()};
        String[] all = Stream.of(command, options).flatMap(Arrays::stream).toArray(String[]::new);
        assertThat(Main.run(terminal, all)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualToNormalizingNewlines("Topic '" + topic + "' was created.\n");
        return err.toString(StandardCharsets.UTF_8);
    }
}
