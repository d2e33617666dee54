package barnabas.management.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds brokers whose {@code cluster.port} is blocked while their replication links work. Clients notice nothing at
 * first, but Akka admits no broker that restarts (rule F7).
 */
final class MemberChecks {
    private static final String ROLE = "broker-";

    private final DoctorReport findings;

    MemberChecks(DoctorReport findings) {
        this.findings = findings;
    }

    void run(ApiReader api) throws InterruptedException {
        try {
            JsonNode members = api.get("/cluster/members");
            if (!members.path("unreachable").isEmpty()) {
                check(members, api.get("/api/cluster"));
            }
        } catch (ApiReader.RequestFailed unreachable) {
            // The checks before this one have reported that the management port does not answer.
        }
    }

    /**
     * @param members the {@code /cluster/members} response
     * @param cluster the {@code /api/cluster} response
     */
    void check(JsonNode members, JsonNode cluster) {
        Set<String> linked = new HashSet<>();
        for (JsonNode broker : cluster.path("brokers")) {
            if (broker.path("alive").asBoolean()) {
                linked.add(broker.path("id").asText());
            }
        }
        Map<String, String> ids = brokerIdsByNode(members);
        for (JsonNode unreachable : members.path("unreachable")) {
            String node = unreachable.path("node").asText();
            String id = ids.get(node);
            if (id != null && linked.contains(id)) {
                Set<String> observers = new TreeSet<>();
                unreachable.path("observedBy").forEach(by -> observers.add(ids.getOrDefault(by.asText(), by.asText())));
                findings.addProblem(
                        "cluster.port of broker " + id,
                        node.substring(node.indexOf('@') + 1) + " does not answer broker "
                                + String.join(" and ", observers) + ", although its replication link works",
                        "unless it has just restarted, open cluster.port between these brokers, in both directions:"
                                + " until then, no broker that restarts can rejoin");
            }
        }
    }

    private static Map<String, String> brokerIdsByNode(JsonNode members) {
        Map<String, String> ids = new HashMap<>();
        for (JsonNode member : members.path("members")) {
            for (JsonNode role : member.path("roles")) {
                if (role.asText().startsWith(ROLE)) {
                    ids.put(member.path("node").asText(), role.asText().substring(ROLE.length()));
                }
            }
        }
        return ids;
    }
}
