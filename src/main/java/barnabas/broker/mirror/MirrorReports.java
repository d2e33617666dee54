package barnabas.broker.mirror;

import barnabas.broker.Answers;
import barnabas.mirror.PartitionReport;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * What the brokers say about a mirror.
 *
 * @param partitions those that have a leader which has answered
 */
public record MirrorReports(Map<TopicPartition, PartitionReport> partitions, Findings findings, Set<BrokerId> silent) {
    static MirrorReports of(Answers<MirrorResponder.Report> answers) {
        Map<TopicPartition, PartitionReport> partitions = new HashMap<>();
        Findings findings = Findings.NONE;
        for (MirrorResponder.Report report : answers.received().values()) {
            // Around an election, two brokers can report the same partition.
            report.partitions()
                    .forEach(each -> partitions.merge(
                            new TopicPartition(each.topic(), each.partition()),
                            each,
                            BinaryOperator.maxBy(Comparator.comparingInt(PartitionReport::leaderEpoch))));
            findings = report.findings().equals(Findings.NONE) ? findings : report.findings();
        }
        return new MirrorReports(partitions, findings, answers.silent());
    }
}
