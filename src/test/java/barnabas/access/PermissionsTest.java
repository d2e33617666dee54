package barnabas.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermissionsTest {
    private static final Acl READ_ORDERS = new Acl(
            ResourceType.TOPIC,
            PatternType.LITERAL,
            "orders",
            "User:anna",
            "*",
            AclOperation.READ,
            AclPermissionType.ALLOW);

    private final AtomicReference<Acls> acls = new AtomicReference<>(Acls.NONE.with(READ_ORDERS));
    private final List<String> audited = new ArrayList<>();

    private Permissions of(String user, Authorizer.Mode mode, boolean allowIfNoAcl) {
        Authorizer authorizer = new Authorizer(
                mode,
                Set.of("User:admin"),
                allowIfNoAcl,
                acls::get,
                (client, request, wanted, because, refused) ->
                        audited.add(request + " " + wanted.operation() + " " + wanted.name() + " " + refused));
        return new Permissions(
                authorizer, new Client(new KafkaPrincipal("User", user), InetAddress.getLoopbackAddress()));
    }

    @ParameterizedTest
    @CsvSource({
        "ON,      false, User:admin,     ,               false",
        "OFF,     false, User:admin,     ,               true",
        "OBSERVE, false, User:admin,     ,               true",
        "ON,      true,  User:admin,     User:admin,     true",
        "ON,      false, User:ANONYMOUS, ,               true",
        "ON,      false, User:admin,     User:anna,      false",
        "ON,      false, User:admin,     User:ANONYMOUS, true",
        "ON,      false, User:admin,     User:*,         true"
    })
    void whetherAClientWithoutALoginMayCreateUsers(
            Authorizer.Mode mode, boolean allowIfNoAcl, String superUser, String mayAlter, boolean expected) {
        Acls rules = mayAlter == null
                ? Acls.NONE
                : Acls.NONE.with(new Acl(
                        ResourceType.CLUSTER,
                        PatternType.LITERAL,
                        Permissions.CLUSTER,
                        mayAlter,
                        "10.0.0.0/8",
                        AclOperation.ALL,
                        AclPermissionType.ALLOW));

        assertThat(new Authorizer(mode, Set.of(superUser), allowIfNoAcl, () -> rules, Authorizer.OFF.audit())
                        .mayLetAnonymousCreateUsers())
                .isEqualTo(expected);
    }

    @Test
    void aChangedRuleCountsAtOnce() {
        Permissions anna = of("anna", Authorizer.Mode.ON, false);
        for (int i = 0; i < 2; i++) {
            assertThat(anna.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "orders"))
                    .isTrue();
        }
        acls.set(Acls.NONE);
        assertThat(anna.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "orders"))
                .isFalse();
        assertThat(audited).containsExactly("Fetch READ orders true");
    }

    @Test
    void aRememberedDecisionAllocatesNothing() {
        Permissions anna = of("anna", Authorizer.Mode.ON, false);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) { // the first rounds load classes
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 1_000; i++) {
                anna.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "orders");
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isLessThan(1_000); // for a thousand decisions
    }

    /** The limit is generous for a machine that does nothing else. */
    @Test
    @Tag("bench")
    void aRememberedDecisionTakesNanoseconds() {
        Permissions anna = of("anna", Authorizer.Mode.ON, false);
        int decisions = 5_000_000;
        double best = Double.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            long begun = System.nanoTime();
            for (int i = 0; i < decisions; i++) {
                anna.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "orders");
            }
            best = Math.min(best, (System.nanoTime() - begun) / (double) decisions);
        }
        System.out.printf("a remembered decision takes %.1f ns%n", best);
        assertThat(best).isLessThan(50);
    }

    @Test
    void whatIsNotNamedIsNotReported() {
        Permissions anna = of("anna", Authorizer.Mode.ON, false);
        assertThat(anna.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, "payments"))
                .isFalse();
        assertThat(audited).isEmpty();
    }

    @Test
    void observingRefusesNothingAndReportsEverything() {
        Permissions bert = of("bert", Authorizer.Mode.OBSERVE, false);
        assertThat(bert.allow("Produce", AclOperation.WRITE, ResourceType.TOPIC, "orders"))
                .isTrue();
        assertThat(bert.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, "orders"))
                .isTrue();
        assertThat(audited).containsExactly("Produce WRITE orders false");
    }

    @Test
    void superUsersNeedNoRules() {
        assertThat(of("admin", Authorizer.Mode.ON, false).areUnlimited()).isTrue();
        assertThat(of("anna", Authorizer.Mode.OFF, false).areUnlimited()).isTrue();
        assertThat(of("anna", Authorizer.Mode.ON, true).areUnlimited()).isFalse();
    }

    @Test
    void resourcesWithoutRulesCanBeOpenToAll() {
        Permissions bert = of("bert", Authorizer.Mode.ON, true);
        assertThat(bert.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "payments"))
                .isTrue();
        assertThat(bert.allow("Fetch", AclOperation.READ, ResourceType.TOPIC, "orders"))
                .isFalse();
    }

    @Test
    void theListOfOperationsContainsWhatTheClientMayDo() {
        int read = 1 << AclOperation.READ.code();
        int describe = 1 << AclOperation.DESCRIBE.code();
        int write = 1 << AclOperation.WRITE.code();
        assertThat(of("anna", Authorizer.Mode.ON, false)
                        .operations(read | describe | write, ResourceType.TOPIC, "orders"))
                .isEqualTo(read | describe);
    }

    @Test
    void decisionsAreForgottenBeforeTheyTakeTooMuchMemory() {
        Permissions anna = of("anna", Authorizer.Mode.ON, false);
        for (int i = 0; i < 5000; i++) {
            assertThat(anna.mayKnowOf(AclOperation.READ, ResourceType.TOPIC, "t" + i))
                    .isFalse();
            assertThat(anna.mayKnowOf(AclOperation.READ, ResourceType.TOPIC, "orders"))
                    .isTrue();
        }
    }

    @Test
    void onlySuperUsersAreServedUntilTheRulesAreLoaded() {
        acls.set(Acls.NOT_LOADED);
        Permissions bert = of("bert", Authorizer.Mode.ON, true);
        assertThat(bert.allowOnCluster("any", AclOperation.ALTER)).isFalse();
        assertThat(bert.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, "payments"))
                .isFalse();
        assertThat(of("admin", Authorizer.Mode.ON, true).allowOnCluster("any", AclOperation.ALTER))
                .isTrue();
        acls.set(Acls.NONE);
        assertThat(bert.allowOnCluster("any", AclOperation.ALTER)).isTrue();
    }
}
