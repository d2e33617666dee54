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

    /** In ten times {@code balance.interval}, the controller of this cluster makes one plan (rule W2). */
    private static final Duration IDLE_CONTROLLER = IDLE.multipliedBy(10);

    /** After this, a request has to wait for new reports of the other brokers. */
    private static final Duration REPORTS_EXPIRED = Duration.ofMillis(2500);

    private static final double TASK_MAX_MS = 50;
    private static final List<String> PATHS = List.of(
            "/ready", "/metrics", "/api/cluster", "/api/brokers/2", "/api/topics", "/api/load", "/api/balance", "/");

    @TempDir
    Path dir;

    private interface Step {
        void run() throws Exception;
    }

    private final Map<String, Double> longestTasksMs = new LinkedHashMap<>();

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void anIdleBrokerTakesAtMostTwiceTheTimeAndHoldsNoThreadThatServesSockets() throws Exception {
        double follower;
        double controller;
        try (ModelledCluster small = new ModelledCluster(dir.resolve("small"), 2, ModelledCluster.OWN_PARTITIONS);
                ModelledCluster cluster = new ModelledCluster(dir.resolve("large"), 99, 100_000);
                TaskTimes tasks = cluster.watchTasks()) {
            small.register();
            small.connect();
            small.moveController();
            measure("create 99,000 partitions", tasks, cluster::register);
            measure("97 brokers connect, create 1,000", tasks, cluster::connect);
            longestTasksMs.clear(); // only printed, because these steps load classes
            requests(cluster, tasks);
            controller = idleRatio("100 brokers, controller", cluster, small, IDLE_CONTROLLER);
            recordLongestTask("idle controller", tasks);

            cluster.moveController();
            follower = idleRatio("100 brokers", cluster, small, IDLE);
            cluster.assertHealthy();
            small.assertHealthy();
        }
        System.out.printf("idle, 100 brokers to 3: %.2f; as the controller: %.2f%n", follower, controller);

        assertThat(longestTasksMs)
                .allSatisfy((step, ms) -> assertThat(ms).as(step).isLessThan(TASK_MAX_MS));
        assertThat(follower).isLessThanOrEqualTo(2);
        assertThat(controller).as("as the controller").isLessThanOrEqualTo(2);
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
                Thread.sleep(REPORTS_EXPIRED.toMillis());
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

    /** Measures both at once, because the speed of a virtual machine can halve from one minute to the next. */
    private static double idleRatio(String name, ModelledCluster large, ModelledCluster small, Duration time)
            throws InterruptedException {
        Thread.sleep(IDLE.toMillis() / 3); // for what follows the last change, such as flushes
        Map<Thread, Long> largeBefore = large.processorNanos();
        Map<Thread, Long> smallBefore = small.processorNanos();
        Thread.sleep(time.toMillis());
        return usedSince(largeBefore, name, large, time) / usedSince(smallBefore, "3 brokers", small, time);
    }

    /** Returns the milliseconds of processor time in a second. */
    private static double usedSince(Map<Thread, Long> before, String name, ModelledCluster cluster, Duration time) {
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
