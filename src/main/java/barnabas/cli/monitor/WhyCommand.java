package barnabas.cli.monitor;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.EventLines;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.PartitionName;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.events.StoredEvent;
import barnabas.management.doctor.ApiReader;
import barnabas.management.doctor.QueueLosses;
import barnabas.management.doctor.QueueState;
import barnabas.management.doctor.StuckQueue;
import barnabas.management.http.PathNames;
import barnabas.model.ShareWait;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas why}: shows the history of a partition or a group, from the events of all brokers. */
@Command(
        name = "why",
        description = {
            "Show the history of a partition: its current leader, and the events of all brokers with their causes.",
            "If consumers wait for a transaction or for the store of a tiered topic, it says so.",
            "Brokers that started or stopped meanwhile are included. --group shows the history of a group,"
                    + " and what the records of a share group wait for."
        },
        footer = {"", "Examples:", "  barnabas why orders-3", "  barnabas why --group billing"})
public final class WhyCommand extends Subcommand {
    private static final String BROKER_EVENT_KINDS =
            "broker-started,broker-stopping,broker-joined,broker-doubted,broker-back,broker-left";

    private static final int EVENTS_MAX = 1000;

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    @Parameters(arity = "0..1", paramLabel = "TOPIC-PARTITION", description = "The partition, such as orders-3")
    private String partition = "";

    @Option(names = "--group", paramLabel = "GROUP", description = "The group, instead of a partition")
    private String group = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "30",
            description = "Number of latest events to show, 1000 at most. Default: 30")
    private int limit;

    public WhyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (partition.isEmpty() == group.isEmpty()) {
            throw CommandFailure.usage("Give a partition, such as orders-3, or a group with --group.");
        }
        return group.isEmpty() ? explainPartition() : explainGroup();
    }

    /** The state comes first, because it needs only DESCRIBE on the group. The events are of use without it too. */
    private int explainGroup() throws IOException, InterruptedException {
        RuntimeException unavailable = null;
        try {
            QueueState queue = QueueState.read(management.reader(), group);
            if (queue != null) {
                explainQueue(queue);
            }
            terminal.print(new WaitingReaders(management.reader()).ofTopics(topicsOfGroup()));
        } catch (CommandFailure | ApiReader.RequestFailed e) {
            unavailable = e;
        }
        EventQuery.Answer history =
                new EventQuery().with("group", group).with("limit", limit).ask(management);
        if (unavailable != null) {
            terminal.err().println("barnabas: The group's current state is unknown: " + unavailable.getMessage());
        }
        printHistory("group " + group, history.events(), history.silent());
        return 0;
    }

    /** The topics that its members read, and those of its offsets. */
    private List<String> topicsOfGroup() throws InterruptedException {
        String name = PathNames.encode(group);
        return management.get("/api/groups/" + name).body().findValuesAsText("topic");
    }

    private void explainQueue(QueueState queue) throws IOException, InterruptedException {
        terminal.print(StuckQueue.text(queue));
        Optional<QueueState.Partition> blocked = queue.partitions().stream()
                .filter(each -> each.waits().stream().anyMatch(wait -> wait.cause() == ShareWait.Cause.TRANSACTION))
                .findFirst();
        if (blocked.isPresent()) {
            terminal.print(openTransactions(PartitionName.parse(blocked.get().name())));
        }
        StringBuilder losses = new StringBuilder();
        QueueLosses.find(management.reader(), group, (name, loss) -> losses.append(loss.lines("Problem")));
        terminal.print(losses.toString());
    }

    private int explainPartition() throws IOException, InterruptedException {
        PartitionName target = PartitionName.parse(partition);
        terminal.print(currentState(target));
        EventQuery.Answer history = new EventQuery()
                .with("topic", target.topic())
                .with("partition", target.partition())
                .with("limit", limit)
                .ask(management);
        List<StoredEvent> all = new ArrayList<>(history.events());
        if (!all.isEmpty()) {
            long firstMs = all.get(0).event().timeMs();
            List<StoredEvent> ofBrokers = new EventQuery()
                    .with("kind", BROKER_EVENT_KINDS)
                    .with("since", Instant.ofEpochMilli(firstMs - MembershipCauses.BEFORE_MS))
                    .with("limit", EVENTS_MAX)
                    .ask(management)
                    .events();
            all.replaceAll(stored -> MembershipCauses.explain(stored, ofBrokers));
            ofBrokers.stream()
                    .skip(Math.max(0, ofBrokers.size() - limit))
                    .filter(stored -> stored.event().timeMs() >= firstMs)
                    .forEach(all::add);
            all.sort(Comparator.comparingLong(stored -> stored.event().timeMs()));
        }
        printHistory(partition, all, history.silent());
        return 0;
    }

    /** Describes the current state of the partition. If the topic was deleted, there may still be events. */
    private String currentState(PartitionName target) throws InterruptedException {
        String after = target.partition() == 0 ? "" : "&after=" + (target.partition() - 1);
        ManagementAddress.Answer topic = management.get(
                "/api/topics/" + URLEncoder.encode(target.topic(), StandardCharsets.UTF_8) + "?limit=1" + after);
        JsonNode now = topic.body().path("partitions").path(0);
        if (topic.error() != null || now.path("partition").asInt(-1) != target.partition()) {
            return partition + " does not exist" + (topic.error() == null ? ".\n" : ": " + topic.error() + "\n");
        }
        boolean led = now.path("leader").isInt();
        String leader = led
                ? "is led by broker " + now.path("leader").asInt() + " in epoch "
                        + now.path("leaderEpoch").asInt()
                : "has no known leader";
        return partition + " " + leader + "; replicas " + now.path("replicas")
                + (led ? ", in sync " : ", in sync last ")
                + now.path("inSync")
                + (now.path("offline").isEmpty() ? "" : ", offline " + now.path("offline")) + ".\n"
                + (led ? openTransactions(target) + new WaitingReaders(management.reader()).of(target) : "");
    }

    private String openTransactions(PartitionName target) throws InterruptedException {
        ManagementAddress.Answer open =
                management.get("/api/topics/" + URLEncoder.encode(target.topic(), StandardCharsets.UTF_8)
                        + "/partitions/" + target.partition() + "/transactions");
        return open.error() == null
                ? BlockingTransaction.text(target, open.body(), System.currentTimeMillis(), ZoneId.systemDefault())
                : "Its open transactions are unknown: " + open.error() + "\n";
    }

    private void printHistory(String of, List<StoredEvent> events, List<Integer> silent) throws IOException {
        EventLines lines = new EventLines(ZoneId.systemDefault());
        for (StoredEvent stored : events) {
            terminal.print(lines.lineWithoutSubject(stored));
        }
        if (events.isEmpty()) {
            terminal.print("There are no events of " + of + ".\n");
        }
        String missing = EventQuery.silentWarning(silent);
        if (!missing.isEmpty()) {
            terminal.err().println(missing);
        }
    }
}
