package barnabas.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FindingTest {
    private static final List<String> SENT = List.of("a", "b", "c");

    private static Set<Finding> allAcked(List<String> first, List<String> second) {
        return Finding.ofProducer(SENT, Set.copyOf(SENT), Set.of(), List.of(first, second));
    }

    @Test
    void onlyTheOrderWithinAPartitionCounts() {
        assertThat(allAcked(List.of("b", "of another producer", "c"), List.of("a")))
                .isEmpty();
        assertThat(allAcked(List.of("c", "b"), List.of("a"))).containsExactly(Finding.REORDERED);
    }

    @Test
    void aRecordInPlaceOfAnotherIsALossAndADuplicate() {
        assertThat(allAcked(List.of("a", "b"), List.of("b"))).containsExactly(Finding.LOST, Finding.DUPLICATED);
    }

    @Test
    void aRecordWithoutAnAcknowledgementIsNoLoss() {
        assertThat(Finding.ofProducer(SENT, Set.of("a"), Set.of("b"), List.of(List.of("a"))))
                .containsExactly(Finding.FAILED, Finding.STALLED);
    }
}
