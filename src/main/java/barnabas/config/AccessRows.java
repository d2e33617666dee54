package barnabas.config;

import static barnabas.config.Limits.oneOf;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;

/** Who may use a broker's ports. */
public final class AccessRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> PROTOCOL = ROWS.setting("kafka.protocol", ValueType.CAPITALS, "PLAINTEXT")
            .limits(oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"))
            .variable("BARNABAS_KAFKA_PROTOCOL")
            .doc("Whether Kafka clients use TLS (`SSL`) and a password or token (`SASL`): `PLAINTEXT`, `SSL`,"
                    + " `SASL_PLAINTEXT` or `SASL_SSL`.");

    public static final Setting<List<String>> MECHANISMS = ROWS.setting(
                    "kafka.mechanisms", ValueType.LIST, List.of("SCRAM-SHA-512"))
            .doc("How clients authenticate with SASL: `SCRAM-SHA-512`, `SCRAM-SHA-256`, `PLAIN` or `OAUTHBEARER`.");

    public static final Setting<Config> USERS = ROWS.setting("security.users", ValueType.SECTION, ConfigFactory.empty())
            .doc("Users and their credentials from `barnabas hash-password --scram`.");

    public static final Setting<Duration> SESSION_MAX = ROWS.setting(
                    "security.session-max", ValueType.TIME_OR_UNLIMITED, Duration.ZERO)
            .variable("BARNABAS_SECURITY_SESSION_MAX")
            .doc("After this time, clients with a password or token have to authenticate again. 0 for never.");

    public static final Setting<String> OAUTH_JWKS_URL = ROWS.text("security.oauth.jwks-url", "")
            .variable("BARNABAS_SECURITY_OAUTH_JWKS_URL")
            .doc("The public keys of the OAuth provider, with `https:` or `file:`.");

    public static final Setting<String> OAUTH_ISSUER = ROWS.text("security.oauth.issuer", "")
            .variable("BARNABAS_SECURITY_OAUTH_ISSUER")
            .doc("The claim `iss` of its tokens.");

    public static final Setting<String> OAUTH_AUDIENCE = ROWS.text("security.oauth.audience", "")
            .variable("BARNABAS_SECURITY_OAUTH_AUDIENCE")
            .doc("The claim `aud` of tokens for this cluster, or one of its values.");

    public static final Setting<List<String>> OAUTH_ALGORITHMS = ROWS.setting(
                    "security.oauth.algorithms", ValueType.LIST, List.of("RS256", "PS256", "ES256"))
            .limits(new Limits.SomeOf(
                    List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA")))
            .doc("The accepted signatures of tokens.");

    public static final Setting<String> OAUTH_PRINCIPAL_CLAIM = ROWS.text("security.oauth.principal-claim", "sub")
            .variable("BARNABAS_SECURITY_OAUTH_PRINCIPAL_CLAIM")
            .doc("The claim with the name of the user.");

    public static final Setting<String> AUTHORIZATION = ROWS.setting("security.authorization", ValueType.WORD, "")
            .limits(oneOf("", "on", "observe", "off"))
            .variable("BARNABAS_SECURITY_AUTHORIZATION")
            .doc(
                    "Whether ACLs decide what clients may do: `on`, `off`, or `observe`, which only reports what `on` would"
                            + " refuse. If not set, `on` as soon as clients of a Kafka port authenticate.");

    public static final Setting<List<String>> SUPER_USERS = ROWS.setting(
                    "security.super-users", ValueType.LIST, List.of())
            .doc("Who may do everything, such as `[\"User:admin\"]`.");

    public static final Setting<Boolean> ALLOW_IF_NO_ACL = ROWS.bool("security.allow-if-no-acl", false)
            .variable("BARNABAS_SECURITY_ALLOW_IF_NO_ACL")
            .doc("Whether everybody may use what no ACL names.");

    public static final Setting<String> PRINCIPAL_RULES = ROWS.text("security.principal-rules", "DEFAULT")
            .variable("BARNABAS_SECURITY_PRINCIPAL_RULES")
            .doc("How the name in a certificate becomes the name of a user, as in Kafka's"
                    + " `ssl.principal.mapping.rules`.");

    public static final Setting<String> CLIENT_CERTIFICATES = ROWS.setting(
                    "kafka.client-certificates", ValueType.WORD, "none")
            .limits(oneOf("none", "requested", "required"))
            .variable("BARNABAS_KAFKA_CLIENT_CERTIFICATES")
            .doc("Whether Kafka clients present certificates: `none`, `requested` or `required`.");

    public static final Setting<Boolean> KAFKA_INSECURE = ROWS.bool("kafka.insecure", false)
            .variable("BARNABAS_KAFKA_INSECURE")
            .doc("Says that only trusted machines can reach this port, so that its clients need no certificate and"
                    + " no password.");

    public static final Setting<Boolean> CLUSTER_INSECURE = ROWS.bool("cluster.insecure", false)
            .variable("BARNABAS_CLUSTER_INSECURE")
            .doc("Says the same of `cluster.port` and `replication.port`.");

    public static final Setting<String> EXPOSED = ROWS.setting("security.exposed", ValueType.WORD, "warn")
            .limits(oneOf("warn", "refuse"))
            .variable("BARNABAS_SECURITY_EXPOSED")
            .doc("Whether the broker starts if a port serves everyone who can reach it: `warn` or `refuse`.");

    private AccessRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
