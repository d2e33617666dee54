package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.between;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.SHORT;

import barnabas.config.Setting.Change;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The settings of consumer groups. There are none for streams groups, because there are no such groups. */
public final class GroupRows {
    private static final Section ROWS = new Section();

    public static final Setting<Integer> OFFSETS_PARTITIONS = ROWS.integer("groups.offsets-partitions", 50)
            .limits(atLeast(1))
            .kafka("offsets.topic.num.partitions")
            .doc("The number of partitions of __consumer_offsets.");

    public static final Setting<Integer> OFFSETS_REPLICATION_FACTOR = ROWS.integer(
                    "groups.offsets-replication-factor", 3)
            .limits(between(1, (int) Short.MAX_VALUE))
            .kafka("offsets.topic.replication.factor", SHORT)
            .doc("The number of replicas of the partitions of __consumer_offsets.");

    public static final Setting<Duration> OFFSETS_RETENTION = time(
                    "groups.offsets-retention", ofDays(7), "offsets.retention.minutes")
            .doc("How long the offsets of an empty group are kept.");

    public static final Setting<Integer> OFFSET_METADATA_BYTES = ROWS.integer("groups.offset-metadata-bytes", 4096)
            .limits(atLeast(0))
            .kafka("offset.metadata.max.bytes")
            .doc("The longest metadata that a client may store with an offset.");

    public static final Setting<Duration> INITIAL_DELAY = time(
                    "groups.initial-delay", ofSeconds(3), "group.initial.rebalance.delay.ms")
            .doc("How long a new group waits for further members. Unless it is set, this is only the upper limit, and"
                    + " a single member does not wait.");

    public static final Setting<Duration> HEARTBEAT_WAIT = ROWS.time("groups.heartbeat-wait", ofMillis(2500))
            .doc("How long the response to a classic member's heartbeat waits for news");

    public static final Setting<List<String>> HEARTBEAT_WAIT_CLIENTS = ROWS.setting(
                    "groups.heartbeat-wait-clients", ValueType.LIST, List.of("apache-kafka-java"))
            .doc("Software names (KIP-511) of clients whose heartbeats may wait.");

    public static final Setting<Duration> SESSION_TIMEOUT_MIN = time(
                    "groups.session-timeout-min", ofSeconds(6), "group.min.session.timeout.ms")
            .doc("The shortest session timeout that a classic member may request.");

    public static final Setting<Duration> SESSION_TIMEOUT_MAX = time(
                    "groups.session-timeout-max", ofMinutes(30), "group.max.session.timeout.ms")
            .doc("The longest session timeout that a classic member may request.");

    public static final Setting<Integer> MEMBERS = ROWS.integer("groups.members", Integer.MAX_VALUE)
            .limits(atLeast(1))
            .kafka("group.max.size")
            .doc("The largest number of members in a classic group.");

    // Groups of the consumer protocol (KIP-848).

    public static final Setting<Duration> CONSUMER_SESSION_TIMEOUT = time(
                    "groups.consumer.session-timeout", ofSeconds(45), "group.consumer.session.timeout.ms")
            .group(
                    "consumer.session.timeout.ms",
                    "A member that sends no heartbeat for this time is removed from the group.")
            .kafkaLimits(Range.atLeast(1))
            .doc("The session timeout of consumer groups that do not set their own.");

    public static final Setting<Duration> CONSUMER_SESSION_TIMEOUT_MIN = time(
                    "groups.consumer.session-timeout-min", ofSeconds(45), "group.consumer.min.session.timeout.ms")
            .doc("The shortest session timeout of a consumer group.");

    public static final Setting<Duration> CONSUMER_SESSION_TIMEOUT_MAX = time(
                    "groups.consumer.session-timeout-max", ofSeconds(60), "group.consumer.max.session.timeout.ms")
            .doc("The longest session timeout of a consumer group.");

    public static final Setting<Duration> CONSUMER_HEARTBEAT_INTERVAL = time(
                    "groups.consumer.heartbeat-interval", ofSeconds(5), "group.consumer.heartbeat.interval.ms")
            .group("consumer.heartbeat.interval.ms", "How often members send heartbeats.")
            .kafkaLimits(Range.atLeast(1))
            .doc("How often members of consumer groups send heartbeats.");

    public static final Setting<Duration> CONSUMER_HEARTBEAT_INTERVAL_MIN = time(
                    "groups.consumer.heartbeat-interval-min", ofSeconds(5), "group.consumer.min.heartbeat.interval.ms")
            .doc("The shortest heartbeat interval.");

    public static final Setting<Duration> CONSUMER_HEARTBEAT_INTERVAL_MAX = time(
                    "groups.consumer.heartbeat-interval-max", ofSeconds(15), "group.consumer.max.heartbeat.interval.ms")
            .doc("The longest heartbeat interval.");

    public static final Setting<Duration> CONSUMER_HEARTBEAT_INTERVAL_OF_SMALL_GROUPS = ROWS.time(
                    "groups.consumer.heartbeat-interval-of-small-groups", ofSeconds(1))
            .doc("Groups of fewer than a hundred members send heartbeats more often, so that they rebalance faster");

    public static final Setting<Integer> CONSUMER_MEMBERS = ROWS.integer("groups.consumer.members", Integer.MAX_VALUE)
            .limits(atLeast(1))
            .kafka("group.consumer.max.size")
            .doc("The largest number of members in a consumer group.");

    public static final Setting<List<String>> CONSUMER_ASSIGNORS = ROWS.setting(
                    "groups.consumer.assignors", ValueType.LIST, List.of("uniform", "range"))
            .toolsName("group.consumer.assignors")
            .doc("The assignors that members can choose. The first one is the default.");

    public static final Setting<String> CONSUMER_MIGRATION_POLICY = ROWS.setting(
                    "groups.consumer.migration-policy", ValueType.WORD, "bidirectional")
            .limits(Limits.oneOf("bidirectional", "upgrade", "downgrade", "disabled"))
            .kafka("group.consumer.migration.policy")
            .doc("Whether groups change their protocol while their clients are upgraded or downgraded.");

    static {
        ROWS.onlyKafka(ValueType.INTEGER, 1_000)
                .toolsName("group.consumer.assignment.interval.ms")
                .changeable(Change.SINCE_LEVEL_2)
                .group(
                        "consumer.assignment.interval.ms",
                        "Stored, not used: new assignments are computed at once when they are needed.")
                .kafkaLimits(Range.atLeast(0))
                .doc("Stored, not used: a group gets a new assignment as soon as it needs one.");
    }

    private GroupRows() {}

    /** Kafka's tools read these times as numbers of 31 bits. */
    private static SettingBuilder<Duration> time(String name, Duration byDefault, String kafka) {
        return ROWS.time(name, byDefault)
                .limits(Limits.atMost(KafkaUnit.of(kafka).maxIntDuration()))
                .kafka(kafka, INT);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
