package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.apache.kafka.common.config.ConfigDef.Type.DOUBLE;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.TopicConfig.*;
import static org.apache.kafka.common.config.TopicConfig.FLUSH_MS_CONFIG;

import barnabas.config.Setting.Change;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.ValidList;

/** The settings of logs: when they are flushed, and what retention, compaction and the search for damage do. */
public final class LogRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> FLUSH = ROWS.text("log.flush", TopicConfigs.FLUSH_ACKED)
            .limits(Limits.oneOf(TopicConfigs.FLUSH_ACKED, TopicConfigs.FLUSH_OS))
            .toolsName(TopicConfigs.FLUSH)
            .topic(TopicConfigs.FLUSH)
            .kafkaDoc(
                    "acked: a batch counts as written on a replica when it is flushed to the disk, and no consumer sees"
                            + " it before that. os: the operating system decides when to flush, as in Apache Kafka.")
            .doc("When records are flushed to the disk. `acked`: before they are acknowledged. `os`: when the"
                    + " operating system likes, as in Kafka.");

    /** The lower limit is from KIP-1030. */
    public static final Setting<Long> SEGMENT_BYTES = ROWS.bytes("log.segment-bytes", 1 << 30)
            .limits(Limits.bytes(1 << 20, 2L << 30))
            .kafka("log.segment.bytes", INT)
            .topic(SEGMENT_BYTES_CONFIG)
            .kafkaDoc(SEGMENT_BYTES_DOC)
            .doc("The largest size of a segment file. Retention deletes whole segments.");

    public static final Setting<Duration> SEGMENT_AGE = ROWS.time("log.segment-age", ofDays(7))
            .kafka("log.roll.ms")
            .alias("log.roll.hours")
            .topic(SEGMENT_MS_CONFIG)
            .kafkaDoc(SEGMENT_MS_DOC)
            .kafkaLimits(Range.atLeast(1))
            .doc("A segment of this age is closed even if it is not full.");

    public static final Setting<Long> RETENTION_BYTES = ROWS.setting(
                    "log.retention-bytes", ValueType.BYTES_OR_UNLIMITED, -1L)
            .kafka("log.retention.bytes")
            .topic(RETENTION_BYTES_CONFIG)
            .kafkaDoc(RETENTION_BYTES_DOC)
            .doc("The size of a partition from which old segments are deleted. -1: no limit.");

    public static final Setting<Long> RETENTION_MS = ROWS.setting(
                    "log.retention-age",
                    ValueType.MILLIS_OR_UNLIMITED,
                    ofDays(7).toMillis())
            .kafka("log.retention.ms")
            .alias("log.retention.minutes")
            .alias("log.retention.hours")
            .topic(RETENTION_MS_CONFIG)
            .kafkaDoc(RETENTION_MS_DOC)
            .kafkaLimits(Range.atLeast(-1))
            .doc("The age from which segments are deleted. -1: no limit.");

    public static final Setting<Duration> RETENTION_CHECK_INTERVAL = ROWS.time(
                    "log.retention-check-interval", ofMinutes(5))
            .kafka("log.retention.check.interval.ms")
            .doc("How often a broker looks for segments that retention deletes.");

    public static final Setting<Integer> CLEANER_THREADS = ROWS.integer("log.cleaner.threads", 1)
            .limits(atLeast(1))
            .toolsName("log.cleaner.threads")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("How many logs are compacted at a time.");

    public static final Setting<Long> CLEANER_BUFFER_BYTES = ROWS.bytes("log.cleaner.dedupe-buffer-bytes", 16 << 20)
            .limits(Limits.bytes(64 << 10))
            .kafka("log.cleaner.dedupe.buffer.size")
            .changeable(Change.SINCE_LEVEL_2)
            .kafkaDoc("The memory in which all compaction threads together keep the keys of logs.")
            .doc("Memory of each thread for the keys of one pass, 24 bytes for each key.");

    public static final Setting<Long> CLEANER_BYTES_PER_SECOND = ROWS.bytes("log.cleaner.bytes-per-second", 64 << 20)
            .limits(Limits.bytes(64 << 10))
            .kafka("log.cleaner.io.max.bytes.per.second", DOUBLE)
            .changeable(Change.SINCE_LEVEL_2)
            .doc("Limit on the bytes per second that compaction reads and writes.");

    public static final Setting<Duration> CLEANER_CHECK_INTERVAL = ROWS.time(
                    "log.cleaner.check-interval", ofSeconds(15))
            .kafka("log.cleaner.backoff.ms")
            .changeable(Change.SINCE_LEVEL_2)
            .kafkaLimits(Range.atLeast(0))
            .kafkaDoc("How often the broker checks whether logs need compaction. Values below 100 count as 100.")
            .doc("How often the broker checks whether logs need compaction, at most ten times a second.");

    public static final Setting<Long> SCRUBBER_BYTES_PER_SECOND = ROWS.bytes("log.scrubber.bytes-per-second", 4 << 20)
            .limits(Limits.bytes(0))
            .doc("How fast the broker reads its logs to find damage before consumers do.");

    public static final Setting<Duration> SCRUBBER_INTERVAL = ROWS.time("log.scrubber.interval", ofDays(7))
            .limits(atLeast(ofSeconds(1)))
            .doc("The shortest time between the beginnings of two passes over all logs.");

    // The configuration file does not have the settings below.

    static final Setting<Integer> INDEX_INTERVAL_BYTES = ROWS.onlyKafka(ValueType.INTEGER, 4096)
            .limits(atLeast(0))
            .toolsName("log.index.interval.bytes")
            .topic(INDEX_INTERVAL_BYTES_CONFIG)
            .kafkaDoc(INDEX_INTERVAL_BYTES_DOC)
            .doc("The distance between two entries of a segment's index.");

    static final Setting<Long> FLUSH_MESSAGES = ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
            .limits(atLeast(1L))
            .toolsName("log.flush.interval.messages")
            .topic(FLUSH_MESSAGES_INTERVAL_CONFIG)
            .doc("Any limit means `" + TopicConfigs.FLUSH + "=" + TopicConfigs.FLUSH_ACKED + "`.");

    static final Setting<Long> FLUSH_MS = ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
            .limits(atLeast(0L))
            .toolsName("log.flush.interval.ms")
            .topic(FLUSH_MS_CONFIG)
            .doc(FLUSH_MESSAGES.explanation());

    static final Setting<List<String>> CLEANUP_POLICY = ROWS.onlyKafka(ValueType.LIST, List.of(CLEANUP_POLICY_DELETE))
            .toolsName("log.cleanup.policy")
            .topic(CLEANUP_POLICY_CONFIG)
            .kafkaLimits(ValidList.in(CLEANUP_POLICY_COMPACT, CLEANUP_POLICY_DELETE))
            .kafkaDoc(CLEANUP_POLICY_DOC)
            .doc("`delete` removes old segments, `compact` keeps the newest record of each key, and `compact,delete`"
                    + " does both.");

    static final Setting<Long> DELETE_RETENTION_MS = ROWS.onlyKafka(
                    ValueType.LONG, ofDays(1).toMillis())
            .limits(atLeast(0L))
            .toolsName("log.cleaner.delete.retention.ms")
            .topic(DELETE_RETENTION_MS_CONFIG)
            .kafkaDoc(DELETE_RETENTION_MS_DOC)
            .doc("How long compaction keeps a tombstone. A consumer that is further behind can miss the deletion.");

    static final Setting<Long> MIN_COMPACTION_LAG_MS = ROWS.onlyKafka(ValueType.LONG, 0L)
            .limits(atLeast(0L))
            .toolsName("log.cleaner.min.compaction.lag.ms")
            .topic(MIN_COMPACTION_LAG_MS_CONFIG)
            .kafkaDoc(MIN_COMPACTION_LAG_MS_DOC)
            .doc("Younger records are not compacted.");

    static final Setting<Long> MAX_COMPACTION_LAG_MS = ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
            .limits(atLeast(1L))
            .toolsName("log.cleaner.max.compaction.lag.ms")
            .topic(MAX_COMPACTION_LAG_MS_CONFIG)
            .kafkaDoc(MAX_COMPACTION_LAG_MS_DOC)
            .doc("Older records are due for compaction, whatever the ratio.");

    static final Setting<Double> MIN_CLEANABLE_DIRTY_RATIO = ROWS.onlyKafka(ValueType.FRACTION, 0.5)
            .kafkaLimits(Range.between(0, 1))
            .toolsName("log.cleaner.min.cleanable.ratio")
            .topic(MIN_CLEANABLE_DIRTY_RATIO_CONFIG)
            .kafkaDoc(MIN_CLEANABLE_DIRTY_RATIO_DOC)
            .doc("Compaction begins when this share of a log is not compacted yet.");

    private LogRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
