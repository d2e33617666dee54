package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.server.WaitForAdmission.Step;
import org.junit.jupiter.api.Test;

/** Rule F4. */
class WaitForAdmissionTest {
    private static final long USUAL = WaitForAdmission.USUAL_MAX.toNanos();

    private final WaitForAdmission wait = new WaitForAdmission();

    @Test
    void aBrokerWithoutALinkStartsNothingUntilItIsAdmitted() {
        assertThat(wait.next(false, false, 0)).isEqualTo(Step.WAIT);
        assertThat(wait.next(false, false, 100 * USUAL)).isEqualTo(Step.WAIT);
        assertThat(wait.next(true, false, 101 * USUAL)).isEqualTo(Step.RUN);
    }

    @Test
    void aLinkedBrokerRunsItsReplicasButLeadsOnlyAfterItsAdmission() {
        assertThat(wait.next(false, true, 0)).isEqualTo(Step.WAIT);
        assertThat(wait.next(false, true, USUAL - 1)).isEqualTo(Step.WAIT);
        assertThat(wait.next(false, true, USUAL)).isEqualTo(Step.RUN_WITHOUT_LEADING);
        assertThat(wait.next(false, false, 2 * USUAL)).isEqualTo(Step.RUN_WITHOUT_LEADING);
        assertThat(wait.next(true, true, 3 * USUAL)).isEqualTo(Step.RUN);
    }

    @Test
    void aProcessThatIsFencedMeanwhileStartsNothing() {
        wait.next(false, true, 0);

        assertThat(wait.next(false, false, USUAL)).isEqualTo(Step.WAIT);
    }
}
