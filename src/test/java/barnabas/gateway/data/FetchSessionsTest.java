package barnabas.gateway.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FetchSessionsTest {
    private static final long MINUTES = 60_000_000_000L;

    private long nanos;
    private final FetchSessions sessions = new FetchSessions(() -> nanos);

    private static FetchRequestData request(int sessionId, int epoch, int... partitions) {
        List<FetchRequestData.FetchPartition> named = new ArrayList<>();
        IntStream.of(partitions)
                .forEach(partition -> named.add(new FetchRequestData.FetchPartition().setPartition(partition)));
        return new FetchRequestData()
                .setSessionId(sessionId)
                .setSessionEpoch(epoch)
                .setTopics(
                        List.of(new FetchRequestData.FetchTopic().setTopic("t").setPartitions(named)));
    }

    @Test
    void wrongEpochsAndUnknownSessionsAreRefusedAndAFinalEpochEndsTheSession() {
        int id = sessions.begin(request(0, 0, 0), false).sessionId();
        assertThat(sessions.begin(request(id, 5), false).error()).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
        assertThat(sessions.begin(request(id, 1), true).error()).isEqualTo(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        assertThat(sessions.begin(request(id, -1, 0), false).sessionId()).isZero();
        assertThat(sessions.begin(request(id, 1), false).error()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(sessions.size()).isZero();
    }

    @Test
    void aNewSessionReplacesOnlyAnIdleOneIfAllSlotsAreTaken() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(sessions.begin(request(0, 0, 0), false).sessionId()).isPositive();
        }
        nanos = MINUTES;
        assertThat(sessions.begin(request(0, 0, 0), false).sessionId()).isZero();
        nanos = 3 * MINUTES;
        assertThat(sessions.begin(request(0, 0, 0), false).sessionId()).isPositive();
        assertThat(sessions.size()).isEqualTo(1_000);
    }

    @Test
    void thePartitionsOfAllSessionsTogetherAreLimited() {
        int[] many = IntStream.range(0, 150_000).toArray();
        var first = sessions.begin(request(0, 0, many), false);
        assertThat(first.sessionId()).isPositive();
        assertThat(sessions.begin(request(0, 0, many), false).sessionId()).isZero();
        int[] more = IntStream.range(150_000, 250_000).toArray();
        assertThat(sessions.begin(request(first.sessionId(), 1, more), false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }
}
