package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules C9 and F4. Without them, clients would wait for 10 s or more. {@link VanishedMachineTrialsIT} measures. */
@Tag("cluster")
class VanishedMachineIT {
    private static final Duration WAIT_MAX = Fault.Stall.VANISHED.max;

    @Test
    void theClientsThatCanBeHelpedLeaveALeaderAndCoordinatorWhoseMachineIsGone(@TempDir Path folder) throws Exception {
        String helped = "our |java consumer|java share consumer|kcat|java producer, one";
        try (VanishingMachines machines = new VanishingMachines(VanishingMachines.barnabas(true), helped)) {
            machines.start(folder);

            assertThat(machines.vanish(VanishingMachines.COORDINATOR, WAIT_MAX))
                    .hasSize(12)
                    .allSatisfy((client, ms) -> assertThat(ms).as(client).isLessThan(WAIT_MAX.toMillis()));
        }
    }

    @Test
    void aMajorityTakesWritesBeforeAkkaAdmitsTheBrokerThatHasReturned(@TempDir Path folder) throws Exception {
        try (VanishingMachines machines = new VanishingMachines(VanishingMachines.barnabas(false), "our producer")) {
            machines.start(folder);

            // Akka admits the broker ten seconds after the link at the earliest.
            assertThat(machines.loseAndRegainTheMajority()).isLessThan(9000);
        }
    }
}
