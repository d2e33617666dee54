package barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.Credentials;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.cli.CommandRun;
import barnabas.gateway.admin.AdminBroker;
import barnabas.it.Clients;
import barnabas.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserCommandTest {
    private static final String OF_THE_FILE = AdminBroker.CONFIGURED_USER;

    @TempDir
    static Path dir;

    private static AdminBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        broker = new AdminBroker(dir);
        admin = new Clients(broker.bootstrap()).admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static CommandRun user(String line) {
        return CommandRun.withInput("ripe pears\n", "user " + line + " -b " + broker.bootstrap());
    }

    private static void alter(UserScramCredentialAlteration... changes) throws Exception {
        admin.alterUserScramCredentials(List.of(changes)).all().get();
    }

    private static UserScramCredentialAlteration old(String user, ScramMechanism mechanism, int iterations) {
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, iterations), "old");
    }

    /** The mechanisms with which a user can authenticate with this password. */
    private static List<String> mechanisms(Users users, String user, String password) {
        return users.credentials(user).entrySet().stream()
                .filter(own -> new KnownUsers(
                                Users.NONE.with(user, own.getKey(), Credentials.write(own.getValue())),
                                () -> Users.NONE)
                        .isValidPassword(user, password))
                .map(own -> own.getKey().mechanismName())
                .sorted()
                .toList();
    }

    private static Users ofFile(String credentials) throws IOException {
        Path file =
                Files.writeString(dir.resolve("node.conf"), "barnabas.security.users.kim = \"" + credentials + "\"");
        return NodeConfig.load(file).security().users();
    }

    @Test
    void aNewPasswordReplacesTheOldOneForEveryMechanism() throws Exception {
        alter(old("kim", ScramMechanism.SCRAM_SHA_256, 4096));

        user("create kim").succeeded();

        assertThat(mechanisms(broker.image().users(), "kim", "ripe pears"))
                .containsExactly("SCRAM-SHA-256", "SCRAM-SHA-512");
        user("delete kim").succeeded();
        assertThat(broker.image().users().names()).doesNotContain("kim");
    }

    @Test
    void aUserOfTheFileCanBeNeitherChangedNorDeleted() {
        assertThat(List.of(user("create " + OF_THE_FILE), user("delete " + OF_THE_FILE)))
                .allSatisfy(refused -> {
                    assertThat(refused.exitCode()).isEqualTo(1);
                    assertThat(refused.err()).contains("barnabas.security.users");
                });
        assertThatThrownBy(() -> alter(new UserScramCredentialDeletion(OF_THE_FILE, ScramMechanism.SCRAM_SHA_512)))
                .hasMessageContaining("barnabas.security.users");
        assertThat(broker.image().users().names()).doesNotContain(OF_THE_FILE);
    }

    @Test
    void aPrincipalInPlaceOfANameGetsAWarning() {
        assertThat(user("create User:ned").err()).contains("must log in as 'User:ned'");
    }

    @Test
    void anInvalidCredentialKeepsTheOtherOneOfItsUserFromBeingSet() {
        assertThatThrownBy(() -> alter(
                        old("lee", ScramMechanism.SCRAM_SHA_256, 4096), old("lee", ScramMechanism.SCRAM_SHA_512, 1)))
                .hasMessageContaining("needs more iterations");
        assertThat(broker.image().users().names()).doesNotContain("lee");
    }

    @Test
    void aSuccessForOneMechanismDoesNotHideAFailureForTheOther() throws Exception {
        alter(old("max", ScramMechanism.SCRAM_SHA_256, 4096));

        assertThatThrownBy(() -> alter(
                        new UserScramCredentialDeletion("max", ScramMechanism.SCRAM_SHA_256),
                        new UserScramCredentialDeletion("max", ScramMechanism.SCRAM_SHA_512)))
                .hasMessageContaining("has no password");
    }

    @Test
    void theHashForTheFileServesEveryMechanism() throws IOException {
        String hash = CommandRun.withInput("ripe pears\n", "hash-password --scram")
                .succeeded()
                .strip();

        assertThat(mechanisms(ofFile(hash), "kim", "ripe pears")).containsExactly("SCRAM-SHA-256", "SCRAM-SHA-512");
        assertThatThrownBy(() -> ofFile(hash + "," + hash)).hasMessageContaining("has SCRAM-SHA-512 twice");
    }
}
