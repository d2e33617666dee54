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

    @Test
    void aFirstCopyOfOldRecordsHasADayFromItsBeginningUnderEachLeader() {
        TombstoneDeadline deadline = new TombstoneDeadline(11 * DAY);

        assertThat(deadline.hasPassed(COMPACTED, FIRST_COPY, 11 * DAY)).isFalse();
        assertThat(deadline.hasPassed(COMPACTED, FIRST_COPY, 11 * DAY + 1)).isTrue();
        assertThat(deadline.hasPassed(settings(Map.of()), FIRST_COPY, 20 * DAY)).isFalse();
    }

    @Test
    void withoutAnAccountTheDayBeginsWithTheLeadershipOrWhenTheCopyWasLastLevel() {
        TombstoneDeadline deadline = new TombstoneDeadline(10 * DAY);
        assertThat(deadline.hasPassed(COMPACTED, CopyPosition.unknown(0), 11 * DAY))
                .isFalse();
        assertThat(deadline.hasPassed(COMPACTED, CopyPosition.unknown(0), 12 * DAY))
                .isTrue();

        deadline.onSafeAt(11 * DAY);

        assertThat(deadline.hasPassed(COMPACTED, CopyPosition.unknown(0), 12 * DAY))
                .isFalse();
    }

    @Test
    void aTopicThatDropsItsTombstonesAtOnceCanStillBeCopied() {
        TopicSettings brief = settings(Map.of("cleanup.policy", "compact", "delete.retention.ms", "0"));

        assertThat(new TombstoneDeadline(0).hasPassed(brief, FIRST_COPY, 10 * DAY + TombstoneDeadline.RETENTION_MIN_MS))
                .isFalse();
    }
}
