package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RoutineAdvancesTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final RoutineAdvances advances = new RoutineAdvances();

    @Test
    void onlyAStepThatContinuesItsConnectionAndDoesNotGoBackIsRoutine() {
        assertThat(advances.isRoutine(1, "billing", TOPIC, 0, 10)).isFalse();
        assertThat(advances.isRoutine(1, "billing", TOPIC, 0, 10)).isTrue();
        assertThat(advances.isRoutine(1, "billing", TOPIC, 0, 20)).isTrue();
        assertThat(advances.isRoutine(1, "billing", TOPIC, 0, 19)).isFalse();
        assertThat(advances.isRoutine(2, "billing", TOPIC, 0, 30)).isFalse();
        assertThat(advances.isRoutine(1, "kitchen", TOPIC, 0, 30)).isFalse();
    }

    @Test
    void thePositionThatWasUsedLongestAgoIsForgottenFirst() {
        for (int partition = 0; partition < RoutineAdvances.REMEMBERED_MAX; partition++) {
            advances.isRoutine(1, "", TOPIC, partition, 0);
        }
        advances.isRoutine(1, "", TOPIC, 0, 1);
        advances.isRoutine(2, "", TOPIC, 0, 0);

        assertThat(advances.isRoutine(1, "", TOPIC, 0, 2)).isTrue();
        assertThat(advances.isRoutine(1, "", TOPIC, 1, 2)).isFalse();
    }
}
