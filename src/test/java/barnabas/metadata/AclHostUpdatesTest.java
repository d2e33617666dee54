package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.model.Outcome;
import barnabas.model.Secret;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclHostUpdatesTest {
    @ParameterizedTest
    @CsvSource({
        "6, DENY,  10.0.0.0/8,       NONE",
        "6, ALLOW, 2001:db8::/32,    NONE",
        "5, DENY,  10.0.0.0/8,       UNSUPPORTED_VERSION",
        "5, ALLOW, 2001:db8::/32,    UNSUPPORTED_VERSION",
        "5, DENY,  10.0.0.1,         NONE",
        "6, ALLOW, 10.0.0.0/33,      INVALID_REQUEST",
        "6, ALLOW, ::1/129,          INVALID_REQUEST",
        "6, ALLOW, example.org/24,   INVALID_REQUEST",
        "6, ALLOW, example.org,      NONE",
        "6, DENY,  example.org,      INVALID_REQUEST",
        "6, DENY,  10.0.0.*,         INVALID_REQUEST",
        "6, DENY,  fe80::1%uplink7,  NONE"
    })
    void anAclIsStoredOnlyIfAllBrokersEnforceIt(int level, AclPermissionType permission, String host, Errors error) {
        Acl acl = new Acl(
                ResourceType.TOPIC, PatternType.LITERAL, "orders", "User:anna", host, AclOperation.READ, permission);

        Decision<List<Outcome>> decision = new AccessUpdates(
                        Clusters.atLevel(level, Clusters.of(1)), () -> new Secret("unused"))
                .decide(List.of(new AccessChange.CreateAcl(acl)));

        assertThat(decision.answer()).extracting(Outcome::error).containsExactly(error);
        assertThat(decision.records()).hasSize(error == Errors.NONE ? 1 : 0);
    }
}
