package barnabas.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
    private final Confirmations confirmations = new Confirmations(2);

    @Test
    void aRecordThatWasSkippedIsMissing() {
        confirmations.delivered(1, 0, 1);
        confirmations.delivered(1, 3, 5);
        confirmations.confirmed(1, List.of(0L, 3L), 0);
        assertThat(confirmations.missing(confirmations.passed())).isEqualTo(1);

        confirmations.delivered(1, 2, 3);
        assertThat(confirmations.missing(confirmations.passed())).isEqualTo(1);
        confirmations.failed(1, List.of(2L));
        assertThat(confirmations.missing(confirmations.passed())).isZero();
        assertThat(confirmations.count()).isEqualTo(2);
    }

    @Test
    void aRecordMayComeAgainAfterAFailureButNotAfterItsConfirmation() {
        confirmations.delivered(0, 0, 0);
        confirmations.failed(0, List.of(0L));
        confirmations.confirmed(0, List.of(0L), 0);
        assertThat(confirmations.fault()).isEmpty();

        confirmations.confirmed(0, List.of(0L), 0);
        assertThat(confirmations.fault()).isEqualTo("partition=0 offset=0 was confirmed twice");
    }

    @Test
    void aFailedAcknowledgementDoesNotEndAGap() {
        for (int offset = 0; offset < 3; offset++) {
            confirmations.delivered(0, offset, 2 * offset);
        }
        confirmations.confirmed(0, List.of(0L), 1000);
        confirmations.failed(0, List.of(1L));
        confirmations.confirmed(0, List.of(2L), 1700);
        assertThat(confirmations.lapGapNanos()).isEqualTo(700);
        assertThat(confirmations.lapGapNanos()).isZero();
    }
}
