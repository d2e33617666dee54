package barnabas.cli.cluster;

import barnabas.cli.common.BalanceQuery;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.Terminal;
import barnabas.config.BalanceMode;
import barnabas.config.BalanceRows;
import barnabas.management.balance.BalanceViews.Balance;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code barnabas cluster balance} (rule W17). Kafka's protocol has no request for the plan, so the command uses the
 * management port. Only the mode is set over a Kafka port, which needs no {@code management.writable}.
 */
@Command(
        name = "balance",
        description = {
            "Show which replicas and leaderships the cluster plans to move, and why; set what it may do by itself.",
            "Without --mode and --release, nothing is changed."
        },
        footer = {
            "",
            "The command asks the management port. --mode also uses a Kafka port: without --bootstrap, one of those",
            "that the management port names.",
            "",
            "Examples:",
            "  barnabas cluster balance",
            "  barnabas cluster balance --mode on --wait",
            "  barnabas cluster balance --release orders"
        })
final class ClusterBalanceCommand extends KafkaCommand {
    private static final int TEXT_ROWS = 50;
    private static final int ROWS_MAX = 10_000;
    private static final long POLL_MS = 1000;

    @Mixin
    private final ManagementAddress management = new ManagementAddress();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Option(
            names = "--mode",
            paramLabel = "off|repair|on",
            description = "Set what the cluster does without being asked: nothing, repairs, or also evening out")
    private @Nullable String mode;

    @Option(
            names = "--wait",
            description = "Show the progress until nothing moves any more. The exit code is 1 if a repair or a move"
                    + " is stuck, or if the mode does not allow the moves that are left")
    private boolean waits;

    @Option(
            names = "--release",
            paramLabel = "TOPIC",
            description = "Let the cluster move the partitions of this topic that an operator has placed")
    private @Nullable String release;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most rows of each list, 10000 at most. Default: 50, and 10000 for JSON")
    private @Nullable Integer limit;

    ClusterBalanceCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (mode != null && BalanceMode.of(mode).isEmpty()) {
            throw CommandFailure.usage("--mode '" + mode + "' is not one of off, repair and on.");
        }
        int rows = limit != null ? limit : format.isJson() ? ROWS_MAX : TEXT_ROWS;
        if (rows < 1 || rows > ROWS_MAX) {
            throw CommandFailure.usage("--limit must be from 1 to " + ROWS_MAX + ".");
        }
        if (release != null) {
            release(release);
        }
        if (mode != null) {
            setMode(mode);
        }
        ManagementAddress.Answer first = BalanceQuery.ask(management, rows);
        Balance plan = waits ? await(first, rows) : BalanceQuery.plan(first);
        terminal.print(format.of(plan, new BalanceText(plan)::all));
        String failure = waits ? BalanceWait.failure(plan) : null;
        if (failure != null) {
            throw CommandFailure.failed(failure);
        }
        return 0;
    }

    private void release(String topic) throws InterruptedException, IOException {
        String error = management
                .post("/api/balance/release", Format.json(Map.of("topic", topic)))
                .error();
        if (error != null) {
            throw CommandFailure.failed("The request to release '" + topic + "' has failed: " + error);
        }
        note("The balancer may move all partitions of " + topic + " now.");
    }

    private void setMode(String wanted) throws InterruptedException, ExecutionException, IOException {
        // An older controller would keep the setting and ignore it. Other errors must not prevent --mode off.
        BalanceQuery.requireSupport(BalanceQuery.ask(management, 1));
        JsonNode cluster = management.get("/api/brokers").as(JsonNode.class);
        connection.defaultTo(addresses(cluster));
        try (Admin admin = connection.admin()) {
            if (!admin.describeCluster()
                    .clusterId()
                    .get()
                    .equals(cluster.path("clusterId").asText())) {
                throw CommandFailure.usage(
                        "The Kafka port " + connection.bootstrap() + " and the management port belong"
                                + " to different clusters, so the mode was not set: correct --bootstrap or --management.");
            }
            ConfigEntry entry = new ConfigEntry(BalanceRows.MODE.requiredBrokerName(), wanted);
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        note("The mode is " + wanted + " now.");
        if (wanted.equals(BalanceMode.ON.label())) {
            note("Partitions that an operator placed before feature level 3 have no mark, so they may move too.");
        }
    }

    private static String addresses(JsonNode cluster) {
        List<String> addresses = new ArrayList<>();
        for (JsonNode broker : cluster.path("brokers")) {
            if (broker.path("alive").asBoolean()) {
                addresses.add(Utils.formatAddress(
                        broker.path("host").asText(), broker.path("port").asInt()));
            }
        }
        return String.join(",", addresses);
    }

    /** With JSON, the standard output has nothing else. */
    private void note(String sentence) throws IOException {
        if (format.isJson()) {
            terminal.err().println(sentence);
        } else {
            terminal.print(sentence + "\n");
        }
    }

    /** The first request is not repeated if it reaches no broker, because then the address is probably wrong. */
    private Balance await(ManagementAddress.Answer first, int rows) throws InterruptedException {
        BalanceWait wait = new BalanceWait(terminal.err()::println, nowMs());
        ManagementAddress.Answer answer = first;
        while (true) {
            if (answer != null && BalanceQuery.isUnavailable(answer)) {
                wait.noPlan(String.valueOf(answer.error()), nowMs());
            } else if (answer != null) {
                Balance plan = BalanceQuery.plan(answer);
                if (wait.endsWith(plan, nowMs())) {
                    return plan;
                }
            }
            Thread.sleep(POLL_MS);
            try {
                answer = BalanceQuery.ask(management, rows);
            } catch (CommandFailure unreachable) {
                answer = null;
                wait.noPlan(String.valueOf(unreachable.getMessage()), nowMs());
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
