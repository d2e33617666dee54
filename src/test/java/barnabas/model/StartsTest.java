package barnabas.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rules U5 and U6. */
class StartsTest {
    @Test
    void droppingKeepsTheLogStart() {
        assertThat(Starts.at(10).droppedBelow(50).droppedBelow(70)).isEqualTo(new Starts(70, 10));
    }

    @Test
    void deletingRaisesTheLocalStartOnlyIfThatIsLower() {
        assertThat(new Starts(50, 10).deletedBelow(30, true)).isEqualTo(new Starts(50, 30));
        assertThat(new Starts(50, 10).deletedBelow(60, true)).isEqualTo(new Starts(60, 60));
    }

    @Test
    void aClusterBelowTheFeatureLevelNeverGetsASecondStart() {
        assertThat(Starts.at(10).deletedBelow(30, false)).isEqualTo(Starts.at(30));
    }

    @Test
    void aReplicaThatHasLostItsLogStartDeletesNothing() {
        assertThat(Starts.at(90).max(new Starts(50, 10)).logStart()).isEqualTo(10);
    }
}
