package barnabas.config;

import static org.apache.kafka.common.config.TopicConfig.*;

import barnabas.config.Setting.Change;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/** Kafka's settings that have no effect here. They are stored, because tools set them and expect to read them again.
 * None of them may limit, block or protect anything: such a setting either works or is refused. */
final class StoredRows {
    private static final Section ROWS = new Section();

    static {
        String threads = "the threads of a broker are set by `threads` in its configuration file.";
        declareForBroker("background.threads", ValueType.INTEGER, 10, Range.atLeast(1), threads);
        declareForBroker("num.io.threads", ValueType.INTEGER, 8, Range.atLeast(1), threads);
        declareForBroker("num.network.threads", ValueType.INTEGER, 3, Range.atLeast(1), threads);
        declareForBroker("num.recovery.threads.per.data.dir", ValueType.INTEGER, 2, Range.atLeast(1), threads);
        declareForBroker(
                "num.replica.fetchers",
                ValueType.INTEGER,
                1,
                Range.atLeast(1),
                "leaders send to followers, which do not fetch.");
        String buffers = "these buffers have a fixed size.";
        declareForBroker("log.cleaner.io.buffer.size", ValueType.INTEGER, 524_288, Range.atLeast(0), buffers);
        declareForBroker("log.cleaner.io.buffer.load.factor", ValueType.FRACTION, 0.9, null, buffers);
        declareForBroker(
                "group.coordinator.cached.buffer.max.bytes",
                ValueType.INTEGER,
                1_048_588,
                Range.atLeast(524_288),
                buffers);
        declareForBroker(
                "max.connection.creation.rate",
                ValueType.INTEGER,
                Integer.MAX_VALUE,
                StoredRows::requireNoRate,
                "any limit is refused, because only quotas limit new connections.");
        ROWS.onlyKafka(ValueType.LONG, Long.MAX_VALUE)
                .toolsName("replica.alter.log.dirs.io.max.bytes.per.second")
                .changeable(Change.SINCE_FIRST_RELEASE)
                .kafkaLimits(Range.atLeast(0))
                .doc("Stored, not used: a broker has one data directory.");
        ROWS.onlyKafka(ValueType.BOOLEAN, true)
                .toolsName("delete.topic.enable")
                .doc("Whether topics can be deleted. Always true.");
    }

    static {
        declareForTopic(
                SEGMENT_JITTER_MS_CONFIG,
                "log.roll.jitter.ms",
                ValueType.LONG,
                0L,
                Range.atLeast(0),
                SEGMENT_JITTER_MS_DOC);
        declareForTopic(
                SEGMENT_INDEX_BYTES_CONFIG,
                "log.index.size.max.bytes",
                ValueType.INTEGER,
                10 << 20,
                Range.atLeast(4),
                SEGMENT_INDEX_BYTES_DOC);
        declareForTopic(
                FILE_DELETE_DELAY_MS_CONFIG,
                "log.segment.delete.delay.ms",
                ValueType.LONG,
                60_000L,
                Range.atLeast(0),
                FILE_DELETE_DELAY_MS_DOC);
        declareForTopic(PREALLOCATE_CONFIG, "log.preallocate", ValueType.BOOLEAN, false, null, PREALLOCATE_DOC);
        declareForTopic(
                UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                ValueType.BOOLEAN,
                false,
                null,
                UNCLEAN_LEADER_ELECTION_ENABLE_DOC);
    }

    private StoredRows() {}

    private static void requireNoRate(String name, Object rate) {
        if (!rate.equals(Integer.MAX_VALUE)) {
            throw new org.apache.kafka.common.config.ConfigException(
                    name, rate, "Barnabas limits new connections by address: use barnabas quota set --ip");
        }
    }

    private static <T> void declareForBroker(
            String name, ValueType<T> type, T byDefault, @Nullable Validator limits, String why) {
        ROWS.onlyKafka(type, byDefault)
                .toolsName(name)
                .changeable(Change.SINCE_LEVEL_2)
                .kafkaLimits(limits)
                .doc("Stored, not used: " + why);
    }

    private static <T> void declareForTopic(
            String name,
            @Nullable String brokerName,
            ValueType<T> type,
            T byDefault,
            @Nullable Validator limits,
            String documentation) {
        SettingBuilder<T> row = ROWS.onlyKafka(type, byDefault).kafkaLimits(limits);
        (brokerName == null ? row : row.toolsName(brokerName)).topic(name).doc("Stored, not used. " + documentation);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
