package barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.access.Authorizer;
import barnabas.cli.CommandRun;
import barnabas.cli.common.CommandFailure;
import barnabas.gateway.admin.AdminBroker;
import barnabas.it.Clients;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for ACLs and quotas, with names as people type them. */
class AccessNamesTest {
    private static AdminBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        broker = new AdminBroker(dir, Authorizer.Mode.OBSERVE);
        admin = new Clients(broker.bootstrap()).admin();
    }

    @AfterEach
    void deleteAcls() throws Exception {
        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static CommandRun run(String line) {
        return CommandRun.of(line + " -b " + broker.bootstrap());
    }

    private static List<String> acls() {
        return broker.image().acls().all().stream()
                .map(acl -> acl.principal() + " " + acl.host() + " " + acl.name())
                .distinct()
                .sorted()
                .toList();
    }

    private static void createElsewhere(String principal, String host, String topic) throws Exception {
        var acl = new Acl(
                ResourceType.TOPIC,
                PatternType.LITERAL,
                topic,
                principal,
                host,
                AclOperation.READ,
                AclPermissionType.ALLOW);
        admin.createAcls(List.of(acl.binding())).all().get();
    }

    @Test
    void aHostCanBeARange() {
        run("acl create --user kim --topic a --operation read --deny --host 10.0.0.0/8")
                .succeeded();
        run("acl create --user kim --topic b --operation read --host 2001:db8::/32")
                .succeeded();

        assertThat(acls()).containsExactly("User:kim 10.0.0.0/8 a", "User:kim 2001:db8::/32 b");
    }

    @Test
    void aPrincipalAndAListOfTopicsAreUnderstood() {
        String options = " --user User:kim --topic a,b --host ::1 --operation read";

        run("acl create" + options).succeeded();
        assertThat(acls()).containsExactly("User:kim ::1 a", "User:kim ::1 b");

        run("acl delete" + options).succeeded();
        assertThat(acls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    --deny --operation read --topic pay.*           | write --topic 'pay.' --prefix
                    --operation read --topic .*                     | write --topic '*' for all
                    --operation read --topic a;b                    | a topic's name has
                    --operation read --topic a,                     | a topic's name has
                    --operation read --topic a --host localhost     | give one IP address
                    --operation read --topic a --host 127.0.0.0/33  | or a range such as
                    --producer --group g                            | --producer makes no ACL for --group
                    --deny --producer --topic a --cluster           | --producer makes no ACL for --cluster
                    """)
    void aRuleThatWouldNeverApplyIsRefusedWithWhatToWrite(String options, String advice) {
        CommandRun refused = run("acl create --user kim " + options);

        assertThat(refused.exitCode()).isEqualTo(CommandFailure.USAGE);
        assertThat(refused.err()).contains(advice);
        assertThat(acls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    --user kim --producer --topic a --group g            | --producer makes no ACL for --group
                    --user kim --producer --topic a --cluster            | --producer makes no ACL for --cluster
                    --user kim --consumer --topic a --transactional-id t | makes no ACL for --transactional-id
                    --user kim --consumer --group app*                   | write --group 'app' --prefix
                    --user kim --producer --transactional-id a,b         | repeat --transactional-id
                    --user app* --consumer --topic a                     | name each user
                    """)
    void aDoubtfulRuleIsCreatedWithAWarning(String options, String advice) {
        CommandRun warned = run("acl create " + options);

        assertThat(warned.exitCode()).isZero();
        assertThat(warned.err()).contains(advice);
        assertThat(acls()).hasSize(1);
    }

    @Test
    void usualRulesGetNoWarning() {
        assertThat(run("acl create --user CN=kim,O=Ops --producer --consumer --topic * --group * --transactional-id t"))
                .extracting(CommandRun::exitCode, CommandRun::err)
                .containsExactly(0, "");
    }

    @Test
    void rulesThatNeverApplyCanBeDeletedWithoutTheirReplacements() throws Exception {
        createElsewhere("User:kim", "localhost", "pay.*");
        createElsewhere("User:User:kim", "*", "a");
        createElsewhere("User:kim", "*", "a");

        run("acl delete --user kim --host localhost --topic pay.* --operation read")
                .succeeded();
        run("acl delete --user User:kim --topic a --operation read").succeeded();

        assertThat(acls()).containsExactly("User:kim * a");
    }

    @Test
    void quotasTakeTheSameNames() throws Exception {
        assertThat(run("quota set --user User:kim --produce 1MB").succeeded())
                .contains("kim")
                .doesNotContain("User:");
        assertThat(run("quota set --ip ::1 --connections 100").succeeded()).contains("0:0:0:0:0:0:0:1");
        assertThat(run("quota set --ip localhost --connections 100").err()).contains("give one IP address");
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "User:lee")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)))))
                .all()
                .get();

        run("quota delete --user User:lee").succeeded();
        run("quota delete --user User:kim").succeeded();
        assertThat(run("quota delete --ip ::1").succeeded()).hasLineCount(1);
    }
}
