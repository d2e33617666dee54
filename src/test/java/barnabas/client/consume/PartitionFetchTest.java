package barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.consume.PartitionFetch.Phase;
import barnabas.records.RecordCursor;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PartitionFetchTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int BUFFER = 1000;

    private final PartitionFetch fetch = new PartitionFetch(ORDERS, new Start.AtOffset(10, -1));

    private static Chunk chunk(int bytes) {
        return new Chunk(ORDERS, new RecordCursor(ByteBuffer.allocate(0), 0, List.of(), true), bytes, 100, 1000);
    }

    @Test
    void oneRequestAtATimeAsksForAsMuchAsTheBufferCanHold() {
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isEqualTo(1000);
        int ticket = fetch.beginRequest();
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isZero();
        assertThat(fetch.acceptResponse(ticket)).isTrue();
        fetch.onFetched(chunk(300), 20, 1);
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isEqualTo(700);
        assertThat(fetch.offset()).isEqualTo(20);
    }

    @Test
    void aTakenChunkUsesTheBufferUntilItIsReleased() {
        fetch.onFetched(chunk(600), 20, 1);
        assertThat(fetch.bytesToRequest(BUFFER, 0)).as("less than half is free").isZero();
        Chunk taken = fetch.take();
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isZero();
        fetch.release(taken.bytes());
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isEqualTo(1000);
    }

    @Test
    void afterALeaderChangeTheOffsetIsValidatedBeforeReadingContinues() {
        fetch.onLeaderEpoch(1);
        int ticket = fetch.beginRequest();
        fetch.acceptResponse(ticket);
        fetch.onFetched(chunk(1), 20, 1);
        int late = fetch.beginRequest();
        fetch.onLeaderEpoch(2);
        assertThat(fetch.phase()).isEqualTo(Phase.VALIDATING);
        assertThat(fetch.acceptResponse(late)).as("the old leader's response").isFalse();
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isZero();
        fetch.onValidated();
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isPositive();
        fetch.onLeaderEpoch(2);
        assertThat(fetch.phase()).isEqualTo(Phase.READING);
    }

    @Test
    void withoutAKnownEpochThereIsNothingToValidate() {
        fetch.onLeaderEpoch(1);
        fetch.onLeaderEpoch(2);
        assertThat(fetch.phase()).isEqualTo(Phase.READING);
    }

    @Test
    void aNewStartInvalidatesPendingResponses() {
        int ticket = fetch.beginRequest();
        fetch.locate(new Start.ByPolicy());
        assertThat(fetch.acceptResponse(ticket)).isFalse();
        assertThat(fetch.phase()).isEqualTo(Phase.LOCATING);
        fetch.readFrom(0, -1);
        assertThat(fetch.bytesToRequest(BUFFER, 0)).isEqualTo(1000);
    }

    @Test
    void aPausedPartitionIsNotRequested() {
        fetch.pauseUntil(500);
        assertThat(fetch.bytesToRequest(BUFFER, 499)).isZero();
        assertThat(fetch.bytesToRequest(BUFFER, 500)).isEqualTo(1000);
    }
}
