package barnabas.config;

import java.util.List;

/** The settings of the management port. */
public final class ManagementRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> HOST = ROWS.host("management.host", "127.0.0.1")
            .variable("BARNABAS_MANAGEMENT_HOST")
            .doc("Where the broker serves the HTTP API, metrics and the console.");

    public static final Setting<Integer> PORT = ROWS.port("management.port", 8558)
            .variable("BARNABAS_MANAGEMENT_PORT")
            .doc("The port for HTTP.");

    public static final Setting<Boolean> WRITABLE = ROWS.bool("management.writable", false)
            .variable("BARNABAS_MANAGEMENT_WRITABLE")
            .doc("Whether topics, groups, leaders, replicas and members can be changed there.");

    public static final Setting<String> USER = ROWS.text("management.user", "admin")
            .variable("BARNABAS_MANAGEMENT_USER")
            .doc("The name that belongs to the password.");

    public static final Setting<String> PASSWORD = ROWS.text("management.password", "")
            .variable("BARNABAS_MANAGEMENT_PASSWORD", "BARNABAS_MANAGEMENT_PASSWORD_HASH")
            .doc("The password, or its hash from `barnabas hash-password`.");

    public static final Setting<Boolean> INSECURE = ROWS.bool("management.insecure", false)
            .variable("BARNABAS_MANAGEMENT_INSECURE")
            .doc("Lets everybody who can reach the port do everything, unless it has a password.");

    public static final Setting<String> CERTIFICATE = ROWS.text("management.tls.certificate", "")
            .variable("BARNABAS_MANAGEMENT_TLS_CERTIFICATE")
            .doc("A PEM file with the broker's certificate and those between it and the CA.");

    public static final Setting<String> KEY = ROWS.text("management.tls.key", "")
            .variable("BARNABAS_MANAGEMENT_TLS_KEY")
            .doc("Its key, in PEM or DER.");

    public static final Setting<String> KEY_PASSWORD = ROWS.text("management.tls.key-password", "")
            .variable("BARNABAS_MANAGEMENT_TLS_KEY_PASSWORD")
            .doc("Needed if the key is encrypted.");

    public static final Setting<String> CA = ROWS.text("management.tls.ca", "")
            .variable("BARNABAS_MANAGEMENT_TLS_CA")
            .doc("Who signs the brokers' certificates.");

    public static final Setting<Boolean> VERIFY_NAMES = ROWS.bool("management.tls.verify-names", true)
            .variable("BARNABAS_MANAGEMENT_TLS_VERIFY_NAMES")
            .doc("Whether a broker's certificate must contain its name in `cluster.seeds`.");

    private ManagementRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
