package barnabas.management.doctor;

import static barnabas.management.balance.SamplePlans.broker;
import static barnabas.management.balance.SamplePlans.idle;
import static barnabas.management.balance.SamplePlans.load;
import static barnabas.management.balance.SamplePlans.view;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.BrokerStatus;
import barnabas.balance.Plan;
import barnabas.config.BalanceMode;
import barnabas.management.balance.BalanceViews.BrokerSeeds;
import barnabas.management.balance.BalanceViews.Seeds;
import barnabas.management.balance.SamplePlans;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class BalanceChecksTest {
    private final DoctorReport findings = new DoctorReport();
    private final BalanceChecks checks = new BalanceChecks(findings);

    private static Plan.Broker listed(int id, BrokerStatus status, boolean draining) {
        return new Plan.Broker(new BrokerId(id), "", status, draining, !draining, 0, load(2), load(0));
    }

    @Test
    void aStuckRepairABrokerThatIsGoneAndMissingRacksAreProblems() {
        checks.checkPlan(view(SamplePlans.busy()));
        assertThat(findings.text())
                .contains("BAD  balance: stuck repairs: 1; orders-5 broker-gone: no majority in <east>\n")
                .contains(
                        "BAD  broker 3: it is gone, and has 2 replicas\n     -> start it, or wait until they have moved")
                .contains("BAD  racks: brokers [2, 4] have no rack, and others have one")
                .endsWith("3 problems found.\n");
    }

    @Test
    void theAdviceForABrokerThatIsGoneIsItsNextStep() {
        checks.checkPlan(
                view(idle(BalanceMode.OFF, broker(2, BrokerStatus.GONE, 5, 0), broker(3, BrokerStatus.GONE, 0, 0))));
        assertThat(findings.text())
                .contains(
                        "-> start it, or `barnabas cluster drain 2`, and then forget it with `barnabas cluster remove 2`\n")
                .contains("-> start it, or forget it with `barnabas cluster remove 3`\n");
    }

    @Test
    void aLoadThatStaysUnevenIsANote() {
        checks.checkPlan(view(SamplePlans.of(
                BalanceMode.ON, null, List.of(), new Plan.Stuck(null, MoveReason.REPLICA_COUNT, "broker 1 has 30"))));
        assertThat(findings.text())
                .contains("note balance: loads that stay uneven: 1; replica-count: broker 1 has 30\n");
        assertThat(findings.isHealthy()).isTrue();
    }

    @Test
    void listedBrokersAreNamedWhileTheyAreOnline() {
        checks.checkPlan(view(idle(
                BalanceMode.ON,
                listed(1, BrokerStatus.UP, true),
                listed(2, BrokerStatus.UP, false),
                listed(3, BrokerStatus.UNREACHABLE, true))));
        assertThat(findings.text())
                .contains("note broker 1: it is online and draining", "`barnabas cluster drain 1 --cancel`")
                .contains("note broker 2: it is online, but gets no leaderships")
                .doesNotContain("broker 3");
        assertThat(findings.isHealthy()).isTrue();
    }

    @Test
    void aSeedThatDoesNotAnswerIsAProblemIfABrokerIsGone() {
        List<String> third = List.of("log-3:8558");
        Seeds seeds = new Seeds(
                List.of(new BrokerSeeds(1, third), new BrokerSeeds(2, List.of()), new BrokerSeeds(4, third)),
                List.of(3));
        checks.checkSeeds(seeds, false);
        assertThat(findings.isHealthy()).isTrue();
        checks.checkSeeds(seeds, true);
        assertThat(findings.text())
                .contains("BAD  seeds: log-3:8558 does not answer, and is in cluster.seeds of brokers [1, 4]\n");
    }
}
