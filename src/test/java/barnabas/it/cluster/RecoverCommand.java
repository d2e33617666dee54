package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.testkit.process.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The commands that an operator runs in a recovery. */
public final class RecoverCommand {
    private static final Path BARNABAS = BrokerProcess.DISTRIBUTION.resolve("bin/barnabas");

    public record Ended(int exitCode, String said) {}

    private RecoverCommand() {}

    static Ended recover(Node node, String... options) throws Exception {
        BrokerProcess broker = ((BarnabasNode) node).broker();
        List<String> command = new ArrayList<>(List.of(
                BARNABAS.toAbsolutePath().toString(),
                "cluster",
                "recover",
                "--config",
                broker.folder().resolve("node.conf").toString()));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .directory(broker.folder().toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), said);
    }

    /** Wipes all other brokers, which must be stopped too, and lets each partition continue on the survivor. */
    public static Ended recoverAlone(Cluster cluster, Node survivor) throws Exception {
        List<String> options = new ArrayList<>(List.of("--unsafe", "--yes"));
        for (Node lost : cluster.nodes()) {
            if (!Objects.equals(lost, survivor)) {
                Folders.delete(lost.dataDir());
                options.add("--lost=" + lost.id());
            }
        }
        return recover(survivor, options.toArray(String[]::new));
    }

    /** What {@code barnabas doctor} prints when it asks broker 1. */
    static String doctor(Cluster cluster) {
        return CommandRun.of("doctor --bootstrap " + cluster.node(1).bootstrap() + " --management "
                        + cluster.broker(1).management().getAuthority())
                .out();
    }
}
