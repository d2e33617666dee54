package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.FeatureLevel;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ServedApisTest {
    private static final List<ApiKeys> OF_PRODUCERS =
            List.of(ApiKeys.PRODUCE, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN, ApiKeys.INIT_PRODUCER_ID);

    private static Stream<Integer> newest(int transactions, boolean twoPhaseCommit) {
        ServedApis served =
                ServedApis.of(OF_PRODUCERS, () -> new Features(FeatureLevel.NEWEST, transactions, twoPhaseCommit));
        return OF_PRODUCERS.stream().map(api -> (int)
                served.advertised(Features.of(FeatureLevel.NEWEST)).find(api.id).maxVersion());
    }

    /** Rule X2. */
    @Test
    void theNewerTransactionProtocolIsServedCompletelyOrNotAtAll() {
        assertThat(newest(2, false)).containsExactly(13, 5, 5, 5);
        assertThat(newest(1, false)).containsExactly(11, 4, 4, 5);
    }

    /** Rule X46. */
    @Test
    void twoPhaseCommitIsServedOnlyIfItIsSwitchedOn() {
        assertThat(newest(2, true)).containsExactly(13, 5, 5, 6);
        assertThat(newest(1, true)).containsExactly(11, 4, 4, 6);
    }

    /** Rule Q1. */
    @Test
    void shareGroupsAreServedAsSoonAsTheClusterReachesTheirLevel() {
        AtomicReference<Features> features = new AtomicReference<>(Features.of(2));
        ServedApis served = ServedApis.of(ServedApis.possible(), features::get);
        List<ApiKeys> ofShareGroups = ServedApis.possible().stream()
                .filter(api -> api.name.contains("Share"))
                .toList();
        int others = ServedApis.possible().size() - ofShareGroups.size();

        assertThat(ofShareGroups).isNotEmpty().allMatch(api -> served.range(api) == null);
        assertThat(served.advertised(features.get())).hasSize(others);
        features.set(Features.of(3));
        assertThat(ofShareGroups).allMatch(api -> served.range(api) != null);
        assertThat(served.advertised(features.get())).hasSize(others + ofShareGroups.size());
    }
}
