package barnabas.gateway;

import barnabas.model.FeatureLevel;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * The APIs that this broker serves, with their versions. An API without a handler is neither served nor advertised.
 * Thread-safe.
 */
public final class ServedApis {
    /**
     * The versions of one API, both ends included.
     *
     * @param advertisedMin the lowest version in ApiVersions responses; below {@code min} for Produce only
     */
    public record Range(short advertisedMin, short min, short max) {
        boolean serves(short version) {
            return version >= min && version <= max;
        }
    }

    /** The versions for which the handlers are written and tested. */
    private static final Map<ApiKeys, Range> RANGES = new EnumMap<>(Map.ofEntries(
            // KAFKA-18659: librdkafka stops compressing if the lowest version is above 0. Versions below 3 are refused
            // all the same.
            Map.entry(ApiKeys.PRODUCE, new Range((short) 0, (short) 3, (short) 13)),
            range(ApiKeys.FETCH, 4, 17),
            range(ApiKeys.LIST_OFFSETS, 1, 11),
            range(ApiKeys.METADATA, 0, 13),
            range(ApiKeys.FIND_COORDINATOR, 0, 6),
            range(ApiKeys.OFFSET_COMMIT, 2, 10),
            range(ApiKeys.OFFSET_FETCH, 1, 10),
            range(ApiKeys.JOIN_GROUP, 0, 9),
            range(ApiKeys.HEARTBEAT, 0, 4),
            range(ApiKeys.LEAVE_GROUP, 0, 5),
            range(ApiKeys.SYNC_GROUP, 0, 5),
            range(ApiKeys.DESCRIBE_GROUPS, 0, 6),
            range(ApiKeys.LIST_GROUPS, 0, 5),
            range(ApiKeys.DELETE_GROUPS, 0, 2),
            range(ApiKeys.OFFSET_DELETE, 0, 0),
            range(ApiKeys.API_VERSIONS, 0, 4),
            range(ApiKeys.SASL_HANDSHAKE, 0, 1),
            range(ApiKeys.SASL_AUTHENTICATE, 0, 2),
            range(ApiKeys.CREATE_TOPICS, 2, 7),
            range(ApiKeys.DELETE_TOPICS, 1, 6),
            range(ApiKeys.DELETE_RECORDS, 0, 2),
            range(ApiKeys.INIT_PRODUCER_ID, 0, 6),
            range(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4),
            // Kafka's brokers use the later versions among themselves.
            range(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3),
            range(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4),
            range(ApiKeys.END_TXN, 0, 5),
            range(ApiKeys.WRITE_TXN_MARKERS, 1, 2),
            range(ApiKeys.TXN_OFFSET_COMMIT, 0, 5),
            range(ApiKeys.DESCRIBE_ACLS, 1, 3),
            range(ApiKeys.CREATE_ACLS, 1, 3),
            range(ApiKeys.DELETE_ACLS, 1, 3),
            range(ApiKeys.DESCRIBE_CONFIGS, 1, 4),
            range(ApiKeys.ALTER_CONFIGS, 0, 2),
            range(ApiKeys.ALTER_REPLICA_LOG_DIRS, 1, 2),
            range(ApiKeys.DESCRIBE_LOG_DIRS, 1, 5),
            range(ApiKeys.CREATE_PARTITIONS, 0, 3),
            range(ApiKeys.ELECT_LEADERS, 0, 2),
            range(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1),
            range(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 0, 1),
            range(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, 0),
            range(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0, 1),
            range(ApiKeys.ALTER_CLIENT_QUOTAS, 0, 1),
            range(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0),
            range(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, 0),
            range(ApiKeys.DESCRIBE_QUORUM, 0, 2),
            range(ApiKeys.DESCRIBE_CLUSTER, 0, 2),
            range(ApiKeys.DESCRIBE_PRODUCERS, 0, 0),
            range(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0),
            range(ApiKeys.LIST_TRANSACTIONS, 0, 2),
            range(ApiKeys.UPDATE_FEATURES, 0, 2),
            range(ApiKeys.UNREGISTER_BROKER, 0, 0),
            range(ApiKeys.ADD_RAFT_VOTER, 0, 1),
            range(ApiKeys.REMOVE_RAFT_VOTER, 0, 0),
            range(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 0, 1),
            range(ApiKeys.CONSUMER_GROUP_DESCRIBE, 0, 1),
            range(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1),
            range(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1),
            range(ApiKeys.SHARE_FETCH, 1, 2),
            range(ApiKeys.SHARE_ACKNOWLEDGE, 1, 2),
            range(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1),
            range(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0),
            range(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0),
            range(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, 0),
            range(ApiKeys.LIST_CONFIG_RESOURCES, 0, 1)));

    /**
     * The highest versions without the newer transaction protocol (KIP-890). Some clients use that protocol if the
     * versions allow it, so all three are served or none (rule X2).
     */
    private static final Map<ApiKeys, Short> BEFORE_NEWER_TRANSACTIONS =
            Map.of(ApiKeys.PRODUCE, (short) 11, ApiKeys.TXN_OFFSET_COMMIT, (short) 4, ApiKeys.END_TXN, (short) 4);

    /** The highest version without two-phase commit. The next one is not final in Apache Kafka (rule X46). */
    private static final Map<ApiKeys, Short> BEFORE_TWO_PHASE_COMMIT = Map.of(ApiKeys.INIT_PRODUCER_ID, (short) 5);

    /** Served and advertised from the moment when the cluster reaches their feature level (rule Q1). */
    private static final Set<ApiKeys> OF_SHARE_GROUPS = EnumSet.of(
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
            ApiKeys.DELETE_SHARE_GROUP_OFFSETS);

    private final Map<ApiKeys, Range> served = new EnumMap<>(ApiKeys.class);
    private final Supplier<Features> current;

    private ServedApis(Collection<ApiKeys> apis, Supplier<Features> current) {
        this.current = current;
        Features features = current.get();
        Map<ApiKeys, Short> limits = new EnumMap<>(ApiKeys.class);
        if (features.transactions() < Features.NEWEST_TRANSACTIONS) {
            limits.putAll(BEFORE_NEWER_TRANSACTIONS);
        }
        if (!features.twoPhaseCommit()) {
            limits.putAll(BEFORE_TWO_PHASE_COMMIT);
        }
        for (ApiKeys api : apis) {
            Range range = RANGES.get(api);
            if (range == null) {
                throw new IllegalArgumentException("api=" + api.name + " is missing in the table of served versions");
            }
            Short most = limits.get(api);
            served.put(api, most == null ? range : new Range(range.advertisedMin(), range.min(), most));
        }
    }

    /**
     * The versions that are served by default. Throws {@link IllegalArgumentException} for an API whose versions are not
     * in the table.
     */
    public static ServedApis of(Collection<ApiKeys> apis) {
        return of(apis, () -> Features.of(FeatureLevel.NEWEST));
    }

    /** The versions that are served with the current features, of which only the level can change. */
    static ServedApis of(Collection<ApiKeys> apis, Supplier<Features> features) {
        return new ServedApis(apis, features);
    }

    /** All APIs for which there are handlers. */
    public static Set<ApiKeys> possible() {
        return RANGES.keySet();
    }

    /** The served versions, or null if the API is not served. */
    public @Nullable Range range(ApiKeys api) {
        return OF_SHARE_GROUPS.contains(api) && !current.get().hasShareGroups() ? null : served.get(api);
    }

    /**
     * The content of an ApiVersions response. A new collection each time, because an element can only be in one
     * collection.
     */
    ApiVersionCollection advertised(Features features) {
        ApiVersionCollection versions = new ApiVersionCollection(served.size());
        served.forEach((api, range) -> {
            if (features.hasShareGroups() || !OF_SHARE_GROUPS.contains(api)) {
                versions.add(new ApiVersion()
                        .setApiKey(api.id)
                        .setMinVersion(range.advertisedMin())
                        .setMaxVersion(range.max()));
            }
        });
        return versions;
    }

    private static Map.Entry<ApiKeys, Range> range(ApiKeys api, int min, int max) {
        return Map.entry(api, new Range((short) min, (short) min, (short) max));
    }
}
