package barnabas.mirror;

import barnabas.group.CopiedOffset;
import barnabas.group.CopiedOffsets;
import barnabas.group.GroupRequest;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A group of the source that has offsets in mirrored topics.
 *
 * @param offsets only those in these topics. For a share group, they are its start offsets
 * @param isCommitting whether an open transaction commits some of them
 */
public record SourceGroup(
        String name,
        boolean isShareGroup,
        boolean hasMembers,
        boolean isCommitting,
        Map<TopicPartition, Offset> offsets) {
    public record Offset(long offset, String metadata) {
        /** A share group has finished all records. This becomes the end of the copy. */
        public static final Offset END = new Offset(Long.MAX_VALUE, "");

        /** It is not known where a share group would begin, so its records come again rather than never (rule Y16). */
        public static final Offset START = new Offset(0, CopiedOffsets.ONLY_IF_MISSING);
    }

    /**
     * The request that stores the offsets here. Those of partitions without a report are left out.
     *
     * @param topics the mirrored topics, by their names
     * @param reports from BEFORE the offsets were read
     */
    public GroupRequest.CopyOffsets copy(Map<String, TopicImage> topics, Map<TopicPartition, PartitionReport> reports) {
        List<CopiedOffset> copied = new ArrayList<>();
        (isShareGroup ? ofAllPartitions(topics, reports) : offsets).forEach((partition, at) -> {
            TopicImage topic = topics.get(partition.topic());
            PartitionReport report = reports.get(partition);
            // After a stop, the source can have other records at these offsets.
            if (topic != null && report != null && topic.stopOf(partition.partition()) == null) {
                // Rule Y15: after a forced promotion, an offset beyond the end would skip the records of new producers.
                long offset = Math.min(at.offset(), report.end());
                copied.add(new CopiedOffset(topic.name(), topic.id(), partition.partition(), offset, at.metadata()));
            }
        });
        return new GroupRequest.CopyOffsets(name, isShareGroup, copied);
    }

    /** The source lists no partition that was added after the group has last run, and none that has an error now. */
    private Map<TopicPartition, Offset> ofAllPartitions(
            Map<String, TopicImage> topics, Map<TopicPartition, PartitionReport> reports) {
        Map<TopicPartition, Offset> all = new HashMap<>();
        offsets.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .map(topics::get)
                .filter(Objects::nonNull)
                .forEach(topic -> topic.partitions().forEach(each -> {
                    TopicPartition partition = new TopicPartition(topic.name(), each.partition());
                    Offset at = offsets.getOrDefault(partition, Offset.START);
                    PartitionReport report = reports.get(partition);
                    // What the source has deleted before must not count as lost here (rule Q20).
                    long start = report == null ? 0 : Math.max(0, report.copy().sourceStart());
                    all.put(partition, at.equals(Offset.START) ? new Offset(start, at.metadata()) : at);
                }));
        return all;
    }
}
