package barnabas.cli.monitor;

import barnabas.cli.common.BootstrapAddress;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.ExpectedReplicas;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.Terminal;
import barnabas.management.doctor.DoctorReport;
import barnabas.management.doctor.ManagementChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas doctor}: checks each step that a client takes to reach the cluster, and names those that fail. */
@Command(
        name = "doctor",
        description = {
            "Check from this machine: the bootstrap address, the metadata, each broker's advertised address, the"
                    + " clocks, free disk space, open ports, expiring certificates, doubtful times in the"
                    + " configuration, partitions without a leader or with missing replicas, stuck queues and"
                    + " moves, the store of tiered topics, and brokers that are gone or draining.",
            "The exit code is 1 if there is a problem."
        },
        footer = {"", "Examples:", "  barnabas doctor", "  barnabas doctor --bootstrap log-1.example.org:9092"})
public final class DoctorCommand extends KafkaCommand {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);

    /** The list of groups waits for all brokers, and those that cannot be reached have been reported. */
    private static final int LIST_MAX_MS = 5000;

    @Mixin
    private final ManagementAddress management = new ManagementAddress();

    @Mixin
    private final FormatOption format = new FormatOption();

    public DoctorCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        DoctorReport findings = new DoctorReport();
        boolean reached = false;
        for (BootstrapAddress address : BootstrapAddress.parse(connection.bootstrap())) {
            reached |= new ClientChecks(findings)
                    .checkConnection("bootstrap", address, "start the broker, or name another with --bootstrap");
        }
        if (reached) {
            try (Admin admin = connection.admin()) {
                checkCluster(admin, findings);
            } catch (CommandFailure explained) {
                findings.addProblem(
                        "metadata", ErrorMessages.sentence(explained), "correct the settings of the client");
            } catch (ExecutionException broken) {
                findings.addProblem(
                        "metadata",
                        ErrorMessages.sentence(broken),
                        "the address belongs to another program, or to a broker that does not serve yet: see its log");
            }
        }
        ManagementChecks checks = new ManagementChecks(management.reader(), findings);
        if (reached) {
            checks.checkBrokers("this machine's");
        } else {
            checks.checkStartup();
        }
        terminal.print(format.of(findings.all(), findings::text));
        return findings.isHealthy() ? 0 : CommandFailure.FAILED;
    }

    private void checkCluster(Admin admin, DoctorReport findings) throws ExecutionException, InterruptedException {
        DescribeClusterResult cluster =
                admin.describeCluster(new DescribeClusterOptions().timeoutMs((int) ANSWER_MAX.toMillis()));
        Collection<Node> brokers;
        try {
            brokers = cluster.nodes().get();
        } catch (ExecutionException failed) {
            List<Node> advertised = connection.advertisedBrokers();
            if (checkAddresses(advertised, findings).size() == advertised.size()) {
                throw failed;
            }
            return; // the wrong addresses explain the failure
        }
        Node controller = cluster.controller().get();
        findings.addOk("metadata", "cluster " + cluster.clusterId().get() + ", " + brokers.size() + " brokers");
        findings.checkController(controller == null || controller.isEmpty() ? null : controller.id());
        List<Integer> reachable = checkAddresses(brokers, findings);
        Map<Integer, Set<TopicPartition>> open = checkDisks(admin, reachable, findings);
        Collection<TopicDescription> topics = ExpectedReplicas.describeAll(admin);
        ClientChecks checks = new ClientChecks(findings);
        checks.checkPartitions(topics);
        checks.checkSingleReplicas(brokers.size(), topics);
        open.forEach((broker, replicas) -> checks.checkOfflineReplicas(broker, topics, replicas));
        checkQueues(admin, findings);
    }

    private void checkQueues(Admin admin, DoctorReport findings) throws InterruptedException {
        try {
            List<String> groups =
                    admin.listGroups(new ListGroupsOptions().timeoutMs(LIST_MAX_MS)).valid().get().stream()
                            .filter(group -> group.type().orElse(null) == GroupType.SHARE)
                            .map(GroupListing::groupId)
                            .sorted()
                            .toList();
            new ManagementChecks(management.reader(), findings).checkQueues(groups);
        } catch (ExecutionException unavailable) {
            findings.addUnchecked("queues", ErrorMessages.sentence(unavailable));
        }
    }

    /** Returns the ids of the brokers that this machine can reach. */
    private static List<Integer> checkAddresses(Collection<Node> brokers, DoctorReport findings) {
        List<Integer> reachable = new ArrayList<>();
        for (Node broker : brokers) {
            boolean answers = new ClientChecks(findings)
                    .checkConnection(
                            "broker " + broker.id(),
                            new BootstrapAddress(broker.host(), broker.port()),
                            "it advertises an address that this machine cannot reach: set its kafka.advertised-host, or add a"
                                    + " listener for clients in this network");
            if (answers) {
                reachable.add(broker.id());
            }
        }
        return reachable;
    }

    /** Returns the replicas that each broker has open. */
    private static Map<Integer, Set<TopicPartition>> checkDisks(
            Admin admin, List<Integer> brokers, DoctorReport findings) throws InterruptedException {
        Map<Integer, Set<TopicPartition>> open = new TreeMap<>();
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> broker :
                admin.describeLogDirs(brokers).descriptions().entrySet()) {
            String name = "disk of broker " + broker.getKey();
            try {
                Set<TopicPartition> replicas = new HashSet<>();
                broker.getValue().get().forEach((path, disk) -> {
                    findings.checkDisk(
                            name,
                            path,
                            disk.totalBytes().orElse(-1),
                            disk.usableBytes().orElse(-1));
                    replicas.addAll(disk.replicaInfos().keySet());
                });
                open.put(broker.getKey(), replicas);
            } catch (ExecutionException unknown) {
                findings.addProblem(name, ErrorMessages.sentence(unknown), "see the broker's log");
            }
        }
        return open;
    }
}
