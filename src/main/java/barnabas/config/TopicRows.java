package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.between;
import static barnabas.config.Limits.oneOf;
import static org.apache.kafka.common.config.TopicConfig.*;

import java.util.List;

/** The settings of topics that are not about their logs: creation, messages and replication. */
public final class TopicRows {
    private static final Section ROWS = new Section();

    public static final Setting<Boolean> AUTO_CREATE = ROWS.bool("topics.auto-create", true)
            .kafka("auto.create.topics.enable")
            .doc("Whether a request for an unknown topic creates it.");

    public static final Setting<Integer> DEFAULT_PARTITIONS = ROWS.integer("topics.default-partitions", 1)
            .limits(atLeast(1))
            .kafka("num.partitions")
            .doc("The default number of partitions of a new topic.");

    public static final Setting<Integer> DEFAULT_REPLICATION_FACTOR = ROWS.integer(
                    "topics.default-replication-factor", 3)
            .limits(atLeast(1))
            .kafka("default.replication.factor")
            .doc("The default number of replicas of a new topic's partitions, limited by the number of brokers.");

    // The configuration file does not have the settings below.

    static final Setting<String> TIMESTAMP_TYPE = ROWS.onlyKafka(ValueType.TEXT, "CreateTime")
            .limits(oneOf("CreateTime", "LogAppendTime"))
            .toolsName("log.message.timestamp.type")
            .topic(MESSAGE_TIMESTAMP_TYPE_CONFIG)
            .kafkaDoc(MESSAGE_TIMESTAMP_TYPE_DOC)
            .doc("`CreateTime` keeps the producer's timestamp, and `LogAppendTime` takes the leader's clock.");

    static final Setting<Long> TIMESTAMP_BEFORE_MAX_MS = ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
            .limits(atLeast(0L))
            .toolsName("log.message.timestamp.before.max.ms")
            .topic(MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG)
            .kafkaDoc(MESSAGE_TIMESTAMP_BEFORE_MAX_MS_DOC)
            .doc("With `CreateTime`, older records are refused.");

    static final Setting<Long> TIMESTAMP_AFTER_MAX_MS = ROWS.onlyKafka(ValueType.LONG, 3_600_000L)
            .limits(atLeast(0L))
            .toolsName("log.message.timestamp.after.max.ms")
            .topic(MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG)
            .kafkaDoc(MESSAGE_TIMESTAMP_AFTER_MAX_MS_DOC)
            .doc("With `CreateTime`, records that are further in the future are refused.");

    static final Setting<String> COMPRESSION_TYPE = ROWS.onlyKafka(ValueType.TEXT, "producer")
            .limits(oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"))
            .toolsName(COMPRESSION_TYPE_CONFIG)
            .topic(COMPRESSION_TYPE_CONFIG)
            .kafkaDoc(COMPRESSION_TYPE_DOC)
            .doc(
                    "`producer` stores batches as they come. With `uncompressed`, `gzip`, `snappy`, `lz4` or `zstd`, the leader"
                            + " converts them.");

    static final Setting<Integer> GZIP_LEVEL = ROWS.onlyKafka(ValueType.INTEGER, -1)
            .kafkaLimits(new TopicValidators.GzipLevel())
            .toolsName(COMPRESSION_GZIP_LEVEL_CONFIG)
            .topic(COMPRESSION_GZIP_LEVEL_CONFIG)
            .kafkaDoc(COMPRESSION_GZIP_LEVEL_DOC)
            .doc("For `compression.type=gzip`: 1 to 9, or -1 for gzip's default.");

    static final Setting<Integer> LZ4_LEVEL = ROWS.onlyKafka(ValueType.INTEGER, 9)
            .limits(between(1, 17))
            .toolsName(COMPRESSION_LZ4_LEVEL_CONFIG)
            .topic(COMPRESSION_LZ4_LEVEL_CONFIG)
            .kafkaDoc(COMPRESSION_LZ4_LEVEL_DOC)
            .doc("For `compression.type=lz4`: 1 to 17.");

    static final Setting<Integer> ZSTD_LEVEL = ROWS.onlyKafka(ValueType.INTEGER, 3)
            .limits(between(-131_072, 22))
            .toolsName(COMPRESSION_ZSTD_LEVEL_CONFIG)
            .topic(COMPRESSION_ZSTD_LEVEL_CONFIG)
            .kafkaDoc(COMPRESSION_ZSTD_LEVEL_DOC)
            .doc("For `compression.type=zstd`: -131072 to 22.");

    static final Setting<Integer> MIN_IN_SYNC_REPLICAS = ROWS.onlyKafka(ValueType.INTEGER, 1)
            .limits(atLeast(1))
            .toolsName(MIN_IN_SYNC_REPLICAS_CONFIG)
            .topic(MIN_IN_SYNC_REPLICAS_CONFIG)
            .kafkaDoc(MIN_IN_SYNC_REPLICAS_DOC)
            .doc("How many replicas must have a record for `acks=all`. A majority is always needed, so only higher"
                    + " values change anything.");

    static {
        throttled(TopicConfigs.LEADER_THROTTLED, "leader.replication.throttled.rate limits what a broker sends to it");
        throttled(
                TopicConfigs.FOLLOWER_THROTTLED,
                "follower.replication.throttled.rate limits what its broker receives for it");
    }

    private TopicRows() {}

    private static void throttled(String name, String limit) {
        ROWS.onlyKafka(ValueType.LIST, List.of())
                .topic(name)
                .kafkaLimits(new TopicValidators.ThrottledReplicas())
                .doc("A list of partition:broker, or '*' for all replicas of the topic. While one of them is new to its"
                        + " partition, " + limit + ".");
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
