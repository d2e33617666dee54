package barnabas.it;

import barnabas.access.Credentials;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Creates users, as an administrator does. */
public final class Users {
    private Users() {}

    /** The setting that makes {@code admin} a super user whom every broker knows from its start. */
    public static String administrator(String password) {
        String hash = Credentials.write(Credentials.create(
                        org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512, password))
                .value();
        return "security { users { admin = \"SCRAM-SHA-512=" + hash + "\" }, super-users = [\"User:admin\"] }";
    }

    /** The settings of a client that logs in with SCRAM-SHA-512, without TLS. */
    public static Map<String, Object> login(String user, String password) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        ScramLoginModule.class.getName() + " required username=\"" + user + "\" password=\"" + password
                                + "\";");
    }

    /** Creates a user or changes its password. */
    public static void setPassword(Admin admin, String user, String password, ScramMechanism... mechanisms)
            throws Exception {
        admin.alterUserScramCredentials(Arrays.stream(mechanisms)
                        .<UserScramCredentialAlteration>map(mechanism -> new UserScramCredentialUpsertion(
                                user, new ScramCredentialInfo(mechanism, 4096), password))
                        .toList())
                .all()
                .get(20, TimeUnit.SECONDS);
    }
}
