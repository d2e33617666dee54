package barnabas.mirror;

import barnabas.group.CopiedOffset;
import barnabas.group.GroupRequest;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
    }

    /**
     * The request that stores the offsets here. Those of partitions without a report are left out.
     *
     * @param topics the mirrored topics, by their names
     * @param reports from BEFORE the offsets were read
     */
    public GroupRequest.CopyOffsets copy(Map<String, TopicImage> topics, Map<TopicPartition, PartitionReport> reports) {
        List<CopiedOffset> copied = new ArrayList<>();
        offsets.forEach((partition, at) -> {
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
}
