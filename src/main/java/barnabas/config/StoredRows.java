package barnabas.config;

import static org.apache.kafka.common.config.TopicConfig.*;

import barnabas.config.Setting.Change;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/** Kafka's settings that have no effect here. They are stored, because tools set them and expect to read them again. */
final class StoredRows {
    private static final Section ROWS = new Section();

    static {
        String threads = "the threads of a broker are set by `threads` in its configuration file.";
        broker("background.threads", ValueType.INTEGER, 10, Range.atLeast(1), threads);
        broker("num.io.threads", ValueType.INTEGER, 8, Range.atLeast(1), threads);
        broker("num.network.threads", ValueType.INTEGER, 3, Range.atLeast(1), threads);
        broker("num.recovery.threads.per.data.dir", ValueType.INTEGER, 2, Range.atLeast(1), threads);
        broker(
                "num.replica.fetchers",
                ValueType.INTEGER,
                1,
                Range.atLeast(1),
                "leaders send to followers, which do not fetch.");
        String buffers = "these buffers have a fixed size.";
        broker("log.cleaner.io.buffer.size", ValueType.INTEGER, 524_288, Range.atLeast(0), buffers);
        broker("log.cleaner.io.buffer.load.factor", ValueType.FRACTION, 0.9, null, buffers);
        broker(
                "group.coordinator.cached.buffer.max.bytes",
                ValueType.INTEGER,
                1_048_588,
                Range.atLeast(524_288),
                buffers);
        String connections = "only the number of connections is limited.";
        broker("max.connection.creation.rate", ValueType.INTEGER, Integer.MAX_VALUE, Range.atLeast(0), connections);
        broker("max.connections.per.ip.overrides", ValueType.TEXT, "", null, connections);
        ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
                .shown("replica.alter.log.dirs.io.max.bytes.per.second")
                .changeable(Change.SINCE_FIRST_RELEASE)
                .kafkaLimits(Range.atLeast(0))
                .doc("Stored, not used: a broker has one data directory.");
        ROWS.onlyKafka(ValueType.BOOLEAN, true)
                .shown("delete.topic.enable")
                .doc("Whether topics can be deleted. Always true.");
    }

    static {
        ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
                .shown("log.flush.interval.ms")
                .topic(FLUSH_MS_CONFIG)
                .kafkaLimits(Range.atLeast(0))
                .doc("Stored, and has no effect: " + TopicConfigs.FLUSH + " decides when batches are flushed.");
        topic(
                SEGMENT_JITTER_MS_CONFIG,
                "log.roll.jitter.ms",
                ValueType.LONG,
                0L,
                Range.atLeast(0),
                SEGMENT_JITTER_MS_DOC);
        topic(
                SEGMENT_INDEX_BYTES_CONFIG,
                "log.index.size.max.bytes",
                ValueType.INTEGER,
                10 << 20,
                Range.atLeast(4),
                SEGMENT_INDEX_BYTES_DOC);
        topic(
                FILE_DELETE_DELAY_MS_CONFIG,
                "log.segment.delete.delay.ms",
                ValueType.LONG,
                60_000L,
                Range.atLeast(0),
                FILE_DELETE_DELAY_MS_DOC);
        topic(PREALLOCATE_CONFIG, "log.preallocate", ValueType.BOOLEAN, false, null, PREALLOCATE_DOC);
        topic(
                UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                ValueType.BOOLEAN,
                false,
                null,
                UNCLEAN_LEADER_ELECTION_ENABLE_DOC);
        topic(REMOTE_LOG_STORAGE_ENABLE_CONFIG, null, ValueType.BOOLEAN, false, null, REMOTE_LOG_STORAGE_ENABLE_DOC);
        topic(REMOTE_LOG_COPY_DISABLE_CONFIG, null, ValueType.BOOLEAN, false, null, REMOTE_LOG_COPY_DISABLE_DOC);
        topic(
                REMOTE_LOG_DELETE_ON_DISABLE_CONFIG,
                null,
                ValueType.BOOLEAN,
                false,
                null,
                REMOTE_LOG_DELETE_ON_DISABLE_DOC);
        topic(
                LOCAL_LOG_RETENTION_MS_CONFIG,
                "log.local.retention.ms",
                ValueType.LONG,
                -2L,
                Range.atLeast(-2),
                LOCAL_LOG_RETENTION_MS_DOC);
        topic(
                LOCAL_LOG_RETENTION_BYTES_CONFIG,
                "log.local.retention.bytes",
                ValueType.LONG,
                -2L,
                Range.atLeast(-2),
                LOCAL_LOG_RETENTION_BYTES_DOC);
    }

    private StoredRows() {}

    private static <T> void broker(
            String name, ValueType<T> type, T byDefault, @Nullable Validator limits, String why) {
        ROWS.onlyKafka(type, byDefault)
                .shown(name)
                .changeable(Change.SINCE_LEVEL_2)
                .kafkaLimits(limits)
                .doc("Stored, not used: " + why);
    }

    private static <T> void topic(
            String name,
            @Nullable String brokerName,
            ValueType<T> type,
            T byDefault,
            @Nullable Validator limits,
            String documentation) {
        SettingBuilder<T> row = ROWS.onlyKafka(type, byDefault).kafkaLimits(limits);
        (brokerName == null ? row : row.shown(brokerName)).topic(name).doc("Stored, not used. " + documentation);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
