package barnabas.cli.monitor;

import barnabas.cli.common.BootstrapAddress;
import barnabas.cli.common.Topics;
import barnabas.input.ShellWords;
import barnabas.management.doctor.DoctorReport;
import barnabas.management.doctor.DoctorReport.Affected;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The checks of {@code barnabas doctor} on what a Kafka client sees. */
record ClientChecks(DoctorReport findings) {
    /** Whether the address accepts connections. Blocks. */
    boolean checkConnection(String what, BootstrapAddress address, String advice) {
        long began = System.nanoTime();
        try {
            address.connect();
            long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            findings.addOk(what, address + " answers in " + ms + " ms");
            return true;
        } catch (UnknownHostException e) {
            findings.addProblem(what, address + " is an unknown host name", advice);
        } catch (IOException e) {
            findings.addProblem(what, address + " cannot be reached: " + e.getMessage(), advice);
        }
        return false;
    }

    void checkPartitions(Collection<TopicDescription> topics) {
        TreeSet<String> leaderless = new TreeSet<>();
        TreeSet<String> outOfSync = new TreeSet<>();
        int count = 0;
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                count++;
                String name = topic.name() + "-" + partition.partition();
                if (!Topics.hasLeader(partition)) {
                    leaderless.add(name);
                } else if (partition.isr().size() < partition.replicas().size()) {
                    outOfSync.add(name);
                }
            }
        }
        findings.checkPartitions(count, Affected.all(leaderless), Affected.all(outOfSync));
    }

    void checkSingleReplicas(int brokers, Collection<TopicDescription> topics) {
        findings.checkSingleReplicas(
                brokers,
                topics.stream()
                        .filter(topic -> topic.partitions().stream()
                                .anyMatch(each -> each.replicas().size() == 1))
                        .map(TopicDescription::name)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** @param open the replicas that the broker has open */
    void checkOfflineReplicas(int broker, Collection<TopicDescription> topics, Set<TopicPartition> open) {
        TreeSet<String> offline = new TreeSet<>();
        Topics.offline(broker, topics, open).forEach(replica -> offline.add(replica.toString()));
        if (!offline.isEmpty()) {
            findings.addProblem(
                    "replicas of broker " + broker,
                    offline.size() + " are offline although the broker runs: "
                            + Affected.all(offline).abbreviated(),
                    "`barnabas why " + ShellWords.last(String.valueOf(offline.first()))
                            + "` shows the reason: a full or damaged disk, or a leader"
                            + " with other committed records, for which `barnabas cluster recover` is made");
        }
    }
}
