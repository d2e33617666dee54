package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Clients from npm. */
@Tag("ecosystem")
class JavaScriptClientsIT {
    @RegisterExtension
    private static final Brokers brokers = new Brokers();

    @TempDir
    private Path folder;

    @Test
    void kafkajsCopiesOnceAndInOrder() throws Exception {
        CopyingClient client = new CopyingClient(brokers, "kafkajs", Set.of());
        assertThat(copy(client, "kafkajs.js", "kafkajs")).isEqualTo(Feed.lines(0, Feed.COUNT));
    }

    /** This client contains librdkafka. */
    @Test
    void confluentKafkaJavascriptCopiesOnceAndInOrder() throws Exception {
        CopyingClient client = new CopyingClient(brokers, "confluent-kafka-javascript", Set.of());
        assertThat(copy(client, "kafkajs.js", "@confluentinc/kafka-javascript")).isEqualTo(Feed.lines(0, Feed.COUNT));
    }

    /**
     * In a transaction, this client sends offsets only to the coordinator that the group had when the records were read.
     */
    @Test
    void platformaticKafkaCopiesOnceAndInOrder() throws Exception {
        CopyingClient client = new CopyingClient(brokers, "platformatic-kafka", Set.of(CoordinatorType.GROUP));
        assertThat(copy(client, "platformatic.js")).isEqualTo(Feed.lines(0, Feed.COUNT));
    }

    private List<String> copy(CopyingClient client, String program, String... arguments) throws Exception {
        Path modules = Program.install(client.name()).resolve("node_modules");
        return client.run(folder, Map.of("NODE_PATH", modules.toString()), "node", program, arguments);
    }
}
