package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.RawLogin;
import barnabas.it.Users;
import barnabas.it.cluster.PermissionRows.Row;
import barnabas.testkit.process.FreePorts;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends each kind of request without an ACL, with a useless one, with the right ones, and with a denial. Barnabas must
 * refuse what Apache Kafka refuses, and report the same if it only observes.
 */
@Tag("kafka")
@Tag("quick")
class PermissionMatrixIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PASSWORD = "pears pears";
    private static final String LAST_ADDRESS = "127.2.0.1";
    private static final Pattern AUDIT = Pattern.compile("refused (\\w+ on \\w+) .* address=([0-9.]+):");

    /**
     * A request under some ACLs. They name its address as their host, so the ACLs of all cases are in force together.
     */
    private record Case(String name, Row row, String address, List<AclBinding> acls) {}

    /**
     * What a broker does in each case, by its name.
     *
     * @param refused the errors about permissions, with their number
     * @param reported what the audit log says is missing
     */
    private record Results(Map<String, Map<Errors, Integer>> refused, Map<String, Set<String>> reported) {}

    private static Results enforced;
    private static Results observed;

    @BeforeAll
    static void askBarnabasInBothModes() throws Exception {
        List<Integer> ports = FreePorts.take(2);
        try (BrokerProcess on = launch("on", ports.get(0));
                BrokerProcess observe = launch("observe", ports.get(1))) {
            on.awaitStarted();
            enforced = ask(on, ports.get(0));
            observe.awaitStarted();
            observed = ask(observe, ports.get(1));
        }
    }

    @Test
    void observingRefusesNothingAndReportsWhatIsOtherwiseRefused() {
        assertThat(enforced.reported()).hasSizeGreaterThan(PermissionRows.all().size());
        assertSoftly(softly -> enforced.refused().forEach((name, errors) -> {
            Set<String> missing = enforced.reported().getOrDefault(name, Set.of());
            Set<String> reported = observed.reported().getOrDefault(name, Set.of());
            softly.assertThat(observed.refused().get(name)).as(name).isEmpty();
            softly.assertThat(missing.isEmpty())
                    .as("%s: %s is reported as %s", name, errors, missing)
                    .isEqualTo(errors.isEmpty());
            softly.assertThat(reported.isEmpty())
                    .as("%s: %s is observed as %s", name, errors, reported)
                    .isEqualTo(errors.isEmpty());
            // A refusal ends at the first missing permission. An observed request goes on, and can lack further ones.
            softly.assertThat(reported).as(name).containsAll(missing);
        }));
    }

    @Test
    void everyApiRefusesWhatApacheKafkaRefuses() throws Exception {
        KafkaNode.assumeInstalled();
        int port = FreePorts.take(1).get(0);
        try (Cluster kafka = Cluster.kafka(
                        1,
                        Map.of(
                                "listeners",
                                "SASL_PLAINTEXT://127.0.0.1:" + port,
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                                "sasl.enabled.mechanisms",
                                "PLAIN",
                                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                                PLAIN + "user_" + PermissionRows.USER + "=\"" + PASSWORD + "\";",
                                "authorizer.class.name",
                                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                "super.users",
                                "User:ANONYMOUS",
                                "transaction.two.phase.commit.enable",
                                "true",
                                "unstable.api.versions.enable",
                                "true"))
                .start()) {
            createAcls(kafka.admin(), port);
            Map<String, Map<Errors, Integer>> expected = refusals(port);
            assertSoftly(softly -> expected.forEach((name, errors) ->
                    softly.assertThat(enforced.refused().get(name)).as(name).isEqualTo(errors)));
        }
    }

    private static BrokerProcess launch(String mode, int port) {
        BrokerProcess broker = BrokerProcess.create()
                .with(
                        "kafka.listeners.users { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN], insecure = true, port = "
                                + port + " }")
                .with("security { authorization = " + mode + ", super-users = [\"User:ANONYMOUS\"] }")
                .with("transactions.two-phase-commit = true");
        broker.launch();
        return broker;
    }

    private static Results ask(BrokerProcess broker, int port) throws Exception {
        try (Admin admin = Clients.of(broker).admin()) {
            Users.setPassword(admin, PermissionRows.USER, PASSWORD, ScramMechanism.SCRAM_SHA_256);
            createAcls(admin, port);
        }
        Map<String, Map<Errors, Integer>> refused = refusals(port);
        errors(port, LAST_ADDRESS, ApiKeys.METADATA, 12, PermissionRows.metadata("last", false));
        await("the log is complete").until(() -> broker.log().contains("'last'"));
        Map<String, String> names = cases().stream().collect(Collectors.toMap(Case::address, Case::name));
        Map<String, Set<String>> reported = new TreeMap<>();
        AUDIT.matcher(broker.log())
                .results()
                .filter(line -> names.containsKey(line.group(2)))
                .forEach(line -> reported.computeIfAbsent(names.get(line.group(2)), name -> new TreeSet<>())
                        .add(line.group(1)));
        return new Results(refused, reported);
    }

    private static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        int number = 0;
        for (Row row : PermissionRows.all()) {
            String net = "127.1." + number++ + ".";
            AclBinding other =
                    PermissionRows.acl(ResourceType.TOPIC, "other", AclOperation.ALL, AclPermissionType.ALLOW);
            List<AclBinding> denial = new ArrayList<>(row.right());
            row.right()
                    .forEach(acl -> denial.add(new AclBinding(
                            acl.pattern(),
                            new AccessControlEntry(
                                    acl.entry().principal(), "*", AclOperation.ALL, AclPermissionType.DENY))));
            cases.add(new Case(row.name() + " without an ACL", row, net + 1, List.of()));
            cases.add(new Case(row.name() + " with another ACL", row, net + 2, List.of(other)));
            cases.add(new Case(row.name() + " with a denial", row, net + 3, denial));
            cases.add(new Case(row.name() + " with these ACLs", row, net + 4, row.right()));
        }
        return cases;
    }

    /** Creates the ACLs of all cases, and waits until the broker decides by them. */
    private static void createAcls(Admin admin, int port) throws Exception {
        Set<AclBinding> all = new HashSet<>();
        for (Case one : cases()) {
            one.acls()
                    .forEach(acl -> all.add(new AclBinding(
                            acl.pattern(),
                            new AccessControlEntry(
                                    acl.entry().principal(),
                                    one.address(),
                                    acl.entry().operation(),
                                    acl.entry().permissionType()))));
        }
        admin.createAcls(all).all().get(20, TimeUnit.SECONDS);
        admin.createAcls(List.of(PermissionRows.acl(
                        ResourceType.TOPIC, "marker", AclOperation.DESCRIBE, AclPermissionType.ALLOW)))
                .all()
                .get(20, TimeUnit.SECONDS);
        await("the ACLs are in force")
                .until(() -> errors(port, LAST_ADDRESS, ApiKeys.METADATA, 12, PermissionRows.metadata("marker", false))
                        .isEmpty());
    }

    private static Map<String, Map<Errors, Integer>> refusals(int port) throws Exception {
        Map<String, Map<Errors, Integer>> refusals = new LinkedHashMap<>();
        for (Case one : cases()) {
            Row row = one.row();
            refusals.put(
                    one.name(),
                    errors(
                            port,
                            one.address(),
                            row.api(),
                            row.version(),
                            row.request().get()));
        }
        return refusals;
    }

    /** The missing permissions that the response names, with their number. */
    private static Map<Errors, Integer> errors(int port, String from, ApiKeys api, int version, ApiMessage request)
            throws Exception {
        try (RawClient client = new RawClient(new Socket("127.0.0.1", port, InetAddress.getByName(from), 0))) {
            assertThat(new RawLogin("PLAIN", PermissionRows.USER, PASSWORD).attempt(client))
                    .allMatch(answer -> answer.errorCode() == 0);
            ByteBufferAccessor readable =
                    new ByteBufferAccessor(client.send(api, version, 3, request).receive());
            new ResponseHeaderData(readable, api.responseHeaderVersion((short) version));
            Map<Errors, Integer> refusals = new TreeMap<>(AbstractResponse.parseResponse(api, readable, (short) version)
                    .errorCounts());
            refusals.keySet().removeIf(error -> !error.name().endsWith("AUTHORIZATION_FAILED"));
            return refusals;
        }
    }
}
