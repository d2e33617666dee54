package barnabas.cli.cluster;

import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.OperationNotAttemptedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas cluster remove}: makes the cluster forget a broker (rule W10). */
@Command(
        name = "remove",
        description = {
            "Make the cluster forget a broker that was drained and stopped.",
            "A broker that starts with its number afterwards joins like a new one."
        },
        footer = {"", "Example:", "  barnabas cluster remove 4"})
final class ClusterRemoveCommand extends KafkaCommand {
    /** The cluster gives up a silent member after a minute (rule F2). */
    private static final Duration WAIT_MAX = Duration.ofSeconds(90);

    private static final long POLL_MS = 500;

    @Parameters(paramLabel = "N", description = "The number of the broker")
    private int broker;

    ClusterRemoveCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            long deadline = System.nanoTime() + WAIT_MAX.toNanos();
            for (int attempt = 0; !remove(admin, deadline); attempt++) {
                if (attempt == 0) {
                    terminal.err()
                            .println("barnabas: Broker " + broker + " does not respond. Waiting until the cluster has"
                                    + " given it up, which can take a minute.");
                }
                Thread.sleep(POLL_MS);
            }
            terminal.print("Broker " + broker + " was removed. If it is in cluster.seeds of the other brokers, take it"
                    + " out there.\n");
            return 0;
        }
    }

    /** False if it is too early. */
    private boolean remove(Admin admin, long deadline) throws InterruptedException, ExecutionException {
        try {
            admin.unregisterBroker(broker).all().get();
            return true;
        } catch (ExecutionException refused) {
            if (refused.getCause() instanceof OperationNotAttemptedException && System.nanoTime() - deadline < 0) {
                return false;
            }
            throw refused;
        }
    }
}
