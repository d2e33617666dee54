package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientOffsetsTest {
    private final ClientOffsets offsets = new ClientOffsets();

    private void record(long offset) {
        ByteBuffer batch = RecordBatches.build(BatchFields.at(offset, 1), List.of(LogRecord.of(1, null, null)));
        offsets.appended(BatchHeader.read(batch, 0));
    }

    private void election(long offset) {
        offsets.appended(BatchHeader.read(RecordBatches.leaderChange(offset, 1, 1, 1, Set.of(1)), 0));
    }

    @Test
    void clientsSeeTheLogEndBeforeElectionsUntilARecordFollows() {
        record(0);
        election(1);
        election(2);
        assertThat(offsets.visibleOffset(1)).isEqualTo(1);
        assertThat(offsets.visibleOffset(2)).isEqualTo(1);
        assertThat(offsets.visibleOffset(3)).isEqualTo(1);
        record(3);
        assertThat(offsets.visibleOffset(3))
                .as("while the record is not committed")
                .isEqualTo(1);
        assertThat(offsets.visibleOffset(4)).isEqualTo(4);
    }

    /**
     * Retention of an idle topic deletes the last record together with the elections after it. A consumer that has read
     * this record must then be at the start of the log.
     */
    @Test
    void clientsSeeTheLogStartBeforeElectionsThatAreDeletedWithTheRecords() {
        record(0);
        election(1);
        offsets.prune(2, 2);
        assertThat(offsets.visibleOffset(2)).isEqualTo(1);
        record(2);
        election(3);
        offsets.prune(2, 4);
        assertThat(offsets.visibleOffset(2)).isEqualTo(1);
        assertThat(offsets.visibleOffset(4)).isEqualTo(3);
    }

    /** Rule X25: a consumer of committed records that has read them all must not lag behind either. */
    @Test
    void electionsBeforeAnOpenTransactionAreHiddenUntilItEnds() {
        record(0);
        election(1);
        record(2);
        election(3);
        offsets.prune(0, 2);
        assertThat(offsets.visibleOffset(2)).isEqualTo(1);
        record(4);
        offsets.prune(0, 5);
        assertThat(offsets.visibleOffset(5)).isEqualTo(5);
    }

    @Test
    void truncatedBatchesAreForgotten() {
        record(0);
        election(1);
        election(2);
        offsets.cut(2);
        record(2);
        assertThat(offsets.visibleOffset(2)).isEqualTo(1);
        assertThat(offsets.visibleOffset(3)).isEqualTo(3);
        offsets.cut(1);
        assertThat(offsets.visibleOffset(2)).isEqualTo(2);
    }
}
