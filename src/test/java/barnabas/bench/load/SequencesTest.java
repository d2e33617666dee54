package barnabas.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SequencesTest {
    private final Sequences sequences = Sequences.inTurn(2);

    @Test
    void recordsReadOnceAndInOrderAreCorrect() {
        sequences.read(1, 1);
        sequences.read(0, 0);
        sequences.read(0, 2);
        assertThat(sequences.fault(3, 3)).isEmpty();
    }

    @Test
    void aRecordThatIsMissingInTheMiddleIsReported() {
        sequences.read(0, 0);
        sequences.read(0, 4);
        assertThat(sequences.fault(3, 3)).isEqualTo("partition=0 expected=2 read=4");
    }

    @Test
    void aDuplicateRecordIsReported() {
        sequences.read(1, 1);
        sequences.read(1, 1);
        assertThat(sequences.fault(2, 2)).isEqualTo("partition=1 expected=3 read=1");
    }

    @Test
    void recordsThatAreMissingAtTheEndAreCounted() {
        sequences.read(0, 0);
        assertThat(sequences.fault(2, 2)).isEqualTo("sent=2 acked=2 read=1");
    }

    @Test
    void recordsThatWereNotAcknowledgedAreCounted() {
        sequences.read(0, 0);
        assertThat(sequences.fault(1, 0)).isEqualTo("sent=1 acked=0 read=1");
    }

    @Test
    void recordsWithKeysMayHaveGapsButMustNotRepeat() {
        Sequences keyed = Sequences.byKey(2);
        keyed.read(1, 0);
        keyed.read(1, 2);
        keyed.read(0, 1);
        assertThat(keyed.fault(3, 3)).isEmpty();
        assertThat(keyed.fault(4, 4)).isEqualTo("sent=4 acked=4 read=3");
        keyed.read(1, 2);
        assertThat(keyed.fault(4, 4)).isEqualTo("partition=1 expected=3 read=2");
    }
}
