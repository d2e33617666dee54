package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.sockets.TaskTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a cluster of 100 brokers and 100,000 partitions costs one of its brokers, compared with a cluster of three that
 * has only this broker's partitions. All figures are processor time of the broker's threads.
 */
@Tag("bench")
class LargeClusterIT {

    private static final Duration IDLE = Duration.ofSeconds(Long.getLong("idle.seconds", 30));

    /** In four times {@code balance.interval}, the controller of this cluster makes one plan (rule W2). */
    private static final Duration IDLE_CONTROLLER = IDLE.multipliedBy(4);

    private static final double TASK_MAX_MS = 50;
    private static final List<String> PATHS = List.of(
            "/ready", "/metrics", "/api/cluster", "/api/brokers/2", "/api/topics", "/api/load", "/api/balance", "/");

    @TempDir
    Path dir;

    private interface Step {
        void run() throws Exception;
    }

    private final Map<String, Double> longestTasksMs = new LinkedHashMap<>();

    /** The large cluster comes first, so that code which Java has compiled meanwhile favours the small one. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void anIdleBrokerTakesAtMostTwiceTheTimeAndHoldsNoThreadThatServesSockets() throws Exception {
        double large;
        double controller;
        try (ModelledCluster cluster = new ModelledCluster(dir.resolve("large"), 99, 100_000);
                TaskTimes tasks = cluster.watchTasks()) {
            measure("create 99,000 partitions", tasks, cluster::register);
            measure("97 brokers connect, create 1,000", tasks, cluster::connect);
            longestTasksMs.clear(); // only printed, because these steps load classes
            requests(cluster, tasks);
            controller = idle("100 brokers, controller", cluster, IDLE_CONTROLLER);
            recordLongestTask("idle controller", tasks);

            cluster.moveController();
            large = idle("100 brokers", cluster, IDLE);
            cluster.assertHealthy();
        }
        double small;
        try (ModelledCluster cluster = new ModelledCluster(dir.resolve("small"), 2, ModelledCluster.OWN_PARTITIONS)) {
            cluster.register();
            cluster.connect();
            cluster.moveController();
            small = idle("3 brokers", cluster, IDLE);
            cluster.assertHealthy();
        }
        System.out.printf("idle, 100 brokers to 3: %.2f; as the controller: %.2f%n", large / small, controller / small);

        assertThat(longestTasksMs)
                .allSatisfy((step, ms) -> assertThat(ms).as(step).isLessThan(TASK_MAX_MS));
        assertThat(large).isLessThanOrEqualTo(2 * small);
        assertThat(controller).as("as the controller").isLessThanOrEqualTo(2 * small);
    }

    private void requests(ModelledCluster cluster, TaskTimes tasks) throws Exception {
        Map<String, Step> requests = new LinkedHashMap<>();
        PATHS.forEach(path -> requests.put("GET " + path, () -> cluster.text(path)));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            requests.put(
                    "Metadata of all topics", () -> admin.listTopics().names().get());
            requests.put(
                    "ElectLeaders of all",
                    () -> admin.electLeaders(ElectionType.PREFERRED, null).all().get());
            requests.put(
                    "ListPartitionReassignments",
                    () -> admin.listPartitionReassignments().reassignments().get());
            for (Map.Entry<String, Step> request : requests.entrySet()) {
                request.getValue().run(); // the first one loads classes
                measure(request.getKey(), tasks, request.getValue());
            }
        }
    }

    private void measure(String name, TaskTimes tasks, Step step) throws Exception {
        tasks.takeLongestMs();
        step.run();
        recordLongestTask(name, tasks);
    }

    private void recordLongestTask(String name, TaskTimes tasks) {
        longestTasksMs.put(name, tasks.takeLongestMs());
        System.out.printf("longest task %6.1f ms  %s%n", longestTasksMs.get(name), name);
    }

    /** Returns the milliseconds of processor time in a second. */
    private static double idle(String name, ModelledCluster cluster, Duration time) throws InterruptedException {
        Thread.sleep(IDLE.toMillis() / 3); // for what follows the last change, such as flushes
        Map<Thread, Long> before = cluster.processorNanos();
        Thread.sleep(time.toMillis());
        Map<String, Double> byPool = new TreeMap<>();
        cluster.processorNanos()
                .forEach((thread, nanos) -> byPool.merge(
                        thread.getName().replaceAll("-\\d+$", ""),
                        Math.max(0, nanos - before.getOrDefault(thread, 0L)) / 1e6 / time.toSeconds(),
                        Double::sum));
        double all = byPool.values().stream().mapToDouble(ms -> ms).sum();
        System.out.printf("idle %6.1f ms/s  %s%n", all, name);
        byPool.values().removeIf(ms -> ms < 0.05);
        byPool.forEach((pool, ms) -> System.out.printf("     %6.1f   %s%n", ms, pool));
        return all;
    }
}
