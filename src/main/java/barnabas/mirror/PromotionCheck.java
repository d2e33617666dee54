package barnabas.mirror;

import barnabas.metadata.TopicImage;
import barnabas.metadata.TopicProblem;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a planned promotion has to wait for (rule Y19). Each reason is a sentence for the operator.
 *
 * @param topics the mirrored topics that are to be promoted
 * @param reports from their leaders
 */
public record PromotionCheck(List<TopicImage> topics, Map<TopicPartition, PartitionReport> reports) {
    /** The source's producers cannot be fenced, so only their silence shows that they have stopped. */
    static final long IDLE_MIN_MS = 1_000;

    /** What the leaders know by themselves. */
    public List<String> ofCopies() {
        List<String> reasons = new ArrayList<>();
        for (TopicImage topic : topics) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                TopicPartition partition = new TopicPartition(topic.name(), number);
                String reason = ofCopy(topic.stopOf(number), reports.get(partition));
                if (reason != null) {
                    reasons.add(partition + " " + reason);
                }
            }
        }
        return reasons;
    }

    private static @Nullable String ofCopy(@Nullable String stop, @Nullable PartitionReport report) {
        if (stop != null) {
            return "has stopped, so only --force promotes it: " + stop;
        }
        if (report == null) {
            return "has no leader that answers";
        }
        CopyStatus copy = report.copy();
        if (copy.waitsFor() != null) {
            return "waits: " + copy.waitsFor();
        }
        if (copy.idleMs() < IDLE_MIN_MS) {
            return copy.idleMs() == CopyStatus.NOT_COMPARED
                    ? "has not compared its last batch with the source's since it was interrupted"
                    : "still gets records at the source: stop its producers";
        }
        return report.lastStableOffset() < report.end()
                ? "has an open transaction from offset " + report.lastStableOffset() + " on: let its producer end it"
                : null;
    }

    /**
     * The offsets that are still to be copied.
     *
     * @param sourceEnds read AFTER the reports
     */
    public List<String> ofEnds(Map<TopicPartition, Long> sourceEnds) {
        return offsetsBeyondReports(sourceEnds).stream()
                .map(offsets -> offsets + " are not copied yet")
                .toList();
    }

    /** For each partition that has grown at the source since its report, the new offsets. */
    public List<String> offsetsBeyondReports(Map<TopicPartition, Long> sourceEnds) {
        List<String> ranges = new ArrayList<>();
        sourceEnds.forEach((partition, sourceEnd) -> {
            PartitionReport report = reports.get(partition);
            if (report != null && report.end() < sourceEnd) {
                ranges.add("the offsets " + report.end() + " to " + (sourceEnd - 1) + " of " + partition);
            }
        });
        Collections.sort(ranges);
        return ranges;
    }

    /**
     * The topics that differ from the source.
     *
     * @param isToBePromoted also holds for a topic that is not here yet, if all topics are promoted
     */
    public static List<String> ofTopics(TopicPlan plan, Predicate<String> isToBePromoted) {
        List<String> reasons = new ArrayList<>();
        plan.additions().keySet().stream()
                .filter(isToBePromoted)
                .forEach(topic -> reasons.add(topic + " has partitions at the source that are not created here yet"));
        reasons.addAll(ofProblems(plan.problems(), isToBePromoted));
        plan.gone().values().stream()
                .filter(isToBePromoted)
                .forEach(topic -> reasons.add(topic + " is gone at the source, so only --force promotes it"));
        return reasons;
    }

    public static List<String> ofProblems(List<TopicProblem> problems, Predicate<String> isToBePromoted) {
        return problems.stream()
                .filter(problem -> problem.kind().preventsCopy() && isToBePromoted.test(problem.topic()))
                .map(problem -> problem.topic() + " is not copied: " + problem.reason())
                .toList();
    }

    /** Whether each promotion batch is committed. */
    public boolean areAllPromoted() {
        return topics.stream()
                .allMatch(topic -> topic.partitions().stream()
                        .map(partition -> reports.get(new TopicPartition(topic.name(), partition.partition())))
                        .allMatch(report -> report != null && report.isPromoted()));
    }

    /** The groups that have gone on at the source since their offsets were read for the promotion. */
    public static List<String> groupsThatWentOn(SourceGroups copied, SourceGroups now) {
        return now.groups().stream()
                .filter(group -> !copied.groups().contains(group))
                .map(group -> "the group " + group.name() + " has gone on at the source meanwhile")
                .toList();
    }

    public static List<String> ofGroups(SourceGroups source) {
        List<String> reasons = new ArrayList<>(source.failures());
        for (SourceGroup group : source.groups()) {
            if (group.hasMembers()) {
                reasons.add("the group " + group.name() + " has members at the source: stop them");
            } else if (group.isCommitting()) {
                reasons.add("an open transaction commits offsets of the group " + group.name() + " at the source");
            }
        }
        return reasons;
    }
}
