package barnabas.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SingleVoterTest {
    private static final Membership ALONE = new Membership(List.of(Bench.ONE));

    @Test
    void electsItselfAtOnceButLeadsOnlyWhenItsEpochIsStored() {
        Bench bench = Bench.open(ALONE, LogIntegrity.SOUND, 0, 1);

        Output first = bench.on(new Input.Tick());
        assertThat(first.store().state().term()).isEqualTo(2);
        assertThat(first.leadership()).isNull();

        assertThat(bench.stored().leadership()).isEqualTo(new Output.Leadership(2, true));
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
    }

    @Test
    void commitsFlushedBatchesWithoutAppendingALeaderChange() {
        Bench bench = Bench.open(ALONE, LogIntegrity.SOUND, 0, 1, 1);
        bench.on(new Input.Tick());
        Output elected = bench.stored();

        assertThat(elected.persists()).isEmpty();
        assertThat(elected.highWatermark()).isEqualTo(20);
        assertThat(elected.wakeAtMs()).as("it only waits for its announcement").isLessThan(Output.NO_WAKE);
    }

    @Test
    void acknowledgesBatchesWhenTheyAreFlushedNotWhenTheyAreWritten() {
        Bench bench = Bench.open(ALONE, LogIntegrity.SOUND, 0);
        bench.on(new Input.Tick());
        bench.links.announced = 1;
        bench.stored();
        assertThat(bench.replica.admission(bench.context())).isEqualTo(RaftNode.Admission.OPEN);

        Output.Persist persist =
                bench.on(new Input.Propose(List.of(3, 2))).persists().get(0);
        assertThat(persist.expectedEnd()).isZero();
        assertThat(persist.batches()).containsExactly(Bench.batch(1, 0, 3), Bench.batch(1, 3, 5));

        assertThat(bench.on(new Input.Written(0, 5)).highWatermark()).isZero();
        Output flushed = bench.on(new Input.Flushed(0, 5));
        assertThat(flushed.highWatermark()).isEqualTo(5);
        assertThat(flushed.ackThrough()).isEqualTo(5);
        assertThat(flushed.wakeAtMs()).as("an idle replica sets no timer").isEqualTo(Output.NO_WAKE);
    }
}
