package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.between;
import static barnabas.config.Limits.oneOf;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;

import barnabas.config.Setting.Change;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The settings of share groups. Those that Apache Kafka has keep its defaults and limits. */
public final class ShareRows {
    private static final Section ROWS = new Section();

    public static final Setting<Duration> SESSION_TIMEOUT = time(
                    "groups.share.session-timeout", ofSeconds(45), "group.share.session.timeout.ms")
            .group(
                    "share.session.timeout.ms",
                    "A member of a share group that sends no heartbeat for this time is removed from the group.")
            .kafkaLimits(Range.atLeast(1))
            .doc("The session timeout of share groups that do not set their own.");

    public static final Setting<Duration> SESSION_TIMEOUT_MIN = time(
                    "groups.share.session-timeout-min", ofSeconds(45), "group.share.min.session.timeout.ms")
            .doc("The shortest session timeout of a share group.");

    public static final Setting<Duration> SESSION_TIMEOUT_MAX = time(
                    "groups.share.session-timeout-max", ofSeconds(60), "group.share.max.session.timeout.ms")
            .doc("The longest session timeout of a share group.");

    public static final Setting<Duration> HEARTBEAT_INTERVAL = time(
                    "groups.share.heartbeat-interval", ofSeconds(5), "group.share.heartbeat.interval.ms")
            .group("share.heartbeat.interval.ms", "How often members of a share group send heartbeats.")
            .kafkaLimits(Range.atLeast(1))
            .doc("How often members of share groups send heartbeats.");

    public static final Setting<Duration> HEARTBEAT_INTERVAL_MIN = time(
                    "groups.share.heartbeat-interval-min", ofSeconds(5), "group.share.min.heartbeat.interval.ms")
            .doc("The shortest heartbeat interval of a share group.");

    public static final Setting<Duration> HEARTBEAT_INTERVAL_MAX = time(
                    "groups.share.heartbeat-interval-max", ofSeconds(15), "group.share.max.heartbeat.interval.ms")
            .doc("The longest heartbeat interval of a share group.");

    public static final Setting<Integer> MEMBERS = ROWS.integer("groups.share.members", 200)
            .limits(between(1, 1000))
            .kafka("group.share.max.size")
            .doc("The largest number of members in a share group.");

    public static final Setting<Integer> SESSIONS = ROWS.integer("groups.share.sessions", 2000)
            .limits(atLeast(1))
            .kafka("group.share.max.share.sessions")
            .doc("The largest number of share sessions on one broker.");

    public static final Setting<Long> MEMORY_BYTES = ROWS.bytes("groups.share.memory-bytes", 0)
            .limits(Limits.bytes(0))
            .doc("Memory for the open records, delayed records and opened batches of all share groups.");

    public static final Setting<Duration> LOCK_DURATION = ROWS.time("groups.share.lock-duration", ofSeconds(30))
            .limits(between(ofSeconds(1), ofHours(1)))
            .kafka("group.share.record.lock.duration.ms", INT)
            .group("share.record.lock.duration.ms", "How long a delivered record is locked for its consumer.")
            .kafkaLimits(Range.atLeast(1000))
            .doc("How long a delivered record is locked, unless its group sets another time.");

    static final Setting<Duration> LOCK_DURATION_MIN = ROWS.time("groups.share.lock-duration-min", ofSeconds(15))
            .limits(between(ofSeconds(1), ofSeconds(30)))
            .kafka("group.share.min.record.lock.duration.ms", INT)
            .doc("The shortest lock duration of a share group.");

    static final Setting<Duration> LOCK_DURATION_MAX = ROWS.time("groups.share.lock-duration-max", ofSeconds(60))
            .limits(between(ofSeconds(30), ofHours(1)))
            .kafka("group.share.max.record.lock.duration.ms", INT)
            .doc("The longest lock duration of a share group.");

    public static final Setting<Integer> DELIVERY_LIMIT = ROWS.integer("groups.share.delivery-limit", 5)
            .limits(between(2, 10))
            .kafka("group.share.delivery.count.limit")
            .group("share.delivery.count.limit", "How often a record is delivered at most.")
            .kafkaLimits(Range.atLeast(2))
            .doc("How often a record is delivered at most, unless its group sets another limit.");

    static final Setting<Integer> DELIVERY_LIMIT_MIN = ROWS.integer("groups.share.delivery-limit-min", 2)
            .limits(between(2, 5))
            .kafka("group.share.min.delivery.count.limit")
            .doc("The lowest delivery limit of a share group.");

    static final Setting<Integer> DELIVERY_LIMIT_MAX = ROWS.integer("groups.share.delivery-limit-max", 10)
            .limits(between(5, 25))
            .kafka("group.share.max.delivery.count.limit")
            .doc("The highest delivery limit of a share group.");

    public static final Setting<Integer> LOCKS = ROWS.integer("groups.share.locks", 2000)
            .limits(between(100, 10_000))
            .kafka("group.share.partition.max.record.locks")
            .group("share.partition.max.record.locks", "How many records of a partition are locked at most.")
            .kafkaLimits(Range.atLeast(100))
            .doc("How many records of a partition a share group may lock, unless it sets another limit.");

    static final Setting<Integer> LOCKS_MIN = ROWS.integer("groups.share.locks-min", 100)
            .limits(between(100, 2000))
            .kafka("group.share.min.partition.max.record.locks")
            .doc("The lowest limit of locks of a share group.");

    static final Setting<Integer> LOCKS_MAX = ROWS.integer("groups.share.locks-max", 4000)
            .limits(between(2000, 10_000))
            .kafka("group.share.max.partition.max.record.locks")
            .doc("The highest limit of locks of a share group.");

    public static final Setting<String> DEAD_LETTER_PREFIX = ROWS.text("groups.share.dead-letter-prefix", "dlq.")
            .kafka("errors.deadletterqueue.topic.name.prefix")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("The names of dead-letter topics must begin with this.");

    public static final Setting<Boolean> DEAD_LETTER_AUTO_CREATE = ROWS.bool(
                    "groups.share.dead-letter-auto-create", false)
            .kafka("errors.deadletterqueue.auto.create.topics.enable")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("Whether the first dead letter creates its topic.");

    // The configuration file does not have the settings below.

    public static final Setting<Boolean> TAKES_DEAD_LETTERS = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic("errors.deadletterqueue.group.enable")
            .doc("Whether share groups may use the topic for their dead letters.");

    public static final Setting<String> START = ROWS.onlyKafka(ValueType.TEXT, ShareStart.LATEST)
            .group("share.auto.offset.reset")
            .kafkaLimits(new ShareStart())
            .doc("Where a share group begins in a partition that it has not read yet: earliest, latest, or"
                    + " by_duration:PT1H for the records of the last hour.");

    public static final Setting<String> ISOLATION_LEVEL = ROWS.onlyKafka(ValueType.TEXT, "read_uncommitted")
            .limits(oneOf("read_committed", "read_uncommitted"))
            .group("share.isolation.level")
            .doc("With read_committed, a share group gets no records of open or aborted transactions.");

    public static final Setting<Boolean> RENEWALS = ROWS.onlyKafka(ValueType.BOOLEAN, true)
            .group("share.renew.acknowledge.enable")
            .doc("Whether consumers may renew their locks.");

    public static final Setting<String> DEAD_LETTER_TOPIC = ROWS.onlyKafka(ValueType.TEXT, "")
            .group("errors.deadletterqueue.topic.name")
            .doc("The topic for records that were rejected or have used up their deliveries. Empty: there is none.");

    public static final Setting<Boolean> DEAD_LETTER_COPIES = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .group("errors.deadletterqueue.copy.record.enable")
            .doc("Whether a dead letter has the key, the value and the headers of its record.");

    public static final Setting<String> ORDER = ROWS.onlyKafka(ValueType.TEXT, "none")
            .limits(oneOf("none", "key"))
            .group("barnabas.share.order")
            .doc("With key, the records of one key are delivered one at a time, in the order of their partition.");

    public static final Setting<Long> BACKOFF_MS = ROWS.onlyKafka(ValueType.LONG, -1L)
            .limits(between(-1L, ofDays(1).toMillis()))
            .group("barnabas.share.backoff.ms")
            .doc("How long a record waits after its first failed delivery. The time doubles with each further one."
                    + " With -1, the second delivery comes at once, and the third after 10 s.");

    public static final Setting<Long> BACKOFF_MAX_MS = millis("barnabas.share.backoff.max.ms", 60_000, ofDays(1))
            .doc("The longest time that a record waits after a failed delivery.");

    public static final Setting<Long> DELAY_MS = millis("barnabas.share.delay.ms", 0, ofDays(365))
            .doc("No record is delivered before its timestamp is this old.");

    public static final Setting<Boolean> DELAY_HEADERS = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .group("barnabas.share.delay.headers")
            .doc("Whether the headers barnabas.deliver.at and barnabas.deliver.after delay their record.");

    static {
        ROWS.onlyKafka(ValueType.INTEGER, 1_000)
                .limits(atLeast(0))
                .group("share.assignment.interval.ms")
                .doc("Stored, not used: a share group gets a new assignment as soon as it needs one.");
    }

    private ShareRows() {}

    /** Kafka's tools read these times as numbers of 31 bits. */
    private static SettingBuilder<Duration> time(String name, Duration byDefault, String kafka) {
        return ROWS.time(name, byDefault)
                .limits(between(ofMillis(1), ofMillis(Integer.MAX_VALUE)))
                .kafka(kafka, INT);
    }

    private static SettingBuilder<Long> millis(String groupName, long byDefault, Duration most) {
        return ROWS.onlyKafka(ValueType.LONG, byDefault)
                .limits(between(0L, most.toMillis()))
                .group(groupName);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
