package barnabas.broker.mirror;

import barnabas.mirror.Findings;
import barnabas.mirror.PartitionReport;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * What the brokers say about a mirror.
 *
 * @param partitions those that have a leader which has answered
 * @param fileFaults a sentence for each broker that cannot use the source's file
 */
public record MirrorReports(
        Map<TopicPartition, PartitionReport> partitions,
        Findings findings,
        List<String> fileFaults,
        Set<BrokerId> silent) {
    MirrorReports with(Findings newer) {
        return new MirrorReports(partitions, newer, fileFaults, silent);
    }

    static MirrorReports of(Map<BrokerId, MirrorResponder.Report> answers, Set<BrokerId> silent) {
        Map<TopicPartition, PartitionReport> partitions = new HashMap<>();
        Findings findings = Findings.NONE;
        for (MirrorResponder.Report report : answers.values()) {
            // Around an election, two brokers can report the same partition.
            report.partitions()
                    .forEach(each -> partitions.merge(
                            new TopicPartition(each.topic(), each.partition()),
                            each,
                            BinaryOperator.maxBy(Comparator.comparingInt(PartitionReport::leaderEpoch))));
            findings = report.findings().equals(Findings.NONE) ? findings : report.findings();
        }
        List<String> fileFaults = answers.entrySet().stream()
                .filter(answer -> answer.getValue().fileFault() != null)
                .map(answer -> "On broker " + answer.getKey() + ", "
                        + answer.getValue().fileFault())
                .toList();
        return new MirrorReports(partitions, findings, fileFaults, silent);
    }
}
