package barnabas.quota;

import static barnabas.quota.QuotaEntity.DEFAULT;
import static barnabas.quota.QuotaType.PRODUCER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotasTest {
    /** From the most specific quota to the least specific one. The limit is the place in this list. */
    private static final List<QuotaEntity> ORDER = List.of(
            new QuotaEntity("anna", "app", null),
            new QuotaEntity("anna", DEFAULT, null),
            new QuotaEntity("anna", null, null),
            new QuotaEntity(DEFAULT, "app", null),
            new QuotaEntity(DEFAULT, DEFAULT, null),
            new QuotaEntity(DEFAULT, null, null),
            new QuotaEntity(null, "app", null),
            new QuotaEntity(null, DEFAULT, null));

    @Test
    void theMostSpecificQuotaApplies() {
        Quotas quotas = Quotas.NONE;
        for (int i = ORDER.size() - 1; i >= 0; i--) {
            quotas = quotas.with(ORDER.get(i), Map.of("producer_byte_rate", i + 1.0));
            assertThat(limit(quotas, "anna", "app")).contains(i + 1.0);
        }
        assertThat(limit(quotas, "anna", "other")).contains(2.0);
        assertThat(limit(quotas, "bert", "app")).contains(4.0);
        assertThat(limit(quotas, "bert", "")).contains(5.0);
    }

    private static Optional<Double> limit(Quotas quotas, String user, String clientId) {
        return quotas.find(PRODUCER_BYTE_RATE, user, clientId).map(Quotas.Limit::perSecond);
    }

    @Test
    void aRemovedQuotaLeavesNothing() {
        QuotaEntity anna = new QuotaEntity("anna", null, null);
        Quotas set = Quotas.NONE.with(anna, Map.of("producer_byte_rate", 5.0));
        assertThat(set.limits(PRODUCER_BYTE_RATE)).isTrue();
        Map<String, Double> removal = new HashMap<>();
        removal.put("producer_byte_rate", null);
        Quotas removed = set.with(anna, removal);
        assertThat(removed.all()).isEmpty();
        assertThat(removed.limits(PRODUCER_BYTE_RATE)).isFalse();
        assertThat(removed.with(anna, removal)).isSameAs(removed);
    }

    @Test
    void addressesHaveQuotasOfTheirOwn() {
        Quotas quotas = Quotas.NONE
                .with(new QuotaEntity(null, null, DEFAULT), Map.of("connection_creation_rate", 10.0))
                .with(new QuotaEntity(null, null, "10.0.0.7"), Map.of("connection_creation_rate", 2.0));
        assertThat(quotas.ofAddress("10.0.0.7")).map(Quotas.Limit::perSecond).contains(2.0);
        assertThat(quotas.ofAddress("10.0.0.8")).map(Quotas.Limit::perSecond).contains(10.0);
    }
}
