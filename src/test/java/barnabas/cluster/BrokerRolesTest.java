package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerRolesTest {
    @Test
    void aBrokerIsKnownByItsRole() {
        List<String> roles = BrokerRoles.of(new BrokerId(7), 25521, 1_798_000_000_000L, 16_384);
        assertThat(roles)
                .containsExactlyInAnyOrder(
                        "broker-7",
                        "replication-25521",
                        "features-6",
                        "incarnation-1798000000000",
                        "replicas-max-16384");
        assertThat(BrokerRoles.replicasMax(roles)).hasValue(16_384);
        assertThat(BrokerRoles.incarnation(roles)).hasValue(1_798_000_000_000L);
        assertThat(BrokerRoles.broker(roles)).contains(new BrokerId(7));
    }

    @Test
    void membersWithOtherRolesAreNotBrokers() {
        assertThat(BrokerRoles.broker(List.of("dc-default", "broker-", "broker-x", "worker-1", "broker-12345678901")))
                .isEmpty();
    }

    @Test
    void aBrokerOfTheFirstReleaseHasNoIncarnation() {
        assertThat(BrokerRoles.incarnation(List.of("broker-7", "replication-25521", "features-2")))
                .isEmpty();
    }
}
