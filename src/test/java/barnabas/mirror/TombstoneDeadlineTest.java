package barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.metadata.CopyPosition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TombstoneDeadlineTest {
    private static final long DAY = 86_400_000;
    private static final TopicSettings COMPACTED = settings(Map.of("cleanup.policy", "compact"));

    /** The copy began on day 10, with records of day 1. */
    private static final CopyPosition FIRST_COPY = new CopyPosition(0, 5, 0, 9, 10 * DAY, DAY, List.of());

    private static TopicSettings settings(Map<String, String> configs) {
        return TopicConfigs.settings(configs, new BrokerConfigLayers(Map.of(), Map.of(), Map.of()));
    }

    private static boolean stopsAtGap(
            TombstoneDeadline deadline, TopicSettings topic, CopyPosition stored, long nowMs) {
        deadline.onGap(stored, nowMs);
        return deadline.stop(topic, nowMs) != null;
    }

    @Test
    void aFirstCopyOfOldRecordsHasADayFromItsBeginningUnderEachLeader() {
        TombstoneDeadline deadline = new TombstoneDeadline(11 * DAY);

        assertThat(stopsAtGap(deadline, COMPACTED, FIRST_COPY, 11 * DAY)).isFalse();
        assertThat(stopsAtGap(deadline, COMPACTED, FIRST_COPY, 11 * DAY + 1)).isTrue();
        assertThat(stopsAtGap(deadline, settings(Map.of()), FIRST_COPY, 20 * DAY))
                .isFalse();
    }

    @Test
    void theTimeInWhichAnEmptyCopyWaitsDoesNotCount() {
        CopyPosition stored = new CopyPosition(0, 0, 0, 9, 2 * DAY, -1, List.of())
                .merge(new CopyPosition(0, 0, 0, 9, 10 * DAY - 1, -1, List.of()))
                .merge(FIRST_COPY);

        assertThat(stored.beganMs()).isEqualTo(10 * DAY - 1);
    }

    @Test
    void withoutAnAccountTheDayBeginsWithTheLeadershipOrWhenTheCopyWasLastLevel() {
        TombstoneDeadline deadline = new TombstoneDeadline(10 * DAY);
        assertThat(stopsAtGap(deadline, COMPACTED, CopyPosition.unknown(0), 11 * DAY))
                .isFalse();

        deadline.onSafeAt(11 * DAY);

        assertThat(stopsAtGap(deadline, COMPACTED, CopyPosition.unknown(0), 12 * DAY))
                .isFalse();
        assertThat(stopsAtGap(deadline, COMPACTED, CopyPosition.unknown(0), 13 * DAY))
                .isTrue();
    }

    @Test
    void settingsThatArriveJustAfterTheGapStillCount() {
        TombstoneDeadline deadline = new TombstoneDeadline(0);
        assertThat(stopsAtGap(deadline, settings(Map.of()), FIRST_COPY, 13 * DAY))
                .isFalse();
        deadline.onSafeAt(13 * DAY);

        assertThat(stopsAtGap(deadline, COMPACTED, FIRST_COPY, 13 * DAY + 5000)).isTrue();
        assertThat(deadline.stop(COMPACTED, 14 * DAY)).isNull();
    }

    @Test
    void aTopicThatDropsItsTombstonesAtOnceCanStillBeCopied() {
        TopicSettings brief = settings(Map.of("cleanup.policy", "compact", "delete.retention.ms", "0"));

        assertThat(stopsAtGap(
                        new TombstoneDeadline(0), brief, FIRST_COPY, 10 * DAY + TombstoneDeadline.RETENTION_MIN_MS))
                .isFalse();
    }

    @Test
    void aSteadyLagIsKnownToATenth() {
        Lag lag = new Lag();
        long behindMs = 2_000_000;
        for (long nowMs = 0; nowMs < 4 * behindMs; nowMs += 500) {
            lag.onResponse(nowMs, nowMs, 0, nowMs + behindMs);
            lag.onCommitted(nowMs, nowMs);
            if (nowMs > behindMs) {
                assertThat(lag.lagMs(nowMs).orElseThrow()).isBetween(behindMs, behindMs * 11 / 10);
            }
        }
    }
}
