package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** One mirror of a cluster, handled with the commands that an operator would use. */
public record TestMirror(Cluster cluster, String name) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration COPIED_MAX = Duration.ofSeconds(60);

    /** Writes the source's file on each broker, and creates the mirror. */
    public static TestMirror create(Cluster cluster, String name, String bootstrap, String topics) throws IOException {
        TestMirror mirror = new TestMirror(cluster, name);
        mirror.writeFile("bootstrap.servers=" + bootstrap);
        mirror.run("create", "--topics " + topics).succeeded();
        return mirror;
    }

    public void writeFile(String text) throws IOException {
        for (Node node : cluster.nodes()) {
            Files.writeString(file(node), text);
        }
    }

    Path file(Node node) throws IOException {
        Path folder = cluster.broker(node.id()).folder().resolve("mirrors");
        return Files.createDirectories(folder).resolve(name + ".properties");
    }

    public CommandRun run(String command, String options) {
        String certificate =
                cluster.tls() == null ? "" : " --client-config " + cluster.tls().clientConfig();
        return CommandRun.of(
                String.join(" ", "mirror", command, name, "--management", management() + certificate, options)
                        .strip());
    }

    private BrokerProcess liveBroker() {
        return cluster.broker(cluster.nodes().stream()
                .filter(Node::isAlive)
                .findFirst()
                .orElseThrow()
                .id());
    }

    String management() {
        return liveBroker().management().getAuthority();
    }

    public MirrorViews.Mirror describe() throws IOException {
        return JSON.readValue(run("describe", "--format json").succeeded(), MirrorViews.Mirror.class);
    }

    List<MirrorPartition> partitions(String topic) throws IOException {
        return describe().partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    /** Waits until the topic exists, and all its partitions are in this state for this reason. */
    void awaitState(String topic, String state, String reason) {
        await().atMost(COPIED_MAX)
                .untilAsserted(() -> assertThat(partitions(topic))
                        .isNotEmpty()
                        .allSatisfy(partition -> assertThat(partition.state() + ": " + partition.reason())
                                .startsWith(state)
                                .containsPattern(reason)));
    }

    /** Waits until each partition of these topics ends where it ends at the source now. */
    public void awaitLevel(Cluster source, String... topics) throws Exception {
        for (String topic : topics) {
            List<Long> ends = new ArrayList<>();
            for (TopicPartitionInfo partition : source.describe(topic).partitions()) {
                ends.add(source.offset(new TopicPartition(topic, partition.partition()), OffsetSpec.latest()));
            }
            awaitEnds(topic, ends);
        }
    }

    public void awaitEnds(String topic, List<Long> ends) {
        await().atMost(COPIED_MAX).untilAsserted(() -> {
            List<MirrorPartition> partitions = partitions(topic);
            assertThat(partitions)
                    .as(partitions.toString())
                    .extracting(MirrorPartition::end)
                    .isEqualTo(ends);
        });
    }

    /** Promotes all topics, or the named ones. */
    public String promote(String... topics) {
        return run("promote", "--force " + String.join(" ", topics)).succeeded();
    }

    /** The events of this kind on all brokers, as JSON. */
    public String events(String kind) throws IOException, InterruptedException {
        return liveBroker().get("/api/events?kind=" + kind);
    }
}
