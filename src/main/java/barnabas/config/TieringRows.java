package barnabas.config;

import static org.apache.kafka.common.config.TopicConfig.*;

import java.util.List;

/** The settings of tiered storage. */
public final class TieringRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> STORE = ROWS.text("tiering.store", "")
            .variable("BARNABAS_TIERING_STORE")
            .limits(path -> path.isEmpty() || path.startsWith("/")
                    ? null
                    : "'" + path
                            + "' is not an absolute path, and another working directory would make it another store")
            .doc("The directory for tiered topics, which all brokers must see.");

    // The configuration file does not have the settings below.

    public static final Setting<Boolean> HAS_STORE = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .toolsName("remote.log.storage.system.enable")
            .doc("Whether the broker's configuration file has a tiering.store.");

    public static final Setting<Boolean> ENABLED = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic(REMOTE_LOG_STORAGE_ENABLE_CONFIG)
            .doc("Whether closed segments are copied into the brokers' store. It cannot be switched off again.");

    private TieringRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
