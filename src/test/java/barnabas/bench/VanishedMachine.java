package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.VanishingMachines;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures how long a client waits for a leader whose machine is gone. Barnabas tells producers of the loss too.
 *
 * @param client its name among the clients of {@link VanishingMachines}
 */
record VanishedMachine(String client) implements Exercise {
    private static final Duration WAIT_MAX = Duration.ofSeconds(50);

    @Override
    public boolean isOnRunningBrokers() {
        return false;
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        Cluster cluster = switch (bout.contender()) {
            case BARNABAS -> VanishingMachines.barnabas(true);
            case KAFKA, KAFKA_TUNED -> VanishingMachines.kafka();
            case RELEASE -> throw new IllegalArgumentException("the release lacks this row's setting");
        };
        try (VanishingMachines machines = new VanishingMachines(cluster, client)) {
            machines.start(bout.scratch());
            long waitMs = machines.vanish(VanishingMachines.OTHER, WAIT_MAX).get(client);
            return Outcome.of(Map.of(Figure.LONGEST_WAIT, (double) waitMs), "", List.of());
        }
    }
}
