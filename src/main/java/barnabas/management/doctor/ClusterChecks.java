package barnabas.management.doctor;

import barnabas.management.doctor.DoctorReport.Affected;
import barnabas.management.http.RequestLimits;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Makes all checks within a broker. What the command asks a Kafka port for, this takes from {@code /api}. It cannot
 * tell whether clients reach the advertised addresses.
 */
record ClusterChecks(ApiReader api, DoctorReport findings) {

    /** Blocks. Throws {@link ApiReader.RequestFailed} only if no check is possible. */
    DoctorViews.Findings run() throws InterruptedException {
        JsonNode cluster = api.get("/api/cluster");
        int self = cluster.path("self").asInt();
        findings.checkStartup(cluster);
        if (findings.isHealthy()) {
            findings.checkController(
                    cluster.hasNonNull("controller") ? cluster.get("controller").asInt() : null);
            checkPartitions(cluster);
            checkSingleReplicas(cluster.path("brokers").size());
            checkDisks();
            ManagementChecks checks = new ManagementChecks(api, findings);
            checks.checkBrokers("that of broker " + self);
            // Last, because hundreds of queues can use up the time.
            checks.checkQueues(shareGroups());
        }
        return new DoctorViews.Findings(self, System.currentTimeMillis(), findings.isHealthy(), findings.all());
    }

    private void checkPartitions(JsonNode cluster) {
        SortedSet<String> leaderless = new TreeSet<>();
        SortedSet<String> outOfSync = new TreeSet<>();
        for (JsonNode partition : cluster.path("troubled")) {
            String name = partition.path("topic").asText() + "-"
                    + partition.path("partition").asInt();
            (partition.hasNonNull("leader") ? outOfSync : leaderless).add(name);
        }
        int withoutLeader = cluster.path("leaderless").asInt();
        findings.checkPartitions(
                cluster.path("partitions").asInt(),
                new Affected(withoutLeader, leaderless),
                new Affected(cluster.path("underReplicated").asInt() - withoutLeader, outOfSync));
    }

    private void checkSingleReplicas(int brokers) throws InterruptedException {
        SortedSet<String> single = new TreeSet<>();
        try {
            // The names of topics need no escaping in a query.
            for (String after = ""; after != null; ) {
                JsonNode page = api.get("/api/topics?limit=" + RequestLimits.PAGE_MAX + "&after=" + after);
                for (JsonNode topic : page.path("topics")) {
                    if (topic.path("replicationFactor").asInt() == 1) {
                        single.add(topic.path("name").asText());
                    }
                }
                after = page.path("next").asText(null);
            }
            findings.checkSingleReplicas(brokers, single);
        } catch (ApiReader.RequestFailed unavailable) {
            findings.addUnchecked("replication", unavailable.sentence());
        }
    }

    private void checkDisks() throws InterruptedException {
        try {
            for (JsonNode broker : api.get("/api/brokers").path("brokers")) {
                long size = broker.at("/disk/sizeBytes").asLong(-1);
                findings.checkDisk(
                        "disk of broker " + broker.path("id").asInt(),
                        "its data directory",
                        size,
                        size - broker.at("/disk/usedBytes").asLong());
            }
        } catch (ApiReader.RequestFailed unavailable) {
            findings.addUnchecked("disks", unavailable.sentence());
        }
    }

    private List<String> shareGroups() throws InterruptedException {
        List<String> names = new ArrayList<>();
        try {
            JsonNode page = api.get("/api/groups?limit=" + RequestLimits.PAGE_MAX);
            for (JsonNode group : page.path("groups")) {
                if (group.path("type").asText().equals("share")) {
                    names.add(group.path("name").asText());
                }
            }
            if (page.hasNonNull("next") || page.path("incomplete").asBoolean()) {
                findings.addUnchecked("queues", "the list of groups is incomplete");
            }
        } catch (ApiReader.RequestFailed unavailable) {
            findings.addUnchecked("queues", unavailable.sentence());
        }
        return names;
    }
}
