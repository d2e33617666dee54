package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.UsageReport;
import barnabas.broker.MetadataCache;
import barnabas.broker.balance.RecentUsage.Reports;
import barnabas.metadata.Clusters;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentUsageTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final UsageReport REPORT = new UsageReport(null, Map.of());

    private final MetadataCache metadata = Clusters.newCache();
    private final List<CompletableFuture<UsageReport>> asked = new ArrayList<>();
    private final List<Runnable> whenLate = new ArrayList<>();
    private final List<Runnable> whenOld = new ArrayList<>();
    private final RecentUsage usage = new RecentUsage(metadata, broker -> ask(), whenLate::add, whenOld::add);

    @BeforeEach
    void raiseTheLevel() {
        metadata.publish(Clusters.EMPTY);
    }

    private CompletableFuture<UsageReport> ask() {
        CompletableFuture<UsageReport> report = new CompletableFuture<>();
        asked.add(report);
        return report;
    }

    private CompletableFuture<Reports> page(BrokerId... brokers) {
        return usage.of(List.of(brokers)).toCompletableFuture();
    }

    @Test
    void pagesShareAReportUntilItIsOld() {
        List<CompletableFuture<Reports>> pages = new ArrayList<>(List.of(page(ONE), page(ONE)));
        asked.get(0).complete(REPORT);
        pages.add(page(ONE));

        assertThat(pages)
                .allSatisfy(page -> assertThat(page).isCompletedWithValue(new Reports(Map.of(ONE, REPORT), List.of())));
        assertThat(asked).hasSize(1);

        whenOld.forEach(Runnable::run);
        assertThat(page(ONE)).isNotDone();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aLateBrokerIsNamedHoldsUpNoFurtherPageAndCountsWhenItHasAnswered() {
        CompletableFuture<Reports> first = page(ONE, TWO);
        asked.get(0).complete(REPORT);
        assertThat(first).isNotDone();

        whenLate.forEach(Runnable::run);
        Reports withoutTwo = new Reports(Map.of(ONE, REPORT), List.of(2));
        assertThat(first).isCompletedWithValue(withoutTwo);
        assertThat(page(ONE, TWO)).isCompletedWithValue(withoutTwo);

        asked.get(1).complete(REPORT);
        assertThat(page(TWO)).isCompletedWithValue(new Reports(Map.of(TWO, REPORT), List.of()));
        assertThat(asked).hasSize(2);
    }

    @Test
    void aBrokerThatHasFailedIsNamedAtOnceAndAskedAgainLater() {
        CompletableFuture<Reports> page = page(TWO);
        asked.get(0).completeExceptionally(new IllegalStateException("there is no link"));
        assertThat(page).isCompletedWithValue(new Reports(Map.of(), List.of(2)));

        whenOld.forEach(Runnable::run);
        assertThat(page(TWO)).isNotDone();
    }

    @Test
    void belowItsFeatureLevelNoBrokerIsAskedOrNamed() {
        metadata.publish(Clusters.atLevel(2, Clusters.EMPTY));

        assertThat(page(ONE, TWO)).isCompletedWithValue(new Reports(Map.of(), null));
        assertThat(asked).isEmpty();
    }
}
