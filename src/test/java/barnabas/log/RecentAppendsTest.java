package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.RecentAppends.Range;
import org.junit.jupiter.api.Test;

class RecentAppendsTest {
    private final RecentAppends recent = new RecentAppends();

    /** Each append has two records and 100 bytes. */
    private void append(int first, int last) {
        for (int number = first; number <= last; number++) {
            recent.add(2L * number, 100 * number, false);
        }
    }

    @Test
    void onlyOffsetsAtWhichAppendsHaveEndedAreKnown() {
        append(1, 5);
        assertThat(recent.between(4, 8)).isEqualTo(new Range(200, 400));
        assertThat(recent.between(3, 8)).isNull();
        assertThat(recent.between(4, 9)).isNull();
        assertThat(recent.between(4, 4)).isNull();
        assertThat(recent.between(8, 4)).isNull();
        assertThat(recent.between(0, 4)).as("an empty place is no end").isNull();
    }

    @Test
    void oldEndsAreForgotten() {
        append(1, 40);
        assertThat(recent.between(50, 80)).isEqualTo(new Range(2500, 4000));
        assertThat(recent.between(48, 80)).isNull();
    }

    @Test
    void noRangeHasABatchOfRaft() {
        append(1, 2);
        recent.add(6, 300, true);
        append(4, 4);
        assertThat(recent.between(4, 8)).isNull();
        assertThat(recent.between(6, 8)).isEqualTo(new Range(300, 400));
    }
}
