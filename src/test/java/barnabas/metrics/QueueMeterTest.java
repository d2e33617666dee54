package barnabas.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metrics.QueueMeter.Counts;
import barnabas.metrics.QueueMeter.Queue;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QueueMeterTest {
    private final Meters meters = new Meters();
    private final QueueMeter meter = meters.queues();

    @Test
    void countsRecordsByGroupTopicAndOutcome() {
        meter.count("mailers", "mails", "accepted", 3);
        meter.count("mailers", "mails", "accepted", 4);
        meter.count("mailers", "mails", "rejected", 1);
        meter.ignoredDelay("auditors", "mails", 2);

        assertThat(meter.counts())
                .isEqualTo(Map.of(
                        new Queue("mailers", "mails"), new Counts(Map.of("accepted", 7L, "rejected", 1L), 0),
                        new Queue("auditors", "mails"), new Counts(Map.of(), 2)));
    }

    @Test
    void forgetsDeletedGroupsAndTopics() {
        meter.count("mailers", "mails", "accepted", 1);
        meter.count("mailers", "letters", "accepted", 1);
        meter.count("auditors", "mails", "accepted", 1);

        meters.retainTopics(Set.of("mails"));
        meter.forget("auditors");

        assertThat(meter.counts()).containsOnlyKeys(new Queue("mailers", "mails"));
    }

    @Test
    void countsTheQueuesBeyondItsLimitTogether() {
        for (int i = 0; i < QueueMeter.QUEUES_MAX + 5; i++) {
            meter.count("group-" + i, "mails", "accepted", 1);
        }
        meters.retainTopics(Set.of("mails"));

        assertThat(meter.counts())
                .hasSize(QueueMeter.QUEUES_MAX + 1)
                .containsEntry(QueueMeter.OTHERS, new Counts(Map.of("accepted", 5L), 0));
    }
}
