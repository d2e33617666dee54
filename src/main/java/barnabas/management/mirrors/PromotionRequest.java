package barnabas.management.mirrors;

import barnabas.management.http.Refusal;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The body of a request for a promotion.
 *
 * @param topics empty for all
 */
record PromotionRequest(Set<String> topics, boolean force, boolean dryRun) {
    static final Set<String> FIELDS = Set.of("topics", "force", "dryRun");

    /** A promotion is final, so a misspelt field must not promote all topics, or turn a dry run into a real one. */
    static PromotionRequest parse(JsonNode body) {
        boolean hasUnknown = body.properties().stream().anyMatch(field -> !FIELDS.contains(field.getKey()));
        if (hasUnknown || !(body.isObject() || body.isMissingNode())) {
            throw Refusal.badRequest(
                    "A promotion has only the fields 'topics', 'force' and 'dryRun'. Nothing was changed.");
        }
        JsonNode names = body.path("topics");
        if (!names.isMissingNode()
                && !(names.isArray() && !names.isEmpty() && names.valueStream().allMatch(JsonNode::isTextual))) {
            throw Refusal.badField(
                    "topics", "'topics' must be a list of one name or more. Without it, all topics are promoted.");
        }
        return new PromotionRequest(
                names.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new)),
                flag(body, "force"),
                flag(body, "dryRun"));
    }

    private static boolean flag(JsonNode body, String field) {
        if (body.has(field) && !body.path(field).isBoolean()) {
            throw Refusal.badField(field, "'" + field + "' must be true or false.");
        }
        return body.path(field).booleanValue();
    }

    boolean includes(String topic) {
        return topics.isEmpty() || topics.contains(topic);
    }
}
