package barnabas.gateway.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.access.Acls;
import barnabas.gateway.Admission;
import barnabas.gateway.Guard;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class TransactionGuardsTest {
    @SuppressWarnings("unchecked")
    private static final Guard<InitProducerIdRequestData, ?> INIT =
            (Guard<InitProducerIdRequestData, ?>) TransactionGuards.all().stream()
                    .filter(guard -> guard.api() == ApiKeys.INIT_PRODUCER_ID)
                    .findAny()
                    .orElseThrow();

    /** The error for a client that has these permissions for its transactional id. */
    private static Errors initialize(boolean twoPhaseCommit, AclOperation... allowed) {
        Acls acls = Acls.NONE;
        for (AclOperation operation : allowed) {
            acls = acls.with(new Acl(
                    ResourceType.TRANSACTIONAL_ID,
                    PatternType.LITERAL,
                    "payments",
                    "User:*",
                    "*",
                    operation,
                    AclPermissionType.ALLOW));
        }
        Admission<?> admission = INIT.admit(GuardedRequests.of(
                acls,
                6,
                new InitProducerIdRequestData().setTransactionalId("payments").setEnable2Pc(twoPhaseCommit)));
        return admission instanceof Admission.Refused<?> refused ? Errors.forException(refused.error()) : Errors.NONE;
    }

    /** Rule X46. */
    @Test
    void twoPhaseCommitNeedsItsOwnPermission() {
        assertThat(initialize(false, AclOperation.WRITE)).isEqualTo(Errors.NONE);
        assertThat(initialize(true, AclOperation.WRITE)).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(initialize(true, AclOperation.TWO_PHASE_COMMIT))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(initialize(true, AclOperation.WRITE, AclOperation.TWO_PHASE_COMMIT))
                .isEqualTo(Errors.NONE);
        assertThat(initialize(true, AclOperation.ALL)).isEqualTo(Errors.NONE);
    }
}
