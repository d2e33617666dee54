package barnabas.quota;

import static barnabas.quota.QuotaEntity.DEFAULT;
import static barnabas.quota.QuotaType.CONTROLLER_MUTATION_RATE;
import static barnabas.quota.QuotaType.PRODUCER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.assertj.core.data.Percentage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;

class UsageTest {
    private static final long SECOND = 1_000_000_000L;

    private Quotas quotas = Quotas.NONE;
    private final Usage usage = new Usage(() -> quotas);

    private void limitUser(String user, QuotaType type, double limit) {
        quotas = quotas.with(new QuotaEntity(user, null, null), Map.of(type.key(), limit));
    }

    @Test
    void aClientThatWaitsAsToldStaysWithinItsQuota() {
        limitUser(DEFAULT, PRODUCER_BYTE_RATE, 100);
        for (int request : new int[] {1, 30, 700, 5_000}) {
            long began = 17 * SECOND;
            long now = began;
            double sent = -100 * TokenBucket.BURST_SECONDS; // at the beginning, it may use what it has saved
            while (now - began < 600 * SECOND) {
                double seconds = usage.add(PRODUCER_BYTE_RATE, "user-" + request, "", request, now);
                sent += request;
                now += SECOND / 1000 + (long) (seconds * SECOND);
            }
            assertThat(sent / ((now - began) / (double) SECOND))
                    .as("rate with requests of %s bytes", request)
                    .isCloseTo(100, Percentage.withPercentage(5));
        }
    }

    @Test
    void theDelayMakesUpForWhatWasTooMuch() {
        limitUser("anna", PRODUCER_BYTE_RATE, 10);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "", 120, 0)).isEqualTo(2, within(0.001));
        assertThat(usage.delaySeconds(PRODUCER_BYTE_RATE, "anna", "", SECOND / 2))
                .isEqualTo(1.5, within(0.001));
        assertThat(usage.delaySeconds(PRODUCER_BYTE_RATE, "anna", "", 12 * SECOND))
                .isZero();
    }

    @Test
    void aUserSharesItsQuotaAmongItsClientIdsAndWithNobodyElse() {
        limitUser(DEFAULT, PRODUCER_BYTE_RATE, 10);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "one", 100, 0)).isZero();
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "two", 100, 0)).isPositive();
        assertThat(usage.add(PRODUCER_BYTE_RATE, "bert", "one", 100, 0)).isZero();
    }

    @Test
    void aLargeChangeIsAllowedOnceAndPaidForAfterwards() {
        limitUser("anna", CONTROLLER_MUTATION_RATE, 5);
        assertThat(usage.add(CONTROLLER_MUTATION_RATE, "anna", "", 560, 0)).isEqualTo(102, within(0.001));
        assertThat(usage.delaySeconds(CONTROLLER_MUTATION_RATE, "anna", "", 101 * SECOND))
                .isEqualTo(1, within(0.001));
        assertThat(usage.delaySeconds(CONTROLLER_MUTATION_RATE, "anna", "", 103 * SECOND))
                .isZero();
    }

    @Test
    void inventedClientIdsDoNotFillTheMemory() {
        quotas = quotas.with(new QuotaEntity(null, DEFAULT, null), Map.of(PRODUCER_BYTE_RATE.key(), 10.0));
        for (int i = 0; i < 50_000; i++) {
            usage.add(PRODUCER_BYTE_RATE, "anna", "id-" + i, 1, i);
        }
        assertThat(usage.size()).isLessThanOrEqualTo(10_001);
        usage.add(PRODUCER_BYTE_RATE, "anna", "later", 1, 30 * SECOND);
        assertThat(usage.size())
                .as("the new one, and the one that others still share")
                .isEqualTo(2);
    }

    @Test
    void addressesMayOpenSoManyConnections() {
        quotas = quotas.with(new QuotaEntity(null, null, "10.0.0.7"), Map.of("connection_creation_rate", 2.0));
        for (int i = 0; i < 20; i++) {
            assertThat(usage.tryAdmitConnection("10.0.0.7", 0)).isZero();
        }
        assertThat(usage.tryAdmitConnection("10.0.0.7", 0)).isEqualTo(0.5, within(0.001));
        assertThat(usage.tryAdmitConnection("10.0.0.8", 0)).isZero();
    }

    @Test
    void refusedConnectionsDoNotCount() {
        quotas = quotas.with(new QuotaEntity(null, null, DEFAULT), Map.of("connection_creation_rate", 2.0));
        int accepted = 0;
        for (long now = 0; now <= 60 * SECOND; now += SECOND / 10) {
            accepted += usage.tryAdmitConnection("10.0.0.7", now) == 0 ? 1 : 0;
        }
        assertThat(accepted).isCloseTo(2 * (TokenBucket.BURST_SECONDS + 60), within(1));
    }

    @Test
    void aRaisedQuotaMakesUpSoonerForWhatWasUsed() {
        limitUser("anna", PRODUCER_BYTE_RATE, 1000);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "", 500_000, 0)).isEqualTo(490, within(0.001));
        limitUser("anna", PRODUCER_BYTE_RATE, 10_000);
        assertThat(usage.delaySeconds(PRODUCER_BYTE_RATE, "anna", "", 0)).isEqualTo(40, within(0.001));
        limitUser("anna", PRODUCER_BYTE_RATE, 1_000_000);
        assertThat(usage.delaySeconds(PRODUCER_BYTE_RATE, "anna", "", 0)).isZero();
    }

    @Test
    void aLoweredQuotaAppliesOnlyToWhatFollows() {
        limitUser("anna", PRODUCER_BYTE_RATE, 1_000_000);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "", 5_000_000, 0)).isZero();
        limitUser("anna", PRODUCER_BYTE_RATE, 1000);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "", 7000, 0)).isEqualTo(2, within(0.001));
    }

    private void inventClientIds(String user) {
        for (int i = 0; i < Buckets.OF_USER_MAX + 100; i++) {
            usage.add(PRODUCER_BYTE_RATE, user, user + i, 100, 0);
        }
    }

    @ParameterizedTest
    @NullAndEmptySource // all users share the quota of a client id, or each has its own
    void aUserThatInventsClientIdsSlowsDownNobodyElse(@Nullable String ofUser) {
        quotas = quotas.with(new QuotaEntity(ofUser, DEFAULT, null), Map.of(PRODUCER_BYTE_RATE.key(), 10.0))
                .with(new QuotaEntity(ofUser, "named", null), Map.of(PRODUCER_BYTE_RATE.key(), 10.0));
        inventClientIds("anna");
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "further", 100, 0)).isPositive();
        assertThat(usage.add(PRODUCER_BYTE_RATE, "anna", "named", 100, 0)).isZero();
        assertThat(usage.add(PRODUCER_BYTE_RATE, "bert", "one", 100, 0)).isZero();
        assertThat(usage.add(PRODUCER_BYTE_RATE, "bert", "two", 100, 0)).isZero();
    }

    @Test
    void manyUsersThatInventClientIdsDoNotFillTheMemory() {
        quotas = quotas.with(new QuotaEntity(DEFAULT, DEFAULT, null), Map.of(PRODUCER_BYTE_RATE.key(), 10.0));
        int users = 7;
        for (int user = 0; user < users; user++) {
            inventClientIds("user-" + user);
        }
        assertThat(usage.size()).isEqualTo(Buckets.INVENTED_MAX + users);
        assertThat(usage.add(PRODUCER_BYTE_RATE, "bert", "one", 100, 0)).isZero();
    }

    @Test
    void usersWithLongSimilarNamesShareNothing() {
        limitUser(DEFAULT, PRODUCER_BYTE_RATE, 10);
        String unit = "OU=orders,".repeat(20);
        assertThat(usage.add(PRODUCER_BYTE_RATE, unit + "CN=anna", "", 100, 0)).isZero();
        assertThat(usage.add(PRODUCER_BYTE_RATE, unit + "CN=bert", "", 100, 0)).isZero();
    }
}
