package barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StartingOffsetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<Consumer<Map<TopicPartition, Start>>> questions = new ArrayList<>();
    private final List<Start> found = new ArrayList<>();
    private final StartingOffsets starting = new StartingOffsets(
            (partitions, then) -> questions.add(then),
            null,
            Duration.ofSeconds(15),
            starts -> found.addAll(starts.values()),
            failure -> {
                throw new AssertionError(failure.message());
            });

    private void assign() {
        starting.begin(Set.of(ORDERS), Map.of()).run();
    }

    private static Start at(long offset) {
        return new Start.AtOffset(offset, -1);
    }

    @Test
    void aLostPartitionContinuesWhereItWasOnce() {
        starting.remember(ORDERS, 13);

        assign();
        questions.get(0).accept(Map.of());
        assign();
        questions.get(1).accept(Map.of());

        assertThat(found).containsExactly(at(13), new Start.ByPolicy());
    }

    @Test
    void theLastSeekCountsAndReadingWaitsForTheApplication() {
        assign();
        starting.choose(ORDERS, 9);
        starting.choose(ORDERS, 2);
        assertThat(found).isEmpty();

        questions.get(0).accept(Map.of());

        assertThat(found).containsExactly(at(2));
    }

    @Test
    void aLateAnswerAboutAnEarlierAssignmentIsIgnored() {
        assign();
        starting.cancel(Set.of(ORDERS));
        assign();

        questions.get(0).accept(Map.of(ORDERS, at(100)));
        questions.get(1).accept(Map.of(ORDERS, at(5)));

        assertThat(found).containsExactly(at(5));
    }
}
