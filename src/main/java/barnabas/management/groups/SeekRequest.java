package barnabas.management.groups;

import barnabas.management.http.Refusal;
import barnabas.model.StartPosition;
import barnabas.model.TopicPartition;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A request to change a group's offsets. Exactly one of {@code to} and {@code toGroup} is present.
 *
 * @param toGroup another group, whose offsets are copied
 * @param topics all partitions of these topics; if {@code partitions} is empty too, all partitions for which the group
 *     has offsets
 * @param share whether a group that does not exist becomes a share group
 */
record SeekRequest(
        @Nullable StartPosition to,
        @Nullable String toGroup,
        Set<String> topics,
        Set<TopicPartition> partitions,
        boolean share,
        boolean dryRun) {
    private static final String TO = "to";
    private static final String TO_GROUP = "toGroup";
    private static final String TOPICS = "topics";
    private static final String TOPIC = "topic";
    private static final String PARTITIONS = "partitions";
    private static final String PARTITION = "partition";
    private static final String SHARE = "share";
    private static final String DRY_RUN = "dryRun";
    static final Set<String> FIELDS = Set.of(TO, TO_GROUP, TOPICS, PARTITIONS, SHARE, DRY_RUN);

    /**
     * Parses the body of a request.
     *
     * @throws Refusal if the body is wrong
     */
    static SeekRequest parse(JsonNode body) {
        body.fieldNames().forEachRemaining(field -> require(FIELDS.contains(field)));
        JsonNode to = body.path(TO);
        JsonNode toGroup = body.path(TO_GROUP);
        JsonNode share = body.path(SHARE);
        JsonNode dryRun = body.path(DRY_RUN);
        require(to.isMissingNode() != toGroup.isMissingNode());
        require(to.isMissingNode() || to.isTextual() || to.isIntegralNumber());
        require(toGroup.isMissingNode() || toGroup.isTextual());
        require(share.isMissingNode() || share.isBoolean());
        require(dryRun.isMissingNode() || dryRun.isBoolean());
        return new SeekRequest(
                to.isMissingNode() ? null : position(to.asText()),
                toGroup.isMissingNode() ? null : toGroup.asText(),
                topics(body.path(TOPICS)),
                partitions(body.path(PARTITIONS)),
                share.asBoolean(),
                dryRun.asBoolean());
    }

    private static StartPosition position(String text) {
        try {
            return StartPosition.parse(text);
        } catch (IllegalArgumentException e) {
            throw Refusal.badField(TO, "to: " + e.getMessage() + ".");
        }
    }

    private static Set<String> topics(JsonNode names) {
        require(isList(names));
        Set<String> topics = new TreeSet<>();
        for (JsonNode name : names) {
            require(name.isTextual());
            topics.add(name.asText());
        }
        return topics;
    }

    private static Set<TopicPartition> partitions(JsonNode places) {
        require(isList(places));
        Set<TopicPartition> partitions = new TreeSet<>();
        for (JsonNode place : places) {
            JsonNode partition = place.path(PARTITION);
            require(place.size() == 2 && place.path(TOPIC).isTextual() && partition.isInt());
            partitions.add(new TopicPartition(place.path(TOPIC).asText(), partition.asInt()));
        }
        return partitions;
    }

    /**
     * The list may be missing but not empty. An empty list would mean all partitions, and nobody who sends one expects
     * that.
     */
    private static boolean isList(JsonNode list) {
        return list.isMissingNode() || (list.isArray() && !list.isEmpty());
    }

    private static void require(boolean understood) {
        if (!understood) {
            throw Refusal.badRequest(
                    "The body must contain the new position: {\"to\":\"start\"}, {\"to\":\"end\"}, {\"to\":1200},"
                            + " {\"to\":\"@TIMESTAMP\"} or {\"toGroup\":\"billing\"}. Optional:"
                            + " \"topics\":[\"orders\"], \"partitions\":[{\"topic\":\"orders\",\"partition\":0}],"
                            + " \"share\":true and \"dryRun\":true.");
        }
    }

    /** Whether the request names no topic and no partition. */
    boolean coversAll() {
        return topics.isEmpty() && partitions.isEmpty();
    }

    boolean covers(TopicPartition partition) {
        return coversAll() || topics.contains(partition.topic()) || partitions.contains(partition);
    }
}
