package barnabas.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionLoadingTest {
    private static final int IDS = 20_000;
    private static final int ATTEMPTS = 3;

    /** The serial collector leaves some garbage in place, except in one of so many collections. */
    private static final int COLLECTIONS = 4;

    /** What earlier tests have left in the heap can disappear meanwhile, so the median of several attempts counts. */
    @Test
    void aTransactionalIdTakesAtMost500Bytes() {
        StoredTransactions log = new StoredTransactions(IDS);
        log.load(); // What stays from the first time, such as classes, does not count.
        List<ActiveTransactions> loaded = new ArrayList<>();
        List<Long> each = new ArrayList<>();
        long before = heapBytes();
        for (int i = 0; i < ATTEMPTS; i++) {
            loaded.add(log.load());
            long after = heapBytes();
            each.add((after - before) / IDS);
            before = after;
        }
        assertThat(loaded)
                .allSatisfy(one -> assertThat(one.views().transactions()).hasSize(IDS));
        each.sort(null);
        assertThat(each.get(ATTEMPTS / 2)).isBetween(100L, 500L);
    }

    private static long heapBytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            least = Math.min(
                    least,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }
}
