package barnabas.gateway.data;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.partition.Replica.EpochEnd;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule C3. The client's last record is of epoch 3, and the log begins at offset 10. */
class DivergenceTest {
    private static Divergence at(long offset, EpochEnd end) {
        PartitionFetch.Key key = new PartitionFetch.Key("orders", Uuid.ZERO_UUID, 0);
        return Divergence.of(new PartitionFetch(key, offset, -1, 3, 1000), end, 10);
    }

    private static EpochEnd ends(int epoch, long offset) {
        return new EpochEnd(Errors.NONE, epoch, offset);
    }

    @Test
    void aClientDivergesBeyondTheEndOfItsEpochOrWithAnEpochThatTheLogLacks() {
        assertThat(at(20, ends(3, 20))).isEqualTo(Divergence.NONE);
        assertThat(at(21, ends(3, 20))).isEqualTo(Divergence.FOUND);
        assertThat(at(20, ends(2, 20))).isEqualTo(Divergence.FOUND);
    }

    @Test
    void anUnknownEpochIsNoPlaceToTruncateTo() {
        assertThat(at(20, ends(-1, -1))).isEqualTo(Divergence.UNKNOWN_EPOCH);
    }

    @Test
    void errorsOfTheReadComeFirst() {
        assertThat(at(9, ends(2, 20))).isEqualTo(Divergence.NONE);
        assertThat(at(20, new EpochEnd(Errors.FENCED_LEADER_EPOCH, -1, -1))).isEqualTo(Divergence.NONE);
    }
}
