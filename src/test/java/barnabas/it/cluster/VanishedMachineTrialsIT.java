package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long clients wait for a broker whose machine is gone (rule C9). In every second trial, the broker is
 * also their coordinator. {@code docs/internals/benchmarks.md} lists the properties.
 */
@Tag("bench")
@Timeout(3600)
class VanishedMachineTrialsIT {
    private static final int TRIALS = Integer.getInteger("trials", 10);
    private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("vanished.patience", 6));
    private static final String CLIENTS = System.getProperty("vanished.clients", "");
    private static final Fault FAULT = Fault.valueOf(System.getProperty("vanished.fault", "PAUSE_LEADER"));
    private static final boolean ON_KAFKA = Boolean.getBoolean("vanished.kafka");
    private static final boolean REBOOTSTRAPS =
            Boolean.parseBoolean(System.getProperty("vanished.rebootstrap", "true"));

    @Test
    void clientsGoOnWithinSeconds(@TempDir Path folder) throws Exception {
        Map<String, Samples> waits = new TreeMap<>();
        try (VanishingMachines machines = new VanishingMachines(newCluster(), CLIENTS)) {
            machines.start(folder);
            for (int trial = 0; trial < TRIALS; trial++) {
                int broker = trial % 2 == 0 ? VanishingMachines.OTHER : VanishingMachines.COORDINATOR;
                machines.fail(FAULT, broker, PATIENCE)
                        .forEach((client, ms) ->
                                waits.computeIfAbsent(client, Samples::new).add(ms));
            }
        } finally {
            waits.values().forEach(System.out::println);
        }
        if (!ON_KAFKA && FAULT == Fault.PAUSE_LEADER) {
            waits.forEach(VanishedMachineTrialsIT::check);
        }
    }

    @Test
    void aMajorityThatIsLinkedAgainTakesWritesWithinThreeSeconds(@TempDir Path folder) throws Exception {
        Samples waits = new Samples("from the link until writes go on");
        try (VanishingMachines machines = new VanishingMachines(VanishingMachines.barnabas(false), "our producer")) {
            machines.start(folder);
            for (int trial = 0; trial < TRIALS; trial++) {
                waits.add(machines.loseAndRegainTheMajority());
            }
        } finally {
            System.out.println(waits);
        }
        assertThat(waits.percentile(100)).isLessThanOrEqualTo(3000);
    }

    private static Cluster newCluster() throws Exception {
        if (ON_KAFKA) {
            return VanishingMachines.kafka();
        }
        String[] settings = VanishingMachines.settings(REBOOTSTRAPS);
        return FAULT.needs() == Fault.Needs.PROXIES ? Cluster.proxied(settings) : Cluster.barnabas(settings);
    }

    private static void check(String client, Samples waits) {
        if (client.startsWith("our ")) {
            assertThat(waits.percentile(100)).as(client).isLessThanOrEqualTo(3000);
        } else if (client.startsWith("java consumer")) {
            assertThat(waits.percentile(50)).as(client).isLessThanOrEqualTo(2500);
            assertThat(waits.percentile(90)).as(client).isLessThanOrEqualTo(4000);
        } else if (client.startsWith("java producer, one") && REBOOTSTRAPS) {
            assertThat(waits.percentile(50)).as(client).isLessThanOrEqualTo(2500);
        }
    }
}
