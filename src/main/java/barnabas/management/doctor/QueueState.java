package barnabas.management.doctor;

import barnabas.management.http.PathNames;
import barnabas.model.ShareWait;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A share group as the management port describes it. Kafka's protocol has neither its records by state nor their age.
 *
 * @param members the number of its members
 */
public record QueueState(String group, int members, List<Partition> partitions) {
    /** The unfinished records by state. {@code unread} are those that the leader has not taken in yet. */
    public record Records(long unread, long available, long locked, long waiting, long delayed, long dead) {}

    /** As {@code ShareWaiting} in {@code openapi.json}. */
    public record Wait(ShareWait.Cause cause, String description) {}

    /** As {@code SharePartition} in {@code openapi.json}. */
    public record Partition(
            String topic,
            String topicId,
            int partition,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable Long lag,
            @Nullable Double oldestSeconds,
            @Nullable Records records,
            long expired,
            @Nullable String full,
            @Nullable String deadLettersBlocked,
            List<Wait> waits,
            long failed) {
        public String name() {
            return topic + "-" + partition;
        }

        public List<String> problems() {
            List<String> problems = new ArrayList<>();
            if (deadLettersBlocked != null) {
                problems.add("dead letters cannot be written: " + deadLettersBlocked);
            }
            if (full != null) {
                problems.add("no further records are taken in: " + full);
            }
            if (expired > 0) {
                problems.add("records were deleted before the group had finished them");
            }
            if (failed > 0) {
                problems.add(failed + " failed records wait for `barnabas group redeliver`");
            }
            return problems;
        }
    }

    /**
     * Asks the management port. Null if there is no share group of this name.
     *
     * @throws ApiReader.RequestFailed if the port cannot be reached, or refuses
     */
    public static @Nullable QueueState read(ApiReader api, String group) throws InterruptedException {
        try {
            return of(api.get("/api/groups/" + PathNames.encode(group)));
        } catch (ApiReader.RequestFailed refused) {
            if (refused.sentence().startsWith("There is no group")) {
                return null;
            }
            throw refused;
        }
    }

    /** From the response of {@code /api/groups/GROUP}. Null for another kind of group. */
    public static @Nullable QueueState of(JsonNode group) {
        if (!group.hasNonNull("share")) {
            return null;
        }
        List<Partition> partitions = new ArrayList<>();
        group.at("/share/partitions").forEach(partition -> partitions.add(partition(partition)));
        return new QueueState(group.path("name").asText(), group.path("members").size(), partitions);
    }

    private static Partition partition(JsonNode json) {
        return new Partition(
                json.path("topic").asText(),
                json.path("topicId").asText(),
                json.path("partition").asInt(),
                json.hasNonNull("start") ? json.get("start").asLong() : null,
                json.hasNonNull("end") ? json.get("end").asLong() : null,
                json.hasNonNull("lagRecords") ? json.get("lagRecords").asLong() : null,
                json.hasNonNull("oldestSeconds") ? json.get("oldestSeconds").asDouble() : null,
                json.hasNonNull("records") ? records(json.get("records")) : null,
                json.path("expired").asLong(),
                json.path("full").asText(null),
                json.path("deadLettersBlocked").asText(null),
                waits(json.path("waits")),
                json.path("failed").asLong());
    }

    private static Records records(JsonNode json) {
        return new Records(
                json.path("unread").asLong(),
                json.path("available").asLong(),
                json.path("locked").asLong(),
                json.path("waiting").asLong(),
                json.path("delayed").asLong(),
                json.path("dead").asLong());
    }

    private static List<Wait> waits(JsonNode json) {
        List<Wait> waits = new ArrayList<>();
        for (JsonNode wait : json) {
            ShareWait.Cause.of(wait.path("cause").asText())
                    .ifPresent(cause ->
                            waits.add(new Wait(cause, wait.path("description").asText())));
        }
        return waits;
    }
}
