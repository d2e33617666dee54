package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.GuideBlocks;
import barnabas.it.cluster.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs MirrorMaker 2 with the configuration and the commands of {@code docs/operating/mirror-maker.md}. */
public record MirrorMaker(Path folder) {
    /** One broker is enough for the internal topics of an Apache Kafka with these settings. */
    public static final Map<String, String> ONE_BROKER = Map.of(
            "transaction.state.log.replication.factor", "1",
            "transaction.state.log.min.isr", "1",
            "transaction.state.log.num.partitions", "1",
            "offsets.topic.num.partitions", "1");

    static final Duration COPIED_MAX = Duration.ofMinutes(3);

    private static final Path PAGE = Path.of("docs/operating/mirror-maker.md");

    /** The configuration of step 1. */
    public static String config(Cluster kafka, Cluster barnabas) throws Exception {
        return block("properties", 0)
                .replace("kafka-1:9092,kafka-2:9092", kafka.bootstrap())
                .replace("barnabas-1:9092,barnabas-2:9092", barnabas.bootstrap());
    }

    static String reversedOffsets() throws Exception {
        return block("properties", 1);
    }

    static String backAfterAMirror() throws Exception {
        return block("properties", 2);
    }

    public Program start(List<String> jvmOptions, String config) throws Exception {
        Path file = Files.writeString(folder.resolve("migrate.properties"), config);
        return ConnectWorker.java(
                folder.resolve("mirror-maker.out"),
                jvmOptions,
                "org.apache.kafka.connect.mirror.MirrorMaker",
                file.toString());
    }

    /** Runs the command of step 4. On the way back, it gets the addresses in reverse. */
    public void awaitCopied(Cluster from, Cluster to) throws Exception {
        Map<String, String> environment = Map.of(
                "PATH", BrokerProcess.DISTRIBUTION.resolve("bin").toAbsolutePath() + ":" + System.getenv("PATH"),
                "KAFKA", from.bootstrap(),
                "BARNABAS", to.bootstrap());
        try (Program command =
                Program.start(folder.resolve("copied.out"), environment, List.of("bash", "-e", "-c", block("sh", 0)))) {
            assertThat(command.awaitEnd(COPIED_MAX)).as(command::output).isZero();
        }
    }

    private static String block(String language, int index) throws Exception {
        return GuideBlocks.of(PAGE, language).get(index);
    }
}
