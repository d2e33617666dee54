package barnabas.config;

import java.util.List;

/** The settings of the schema registry. */
public final class SchemaRows {
    private static final Section ROWS = new Section();

    public static final Setting<Boolean> ENABLED = ROWS.bool("schemas.enabled", false)
            .variable("BARNABAS_SCHEMAS_ENABLED")
            .doc("Whether this broker serves the schema registry's port.");

    public static final Setting<String> HOST = ROWS.host("schemas.host", "127.0.0.1")
            .variable("BARNABAS_SCHEMAS_HOST")
            .doc("Where it does. TLS and logins are those of the management port.");

    public static final Setting<Integer> PORT =
            ROWS.port("schemas.port", 8081).variable("BARNABAS_SCHEMAS_PORT").doc("The registry's port.");

    public static final Setting<Boolean> INSECURE = ROWS.bool("schemas.insecure", false)
            .variable("BARNABAS_SCHEMAS_INSECURE")
            .doc(
                    "Lets everybody who can reach the registry do everything, unless the management port asks for a login.");

    public static final Setting<Long> BYTES = ROWS.bytes("schemas.bytes", 0)
            .limits(Limits.atLeast(0L))
            .doc("How much the registry holds. 0: a sixteenth of the heap, and at most 64 MiB.");

    private SchemaRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
