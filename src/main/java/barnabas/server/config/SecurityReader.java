package barnabas.server.config;

import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Users;
import barnabas.access.oauth.BearerSaslServer;
import barnabas.access.oauth.BearerTokens;
import barnabas.config.AccessRows;
import barnabas.model.Secret;
import barnabas.server.config.NodeConfig.Protection;
import barnabas.server.config.NodeConfig.Security;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Reads who the clients are and what they may do.
 *
 * @param node the section {@code barnabas}, resolved
 */
record SecurityReader(Config node) {
    private static final char EQUALS = '=';
    private static final Pattern BETWEEN_CREDENTIALS = Pattern.compile(",\\s*(?=SCRAM-)");

    /** @param listeners what all Kafka listeners require of their clients */
    Security read(List<Protection> listeners) {
        boolean identified = listeners.stream().anyMatch(Protection::identifiesClients);
        boolean byToken =
                listeners.stream().anyMatch(listener -> listener.mechanisms().contains(BearerSaslServer.MECHANISM));
        return new Security(
                users(),
                byToken ? BearerTokens.of(new OAuthReader(node).read()) : null,
                AccessRows.SESSION_MAX.read(node),
                mode(identified),
                new HashSet<>(AccessRows.SUPER_USERS.read(node)),
                AccessRows.ALLOW_IF_NO_ACL.read(node),
                principalMapping());
    }

    private Authorizer.Mode mode(boolean identified) {
        String mode = AccessRows.AUTHORIZATION.read(node);
        if (mode.isEmpty()) {
            return identified ? Authorizer.Mode.ON : Authorizer.Mode.OFF;
        }
        return Authorizer.Mode.valueOf(mode.toUpperCase(Locale.ROOT));
    }

    private CertificateNames principalMapping() {
        try {
            return new CertificateNames(AccessRows.PRINCIPAL_RULES.read(node));
        } catch (IllegalArgumentException invalid) {
            throw AccessRows.PRINCIPAL_RULES.invalidValue(node, String.valueOf(invalid.getMessage()));
        }
    }

    /** An entry has the form {@code anna = "SCRAM-SHA-512=salt=…,SCRAM-SHA-256=salt=…"}, with one or both parts. */
    private Users users() {
        Map<String, String> given = new TreeMap<>();
        for (Map.Entry<String, ConfigValue> user :
                AccessRows.USERS.read(node).root().entrySet()) {
            given.put(user.getKey(), String.valueOf(user.getValue().unwrapped()));
        }
        Users users = Users.NONE;
        for (Map.Entry<String, String> user : given.entrySet()) {
            for (String credential : BETWEEN_CREDENTIALS.split(user.getValue(), -1)) {
                users = addCredential(users, user.getKey(), credential);
            }
        }
        return given.isEmpty() ? users : users.withDecoySecret(new Secret(String.join("", given.values())));
    }

    private Users addCredential(Users users, String user, String credential) {
        int equals = credential.indexOf(EQUALS);
        ScramMechanism mechanism = ScramMechanism.forMechanismName(credential.substring(0, Math.max(0, equals)));
        if (mechanism == null) {
            throw invalid(user, "must begin with SCRAM-SHA-256= or SCRAM-SHA-512=");
        }
        if (users.credentials(user).containsKey(mechanism)) {
            throw invalid(user, "has " + mechanism.mechanismName() + " twice");
        }
        try {
            return users.with(user, mechanism, new Secret(credential.substring(equals + 1)));
        } catch (IllegalArgumentException damaged) {
            throw invalid(user, String.valueOf(damaged.getMessage()));
        }
    }

    private RuntimeException invalid(String user, String reason) {
        return AccessRows.USERS.invalidValue(
                node,
                "the credential of user '" + user + "' " + reason
                        + ". Create one with: barnabas hash-password --scram");
    }
}
