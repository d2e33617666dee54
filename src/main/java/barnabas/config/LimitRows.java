package barnabas.config;

import static barnabas.config.Limits.atLeast;

import barnabas.config.Setting.Change;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.TopicConfig;

/** Limits on connections, requests, idempotent producers and replicas. */
public final class LimitRows {
    private static final Section ROWS = new Section();

    public static final Setting<Integer> REQUEST_BYTES = ROWS.buffer("limits.request-bytes", 100 << 20)
            .limits(Limits.bytes(1024))
            .kafka("socket.request.max.bytes")
            .doc("The largest request that is accepted.");

    public static final Setting<Integer> BATCH_BYTES = ROWS.buffer("limits.batch-bytes", 1_048_588)
            .limits(Limits.bytes(64))
            .kafka("message.max.bytes")
            .topic(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)
            .kafkaLimits(Range.atLeast(0))
            .kafkaDoc(TopicConfig.MAX_MESSAGE_BYTES_DOC)
            .doc("The largest record batch, after compression.");

    public static final Setting<Integer> DECOMPRESSED_RECORD_BYTES = ROWS.onlyKafka(
                    ValueType.INTEGER, TopicSettings.ANY_RECORD_BYTES)
            .limits(Limits.between(1, TopicSettings.ANY_RECORD_BYTES))
            .toolsName(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES_CONFIG)
            .topic(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES_CONFIG)
            .changeable(Change.SINCE_LEVEL_2)
            .doc("The largest record of a compressed batch, after decompression.");

    public static final Setting<Integer> CONNECTIONS = ROWS.integer("limits.connections", 10_000)
            .limits(atLeast(1))
            .refusedInFile("max.connections")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("The largest number of connections from Kafka clients at a time, on each listener.");

    public static final Setting<Integer> CONNECTIONS_PER_IP = ROWS.integer("limits.connections-per-ip", 5_000)
            .limits(atLeast(1))
            .refusedInFile("max.connections.per.ip")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("The largest number of connections from one address.");

    public static final Setting<String> CONNECTIONS_PER_HOST = ROWS.onlyKafka(ValueType.TEXT, "")
            .toolsName("max.connections.per.ip.overrides")
            .changeable(Change.SINCE_LEVEL_2)
            .kafkaLimits((name, value) -> HostLimits.parse(name, (String) value))
            .doc(
                    "Hosts with another limit than max.connections.per.ip, such as `10.0.0.7:0,gateway:9000`. 0 blocks a host.");

    public static final Setting<Long> INFLIGHT_BYTES = ROWS.bytes("limits.inflight-bytes", 0)
            .limits(Limits.bytes(0))
            .variable("BARNABAS_INFLIGHT_BYTES")
            .doc("Memory for requests and responses of all connections.");

    public static final Setting<Integer> INFLIGHT_REQUESTS = ROWS.integer("limits.inflight-requests", 100)
            .limits(atLeast(1))
            .doc("Requests of one connection without a response.");

    public static final Setting<Duration> IDLE_TIMEOUT = ROWS.time("limits.idle-timeout", Duration.ofMinutes(10))
            .kafka("connections.max.idle.ms")
            .doc("Connections that are idle for this time are closed.");

    public static final Setting<Duration> REQUEST_TIMEOUT = ROWS.time("limits.request-timeout", Duration.ofSeconds(60))
            .doc("A request must arrive completely within this time.");

    public static final Setting<Duration> AUTHENTICATION_TIMEOUT = ROWS.time(
                    "limits.authentication-timeout", Duration.ofSeconds(10))
            .limits(atLeast(Duration.ofSeconds(1)))
            .doc("A client must have authenticated within this time.");

    public static final Setting<Long> PRODUCER_BYTES = ROWS.bytes("limits.producer-bytes", 0)
            .limits(Limits.bytes(0))
            .doc("Memory for the idempotent producers of all partitions, about 270 bytes for each producer in each"
                    + " partition, and up to 630 after changes of its leader.");

    public static final Setting<Integer> PRODUCERS_PER_PARTITION = ROWS.integer("limits.producers-per-partition", 0)
            .limits(atLeast(0))
            .doc("Idempotent producers that one partition remembers.");

    public static final Setting<Duration> PRODUCER_AGE = ROWS.time("limits.producer-age", Duration.ofDays(1))
            .toolsName("producer.id.expiration.ms")
            .changeable(Change.SINCE_LEVEL_2)
            .kafkaLimits(Range.atLeast(1))
            .doc("How long an idempotent producer is remembered after its last batch.");

    public static final Setting<Integer> REPLICAS = ROWS.integer("limits.replicas", 0)
            .limits(atLeast(0))
            .doc("The controller creates no partitions that would give this broker more replicas.");

    /** The bytes per second that a broker sends to replicas that are new to their partitions (KIP-73). */
    public static final Setting<Long> LEADER_THROTTLED_RATE = throttled("leader.replication.throttled.rate");

    /** The bytes per second that a broker receives for its own replicas that are new to their partitions (KIP-73). */
    public static final Setting<Long> FOLLOWER_THROTTLED_RATE = throttled("follower.replication.throttled.rate");

    private LimitRows() {}

    private static Setting<Long> throttled(String name) {
        return ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
                .limits(atLeast(0L))
                .toolsName(name)
                .changeable(Change.SINCE_FIRST_RELEASE)
                .doc("Limit in bytes per second for replicas that are new to their partition and listed in the topic's "
                        + name.replace(".rate", ".replicas") + ".");
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
