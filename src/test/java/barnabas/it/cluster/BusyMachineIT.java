package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.bench.load.Child;
import barnabas.bench.load.KeyedProducers;
import barnabas.bench.load.SendersOutput;
import barnabas.bench.load.SendersPlan;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three brokers on an overloaded machine: {@code mvn verify -Pfull -Dit.test=BusyMachineIT}. {@code -Dbusy.minutes=N}
 * changes the duration, which is ten minutes by default.
 */
@Tag("soak")
@Timeout(1800)
class BusyMachineIT {
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("busy.minutes", 10));
    private static final int PARTITIONS = 3;

    private volatile boolean ended;

    @Test
    void busyProcessorsDoNotCauseElections() throws Exception {
        try (Cluster cluster = Cluster.barnabas().start()) {
            cluster.createTopic("busy", PARTITIONS, Map.of());
            cluster.electPreferredLeaders(); // or else a later hand-over would count as an election
            try (Workload workload = new Workload(cluster, "busy", PARTITIONS)) {
                workload.write("default", Workload.DEFAULTS, 500).read("live");
                long begun = System.nanoTime();
                await("all partitions accept writes").until(() -> workload.allAckedSince(begun));
                Map<Integer, Integer> epochs = LeaderEpochs.of(cluster, "busy");
                int controller = cluster.controller().id();

                keepBusy(LENGTH);

                Run.Report report = new Run(cluster, workload).report();
                System.out.println(report);
                assertThat(LeaderEpochs.of(cluster, "busy")).isEqualTo(epochs);
                assertThat(cluster.controller().id()).isEqualTo(controller);
                assertThat(report.clean()).as(report.toString()).isTrue();
            }
        }
    }

    /**
     * The producers need all of the only processor, so the brokers hear from each other late. If they took that for
     * deaths, the elections and the producers' retries would keep the processor busy for minutes.
     */
    @Test
    void aHundredProducersThatStartTogetherOnOneProcessorAreServed() throws Exception {
        try (Cluster cluster = Cluster.barnabas().start()) {
            cluster.createTopic("crowded", 100, Map.of());
            for (Node node : cluster.nodes()) {
                OneProcessor.confineProcess(node.pid());
            }
            SendersPlan plan = new SendersPlan(cluster.bootstrap(), "crowded", 100, 100, 100, 2, 12);
            try (Child producers = Child.program(KeyedProducers.class, plan.arguments())) {
                OneProcessor.confineProcess(producers.pid());
                long began = System.nanoTime();
                SendersOutput output = SendersOutput.parse(producers.awaitEnd(Duration.ofSeconds(60)));
                System.out.println("the producers took " + Duration.ofNanos(System.nanoTime() - began)
                        + ", false deaths on each broker: "
                        + cluster.nodes().stream()
                                .map(BusyMachineIT::countDeaths)
                                .toList());
                assertThat(output.failed()).as(output.because()).isZero();
                assertThat(output.acked()).isPositive();
            }
        }
    }

    private static long countDeaths(Node node) {
        return node.log()
                .lines()
                .filter(line -> line.contains(" counts as dead"))
                .count();
    }

    /** Runs one busy thread for each processor, beside the brokers and their clients. */
    private void keepBusy(Duration length) throws InterruptedException {
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            Thread busy = new Thread(this::spin, "busy " + i);
            busy.setDaemon(true);
            busy.start();
        }
        try {
            Thread.sleep(length.toMillis());
        } finally {
            ended = true;
        }
    }

    private void spin() {
        while (!ended) {
            Thread.onSpinWait();
        }
    }
}
