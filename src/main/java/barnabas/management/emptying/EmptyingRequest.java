package barnabas.management.emptying;

import akka.http.javadsl.model.StatusCodes;
import barnabas.management.emptying.EmptyingViews.DeletedOffsets;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.management.http.Refusal;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicPartition;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which records are to be deleted.
 *
 * @param topicId the topic that a dry run has shown; null for whichever has the name
 * @param partition null for all partitions
 * @param before null for all records
 */
record EmptyingRequest(
        @Nullable String topicId,
        @Nullable Integer partition,
        @Nullable Long before,
        boolean dryRun) {
    private static final String TOPIC_ID = "topicId";
    private static final String PARTITION = "partition";
    private static final String BEFORE = "before";
    private static final String DRY_RUN = "dryRun";
    static final Set<String> FIELDS = Set.of(TOPIC_ID, PARTITION, BEFORE, DRY_RUN);

    /** Refuses an unknown field and a null, because without the field that was meant, more would be deleted. */
    static EmptyingRequest parse(JsonNode body) {
        JsonNode partition = body.path(PARTITION);
        JsonNode before = body.path(BEFORE);
        boolean understood = body.isObject()
                && body.properties().stream().allMatch(field -> FIELDS.contains(field.getKey()))
                && (body.path(TOPIC_ID).isMissingNode() || body.path(TOPIC_ID).isTextual())
                && (partition.isMissingNode() || partition.isInt())
                && (before.isMissingNode()
                        || (before.isIntegralNumber() && before.canConvertToLong() && before.asLong() >= 0))
                && (body.path(DRY_RUN).isMissingNode() || body.path(DRY_RUN).isBoolean());
        if (!understood) {
            throw Refusal.badRequest("Expected {} for the whole topic, or a body like"
                    + " {\"partition\":0,\"before\":1200,\"dryRun\":true}. Nothing was deleted.");
        }
        if (partition.isMissingNode() && !before.isMissingNode()) {
            throw Refusal.badField(PARTITION, "An offset belongs to one partition. Name the partition as well.");
        }
        return new EmptyingRequest(
                body.path(TOPIC_ID).textValue(),
                partition.isMissingNode() ? null : partition.asInt(),
                before.isMissingNode() ? null : before.asLong(),
                body.path(DRY_RUN).asBoolean());
    }

    List<TopicPartition> partitions(TopicImage topic) {
        if (topicId != null && !topicId.equals(topic.id().toString())) {
            throw new Refusal(
                    StatusCodes.CONFLICT, "'" + topic.name() + "' is another topic by now. Nothing was deleted.");
        }
        if (partition != null && (partition < 0 || topic.partition(partition) == null)) {
            throw new Refusal(
                    StatusCodes.NOT_FOUND,
                    "There is no partition '" + topic.name() + "-" + partition + "'.",
                    PARTITION);
        }
        return topic.partitions().stream()
                .filter(each -> partition == null || each.partition() == partition)
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
    }

    /** What has to be deleted. Refuses the whole request unless all leaders have reported their offsets. */
    List<DeletedOffsets> plan(List<TopicPartition> partitions, Map<TopicPartition, Extent> extents) {
        List<DeletedOffsets> plan = new ArrayList<>();
        for (TopicPartition each : partitions) {
            Extent log = extents.get(each);
            if (log == null) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The leader of '" + each + "' does not respond. Nothing was deleted. Try again.");
            }
            long end = before == null ? log.end() : before;
            if (end > log.end()) {
                throw Refusal.badField(BEFORE, "'" + each + "' ends at offset " + log.end() + ". Nothing was deleted.");
            }
            if (end > log.start()) {
                plan.add(new DeletedOffsets(each.partition(), log.start(), end));
            }
        }
        return plan;
    }
}
