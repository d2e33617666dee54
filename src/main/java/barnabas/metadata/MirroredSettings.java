package barnabas.metadata;

import barnabas.config.TopicConfigs;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.config.TopicConfig;

/** Says which settings a mirrored topic takes from its source (rule Y14). */
public final class MirroredSettings {
    /** These depend on this cluster's brokers and disks. */
    private static final Set<String> OWN = Set.of(
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, TopicConfigs.LEADER_THROTTLED, TopicConfigs.FOLLOWER_THROTTLED);

    private static final List<String> OWN_PREFIXES = List.of("flush.", "barnabas.");
    private static final List<String> TIERING_PREFIXES = List.of("remote.", "local.retention.");

    private static final Set<String> OF_DELETION = Set.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.RETENTION_MS_CONFIG,
            TopicConfig.RETENTION_BYTES_CONFIG,
            TopicConfig.DELETE_RETENTION_MS_CONFIG,
            TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG);

    private MirroredSettings() {}

    /** A topic stores these even if they equal the default, because another broker or a later default could delete more. */
    public static boolean decidesOnDeletion(String key) {
        return OF_DELETION.contains(key);
    }

    /** Whether the source decides on this setting, so that nobody may change it here (rule Y9). */
    public static boolean isCopied(String key) {
        return TopicConfigs.key(key) != null
                && !OWN.contains(key)
                && OWN_PREFIXES.stream().noneMatch(key::startsWith)
                && !isOfTiering(key);
    }

    /** A new topic gets these from its source if this cluster has a store. They can be changed here. */
    public static boolean isOfTiering(String key) {
        return TopicConfigs.key(key) != null && TIERING_PREFIXES.stream().anyMatch(key::startsWith);
    }
}
