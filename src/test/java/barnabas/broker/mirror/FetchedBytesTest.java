package barnabas.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FetchedBytesTest {
    private final FetchedBytes memory = new FetchedBytes();

    @Test
    void aResponseCountsAsAWholeUntilItsLastPartitionIsCommitted() {
        byte[] response = new byte[FetchedBytes.MAX / 2];
        memory.hold(response);
        memory.hold(response);

        memory.release(response);
        assertThat(memory.nextResponseMax(1)).isZero();

        memory.release(response);
        assertThat(memory.nextResponseMax(1)).isEqualTo(8 << 20);
        assertThat(memory.nextResponseMax(8)).isEqualTo(1 << 20);
    }
}
