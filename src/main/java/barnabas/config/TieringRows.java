package barnabas.config;

import static org.apache.kafka.common.config.TopicConfig.*;
import static org.apache.kafka.common.config.TopicConfig.LOCAL_LOG_RETENTION_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;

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

    public static final Setting<Long> CACHE_BYTES = ROWS.bytes("tiering.cache-bytes", 0)
            .limits(Limits.bytes(0))
            .doc("Memory for what consumers read from the store. 0: an eighth of the heap, and at least 16 MiB.");

    // The configuration file does not have the settings below.

    public static final Setting<Boolean> HAS_STORE = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .toolsName("remote.log.storage.system.enable")
            .doc("Whether the broker's configuration file has a tiering.store.");

    public static final Setting<Boolean> ENABLED = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic(REMOTE_LOG_STORAGE_ENABLE_CONFIG)
            .doc("Whether closed segments are copied into the brokers' store. It cannot be switched off again.");

    /** As the value of a local retention: the same as the topic's retention. */
    public static final long AS_RETENTION = -2;

    public static final Setting<Long> LOCAL_RETENTION_MS = ROWS.onlyKafka(ValueType.LONG, AS_RETENTION)
            .kafkaLimits(Range.atLeast(AS_RETENTION))
            .toolsName("log.local.retention.ms")
            .topic(LOCAL_LOG_RETENTION_MS_CONFIG)
            .doc("In a tiered topic, the age from which segments are only in the store. -2: as retention.ms.");

    public static final Setting<Long> LOCAL_RETENTION_BYTES = ROWS.onlyKafka(ValueType.LONG, AS_RETENTION)
            .kafkaLimits(Range.atLeast(AS_RETENTION))
            .toolsName("log.local.retention.bytes")
            .topic(LOCAL_LOG_RETENTION_BYTES_CONFIG)
            .doc("In a tiered topic, how much of a partition the brokers keep. -2: as retention.bytes.");

    private TieringRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
