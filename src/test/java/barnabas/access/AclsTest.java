package barnabas.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclsTest {
    private static Acl acl(AclPermissionType permission, String user, AclOperation operation, String topic) {
        boolean prefix = topic.endsWith("..");
        return new Acl(
                ResourceType.TOPIC,
                prefix ? PatternType.PREFIXED : PatternType.LITERAL,
                prefix ? topic.substring(0, topic.length() - 2) : topic,
                "User:" + user,
                "*",
                operation,
                permission);
    }

    private static Acl allow(String user, AclOperation operation, String topic) {
        return acl(AclPermissionType.ALLOW, user, operation, topic);
    }

    private static Acl deny(String user, AclOperation operation, String topic) {
        return acl(AclPermissionType.DENY, user, operation, topic);
    }

    private static Acls acls(Acl... all) {
        Acls acls = Acls.NONE;
        for (Acl acl : all) {
            acls = acls.with(acl);
        }
        return acls;
    }

    private static Client client(String user, String address) throws UnknownHostException {
        return new Client(new KafkaPrincipal("User", user), InetAddress.getByName(address));
    }

    private static boolean allowed(Acls acls, String user, AclOperation operation, String topic) throws Exception {
        return acls.decide(client(user, "10.0.0.1"), operation, ResourceType.TOPIC, topic)
                .allowed();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.0/8,   127.0.0.1,       true",
        "127.0.0.0/8,   128.0.0.0,       false",
        "10.1.2.0/24,   10.1.2.0,        true",
        "10.1.2.0/24,   10.1.2.255,      true",
        "10.1.2.77/23,  10.1.3.1,        true",
        "10.1.2.3/32,   10.1.2.3,        true",
        "10.1.2.3/32,   10.1.2.4,        false",
        "0.0.0.0/0,     203.0.113.9,     true",
        "0.0.0.0/0,     ::1,             false",
        "10.0.0.0/8,    ::ffff:10.0.0.7, true",
        "2001:db8::/32, 2001:db8:ff::1,  true",
        "2001:db8::/32, 2001:db9::1,     false",
        "fe80::/10,     fe80::1%1,       true",
        "::/0,          10.0.0.1,        false",
        "10.0.0.0/33,   10.0.0.0,        false"
    })
    void aRangeAllowsAndDeniesTheAddressesInIt(String range, String address, boolean inRange) throws Exception {
        Function<AclPermissionType, Acl> ofRange = permission -> new Acl(
                ResourceType.TOPIC, PatternType.LITERAL, "orders", "User:anna", range, AclOperation.READ, permission);
        Acls allowing = acls(ofRange.apply(AclPermissionType.ALLOW));
        Acls denying = acls(allow("anna", AclOperation.READ, "orders"), ofRange.apply(AclPermissionType.DENY));
        Client anna = client("anna", address);

        assertThat(allowing.decide(anna, AclOperation.READ, ResourceType.TOPIC, "orders")
                        .allowed())
                .isEqualTo(inRange);
        assertThat(allowing.allowsOnAny(anna, AclOperation.READ, ResourceType.TOPIC))
                .isEqualTo(inRange);
        assertThat(denying.decide(anna, AclOperation.READ, ResourceType.TOPIC, "orders")
                        .allowed())
                .isNotEqualTo(inRange);
    }

    @Test
    void aDenialCountsMoreThanAnyPermission() throws Exception {
        Acls acls = acls(
                allow("anna", AclOperation.READ, "orders-eu"),
                allow("bert", AclOperation.READ, "orders.."),
                deny("anna", AclOperation.READ, "orders-.."));
        assertThat(allowed(acls, "anna", AclOperation.READ, "orders-eu")).isFalse();
        assertThat(allowed(acls, "bert", AclOperation.READ, "orders-eu")).isTrue();
        assertThat(allowed(acls, "bert", AclOperation.READ, "order")).isFalse();
        assertThat(allowed(acls, "carl", AclOperation.READ, "orders-eu")).isFalse();
    }

    @Test
    void onlyPermissionsImplyOthers() throws Exception {
        Acls acls = acls(
                allow("*", AclOperation.READ, "*"),
                allow("*", AclOperation.ALTER_CONFIGS, "*"),
                deny("anna", AclOperation.READ, "orders"),
                deny("bert", AclOperation.DESCRIBE, "orders"));
        assertThat(allowed(acls, "anna", AclOperation.DESCRIBE, "orders")).isTrue();
        assertThat(allowed(acls, "bert", AclOperation.DESCRIBE, "orders")).isFalse();
        assertThat(allowed(acls, "bert", AclOperation.READ, "orders")).isTrue();
        assertThat(allowed(acls, "bert", AclOperation.DESCRIBE_CONFIGS, "orders"))
                .isTrue();
        assertThat(allowed(acls, "bert", AclOperation.WRITE, "orders")).isFalse();
        assertThat(allowed(acls(allow("anna", AclOperation.ALL, "orders")), "anna", AclOperation.DELETE, "orders"))
                .isTrue();
    }

    @Test
    void anAddressMeansTheSameHoweverItIsWritten() throws Exception {
        Acl local = new Acl(
                ResourceType.TOPIC,
                PatternType.LITERAL,
                "orders",
                "User:anna",
                "::1",
                AclOperation.READ,
                AclPermissionType.ALLOW);
        Acls acls = acls(local);
        assertThat(acls.decide(client("anna", "0:0:0:0:0:0:0:1"), AclOperation.READ, ResourceType.TOPIC, "orders")
                        .because())
                .isEqualTo(local);
        assertThat(allowed(acls, "anna", AclOperation.READ, "orders")).isFalse();
    }

    @Test
    void aProducerNeedsOneTopicThatItMayWriteTo() throws Exception {
        Client anna = client("anna", "10.0.0.1");
        Acl orders = allow("anna", AclOperation.WRITE, "orders-eu");
        assertThat(acls(orders).allowsOnAny(anna, AclOperation.WRITE, ResourceType.TOPIC))
                .isTrue();
        assertThat(acls(orders, deny("anna", AclOperation.WRITE, "orders-.."))
                        .allowsOnAny(anna, AclOperation.WRITE, ResourceType.TOPIC))
                .isFalse();
        assertThat(acls(orders, deny("anna", AclOperation.ALL, "*"))
                        .allowsOnAny(anna, AclOperation.WRITE, ResourceType.TOPIC))
                .isFalse();
        assertThat(acls(allow("anna", AclOperation.WRITE, "orders-.."), deny("anna", AclOperation.WRITE, "orders-eu"))
                        .allowsOnAny(anna, AclOperation.WRITE, ResourceType.TOPIC))
                .isTrue();
    }

    /** CVE-2024-27309: in another index, removing one rule disabled others. */
    @Test
    void theIndexDecidesAsTheListOfRulesDoes() throws Exception {
        Random random = new Random(27309);
        List<String> names = List.of("*", "a", "ab", "abc", "b", "a..", "ab..", "abc..");
        List<String> topics = List.of("a", "ab", "abc", "abcd", "b", "c");
        List<AclOperation> operations = List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.ALL);
        List<Acl> list = new ArrayList<>();
        Acls index = Acls.NONE;
        for (int step = 0; step < 3000; step++) {
            Acl acl = acl(
                    random.nextInt(4) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW,
                    random.nextBoolean() ? "anna" : "*",
                    operations.get(random.nextInt(operations.size())),
                    names.get(random.nextInt(names.size())));
            if (list.remove(acl)) {
                index = index.without(acl);
            } else {
                list.add(acl);
                index = index.with(acl);
            }
            String topic = topics.get(random.nextInt(topics.size()));
            assertThat(allowed(index, "anna", AclOperation.READ, topic))
                    .as("%s by %s", topic, list)
                    .isEqualTo(byList(list, topic));
        }
        assertThat(index.all()).containsExactlyInAnyOrderElementsOf(list);
    }

    private static boolean byList(List<Acl> list, String topic) {
        List<Acl> some = list.stream()
                .filter(acl -> acl.pattern() == PatternType.PREFIXED
                        ? topic.startsWith(acl.name())
                        : acl.name().equals("*") || acl.name().equals(topic))
                .filter(acl -> acl.operation() != AclOperation.WRITE)
                .toList();
        return !some.isEmpty() && some.stream().allMatch(acl -> acl.permission() == AclPermissionType.ALLOW);
    }
}
